/// Comparing or splitting strings in the usual way would bring Unicode's tables into WebAssembly.
extension String {
    @inline(never) func hasSameBytes(as other: String) -> Bool { utf8.elementsEqual(other.utf8) }

    /// Keeps empty ones.
    @inline(never) func fields(between separator: Unicode.Scalar = " ") -> [String] {
        let bytes = Array(utf8)
        var parts: [String] = []
        var start = 0
        for end in 0...bytes.count where end == bytes.count || bytes[end] == separator.value {
            parts.append(String(decoding: bytes[start..<end], as: UTF8.self))
            start = end + 1
        }
        return parts
    }
}

extension [String] {
    @inline(never) func place(of text: String) -> Int? { firstIndex { $0.hasSameBytes(as: text) } }

    @inline(never) func joined(by separator: String) -> String {
        dropFirst().reduce(first ?? "") { $0 + separator + $1 }
    }
}
