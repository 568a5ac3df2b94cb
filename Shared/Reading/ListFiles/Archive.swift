internal import PlainText

/// The directory of a ZIP archive (PKWARE's APPNOTE), such as a workbook or a Google Takeout.
/// Inflating is left to the platform.
package struct Archive: Sendable {
    /// Raw deflate data, which is `size` bytes when inflated.
    package struct Packed: Sendable {
        package let range: Range<Int>
        package let size: Int
    }

    struct File {
        let name: Text
        let bytes: Bytes

        var isOfPaprika: Bool { name.hasSuffix(Archive.paprikaEnding) }
        var isPicture: Bool { Archive.isPicture(name) }
    }

    private struct Member {
        let name: Text
        let data: Packed
        let isDeflated: Bool
        /// Nil for a file that is not in a ZIP archive.
        let checksum: UInt32?
    }

    fileprivate static let paprikaEnding: Text = ".paprikarecipe"

    private let bytes: Bytes
    private var members: [Member] = []
    /// The names of the files that are not read. Archives within archives are among them.
    private(set) var others: [Text] = []

    /// What has to be inflated to read a file: nothing unless it is an archive within the limits.
    package static func packed(in bytes: [UInt8]) -> [Packed] {
        // `FileReader` meets the same problem, and tells it.
        guard bytes.first == 0x50, bytes.count <= FileReader.bytesMax,
            let archive = try? Archive(Bytes(bytes))
        else { return [] }
        return archive.members.filter({ $0.isDeflated }).map({ $0.data })
    }

    /// What has to be inflated next, since Paprika compresses each recipe once more. The ranges count on from
    /// the end of the file through the inflated parts.
    package static func gzipped(in bytes: [UInt8], inflated: [[UInt8]]) -> [Packed] {
        // `FileReader` meets the same problem, and tells it.
        guard bytes.count <= FileReader.bytesMax, let archive = try? Archive(Bytes(bytes)),
            let parts = try? archive.gzipped(in: archive.contents(inflated))
        else { return [] }
        var offsets: [Int] = []
        var end = bytes.count
        for member in archive.members {
            offsets.append(member.isDeflated ? end : 0)
            if member.isDeflated { end += member.data.size }
        }
        return parts.map { index, gzip in
            let start = offsets[index] + gzip.range.lowerBound
            return Packed(range: start..<start + gzip.range.count, size: gzip.size)
        }
    }

    /// Nil if the file is no archive. A single recipe of Paprika counts as one.
    init?(_ bytes: Bytes) throws(Unreadable) {
        self.bytes = bytes
        if Gzip.begins(bytes) {
            let whole = Packed(range: bytes.indices, size: bytes.count)
            members = [
                Member(
                    name: "?" + Self.paprikaEnding, data: whole, isDeflated: false, checksum: nil)
            ]
            return
        }
        guard bytes.starts(with: [0x50, 0x4B, 3, 4]) else { return nil }
        let end = bytes.indices.suffix(65_557).last {
            bytes[$0...].starts(with: [0x50, 0x4B, 5, 6])
        }
        guard let end else { throw Remark(.damaged) }
        var (start, entries): (Int, [(name: Text, start: Int)]) = (try number(end + 16, 4), [])
        for _ in 0..<(try number(end + 10, 2)) {
            guard try number(start, 4) == 0x0201_4B50 else { throw Remark(.damaged) }
            let length = try number(start + 28, 2)
            entries.append((Text(bytes: bytes[try range(start + 46, length)]), start))
            start += try 46 + length + number(start + 30, 2) + number(start + 32, 2)
        }
        let isWorkbook = entries.contains { $0.name == Workbook.index }
        var room = FileReader.bytesMax
        for (name, start) in entries where !name.hasSuffix("/") && !name.hasPrefix("__MACOSX/") {
            guard isWorkbook ? Workbook.needs(name) : Self.isReadable(name) else {
                others.append(name)
                continue
            }
            let member = try member(named: name, at: start)
            room -= max(member.data.size, member.data.range.count)
            guard room >= 0 else { throw FileReader.tooLarge }
            members.append(member)
        }
    }

    private static func isReadable(_ name: Text) -> Bool {
        let endings: [Text] = [
            ".json", ".csv", ".tsv", ".txt", ".md", ".ics", ".org", ".taskpaper", paprikaEnding,
        ]
        return endings.contains(where: name.folded.hasSuffix) && !name.hasSuffix("/Labels.txt")
            || isPicture(name)
    }

    /// That of a recipe of Mealie.
    fileprivate static func isPicture(_ name: Text) -> Bool {
        (name.cut(atLast: "images/")?.tail ?? name).hasPrefix("original.")
    }

    private func member(named name: Text, at start: Int) throws(Unreadable) -> Member {
        let (method, local) = (try number(start + 10, 2), try number(start + 42, 4))
        guard try number(start + 8, 2) & 1 == 0, method == 0 || method == 8 else {
            throw Remark(.damaged, name)
        }
        let data = try local + 30 + number(local + 26, 2) + number(local + 28, 2)
        return Member(
            name: name,
            data: Packed(
                range: try range(data, number(start + 20, 4)), size: try number(start + 24, 4)),
            isDeflated: method == 8,
            checksum: UInt32(try number(start + 18, 2)) << 16 | UInt32(try number(start + 16, 2)))
    }

    private func range(_ start: Int, _ count: Int) throws(Unreadable) -> Range<Int> {
        guard start <= bytes.count, count <= bytes.count - start else { throw Remark(.damaged) }
        return start..<start + count
    }

    /// Stops at 2^30, which is beyond every limit, so that sums fit into the 32 bits of WebAssembly.
    private func number(_ start: Int, _ count: Int) throws(Unreadable) -> Int {
        let number = bytes[try range(start, count)].reversed().reduce(0 as UInt32) {
            $0 << 8 | UInt32($1)
        }
        return Int(min(number, 1 << 30))
    }

    /// A recipe of Paprika that is damaged is empty.
    func files(_ inflated: [[UInt8]]) throws(Unreadable) -> [File] {
        var contents = try contents(inflated)
        var rest = inflated.dropFirst(members.count { $0.isDeflated })
        for (index, gzip) in try gzipped(in: contents) {
            let content = Bytes(rest.popFirst() ?? [])
            contents[index] = Self.checksum(content) == gzip.checksum ? content : Bytes()
        }
        let isOtherGzip =
            Gzip.begins(bytes) && !contents.contains { Text(bytes: $0).contains("\"directions\"") }
        guard !isOtherGzip else { throw Remark(.notText) }
        return zip(members, contents).map { File(name: $0.name, bytes: $1) }
    }

    /// Those of the members.
    private func contents(_ inflated: [[UInt8]]) throws(Unreadable) -> [Bytes] {
        var rest = inflated[...]
        var contents: [Bytes] = []
        for member in members {
            let content =
                member.isDeflated ? Bytes(rest.popFirst() ?? []) : bytes[member.data.range]
            let isIntact = member.checksum.map { $0 == Self.checksum(content) } ?? true
            guard content.count == member.data.size, isIntact else {
                throw Remark(.damaged, member.name)
            }
            contents.append(content)
        }
        return contents
    }

    private func gzipped(in contents: [Bytes]) throws(Unreadable) -> [(index: Int, gzip: Gzip)] {
        var room = FileReader.bytesMax
        var parts: [(index: Int, gzip: Gzip)] = []
        for index in members.indices where members[index].name.hasSuffix(Self.paprikaEnding) {
            // The size at the end of a file that is cut off is any number.
            guard let gzip = Gzip(contents[index]), gzip.size / 1_100 <= gzip.range.count else {
                continue
            }
            room -= gzip.size
            guard room >= 0 else { throw FileReader.tooLarge }
            parts.append((index, gzip))
        }
        return parts
    }

    /// CRC-32
    private static func checksum(_ bytes: Bytes) -> UInt32 {
        let table = remainders
        return ~bytes.reduce(~0) { table[Int(UInt8(truncatingIfNeeded: $0) ^ $1)] ^ ($0 >> 8) }
    }

    private static let remainders = (0 as UInt32..<256).map { byte in
        (0..<8).reduce(byte) { rest, _ in rest & 1 == 1 ? 0xEDB8_8320 ^ (rest >> 1) : rest >> 1 }
    }
}
