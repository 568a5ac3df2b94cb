internal import Foundation

/// Writes JSON with sorted keys, unescaped slashes and a newline at the end. Characters that would
/// control a terminal are escaped.
package enum JSONText {
    package static func write(_ content: some Encodable, pretty: Bool = true) throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting =
            pretty
            ? [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
            : [.sortedKeys, .withoutEscapingSlashes]
        return escaped(String(decoding: try encoder.encode(content), as: UTF8.self)) + "\n"
    }

    /// Foundation's encoder escapes only the ASCII control characters below 0x20. The others can
    /// occur only inside strings, where an escape means the same.
    private static func escaped(_ json: String) -> String {
        let isLeft = { (scalar: Unicode.Scalar) in scalar.isObeyed && scalar != "\n" }
        guard json.unicodeScalars.contains(where: isLeft) else { return json }
        return json.unicodeScalars.reduce(into: "") { result, scalar in
            if isLeft(scalar) {
                result += String(format: "\\u%04x", scalar.value)
            } else {
                result.unicodeScalars.append(scalar)
            }
        }
    }
}
