internal import Foundation

/// A file of tzdata, in version 2 or later of RFC 9636.
package struct ZoneFile: Sendable {
    private static let headerBytes = 44

    /// The counts in a header, in their order.
    private struct Counts {
        let universal, standard, leaps, changes, types, characters: Int

        init?(_ bytes: [UInt8], at start: Int) {
            guard start + headerBytes <= bytes.count, bytes[start...].starts(with: "TZif".utf8)
            else { return nil }
            let counts = (0..<6).map { number(bytes, at: start + 20 + 4 * $0, size: 4) }
            guard counts.allSatisfy({ $0 >= 0 }) else { return nil }
            universal = counts[0]
            standard = counts[1]
            leaps = counts[2]
            changes = counts[3]
            types = counts[4]
            characters = counts[5]
        }

        /// Of the header and its data.
        func length(timeBytes: Int) -> Int {
            headerBytes + changes * (timeBytes + 1) + types * 6 + characters + leaps
                * (timeBytes + 4) + standard + universal
        }
    }

    private let firstOffset: Int
    /// In ascending order.
    private let changes: [(instant: Int, offset: Int)]
    /// It holds from the last change on.
    private let rule: ZoneRule?

    /// Nil if there is no such file, or it is no zone.
    init?(path: String) {
        guard let data = FileManager.default.contents(atPath: path) else { return nil }
        self.init(Array(data))
    }

    package init?(_ bytes: [UInt8]) {
        // The first block has the same in 32 bits.
        guard let start = Counts(bytes, at: 0)?.length(timeBytes: 4),
            let counts = Counts(bytes, at: start)
        else { return nil }
        let end = start + counts.length(timeBytes: 8)
        guard end <= bytes.count, counts.types > 0 else { return nil }

        let times = start + Self.headerBytes
        let indices = times + 8 * counts.changes
        let types = indices + counts.changes
        let offsets = (0..<counts.types).map { Self.number(bytes, at: types + 6 * $0, size: 4) }
        guard bytes[indices..<types].allSatisfy({ $0 < offsets.count }) else { return nil }
        firstOffset = offsets[0]
        changes = (0..<counts.changes).map {
            (Self.number(bytes, at: times + 8 * $0, size: 8), offsets[Int(bytes[indices + $0])])
        }
        rule = ZoneRule(
            String(decoding: bytes[end...].filter { $0 != UInt8(ascii: "\n") }, as: UTF8.self))
    }

    /// Signed, with the most significant byte first.
    private static func number(_ bytes: [UInt8], at start: Int, size: Int) -> Int {
        bytes[start + 1..<start + size].reduce(Int(Int8(bitPattern: bytes[start]))) {
            $0 << 8 | Int($1)
        }
    }

    package func offset(at instant: Int) -> Int {
        if let rule, instant >= changes.last?.instant ?? .min { return rule.offset(at: instant) }
        return changes.last { $0.instant <= instant }?.offset ?? firstOffset
    }
}
