internal import PlainText

/// The header and the end of a gzip file (RFC 1952). Inflating is left to the platform.
struct Gzip {
    /// Of its deflate data, in the indices of its bytes.
    let range: Range<Int>
    let size: Int
    let checksum: UInt32

    static func begins(_ bytes: Bytes) -> Bool { bytes.starts(with: [0x1F, 0x8B, 8]) }

    init?(_ bytes: Bytes) {
        guard Self.begins(bytes), bytes.count >= 18 else { return nil }
        func number(at start: Int, count: Int) -> UInt32 {
            bytes[start..<start + count].reversed().reduce(0) { $0 << 8 | UInt32($1) }
        }
        let flags = bytes[bytes.startIndex + 3]
        let end = bytes.endIndex - 8
        var start = bytes.startIndex + 10
        if flags & 4 != 0 { start += 2 + Int(number(at: start, count: 2)) }
        // A name and a comment, each up to a zero.
        for flag in [8, 16] as [UInt8] where flags & flag != 0 {
            while start < end, bytes[start] != 0 { start += 1 }
            start += 1
        }
        if flags & 2 != 0 { start += 2 }
        guard start <= end else { return nil }
        range = start..<end
        checksum = number(at: end, count: 4)
        size = Int(min(number(at: end + 4, count: 4), 1 << 30))
    }
}
