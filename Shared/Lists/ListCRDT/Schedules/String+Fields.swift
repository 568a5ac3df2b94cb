/// Comparing or splitting strings in the usual way would bring Unicode's tables into WebAssembly.
extension String {
    @inline(never) func hasSameBytes(as other: String) -> Bool { utf8.elementsEqual(other.utf8) }

    /// Keeps empty ones.
    @inline(never) func fields(between separator: Unicode.Scalar = " ") -> [String] {
        var parts: [[UInt8]] = [[]]
        for byte in utf8 {
            if byte == separator.value {
                parts.append([])
            } else {
                parts[parts.count - 1].append(byte)
            }
        }
        return parts.map { String(decoding: $0, as: UTF8.self) }
    }
}

extension [String] {
    @inline(never) func place(of text: String) -> Int? { firstIndex { $0.hasSameBytes(as: text) } }

    @inline(never) func joined(by separator: String) -> String {
        dropFirst().reduce(first ?? "") { $0 + separator + $1 }
    }
}
