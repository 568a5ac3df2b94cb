import ArgumentParser

/// The URL of a server, which may contain a password. Its description never shows the password, so
/// it can be printed, logged, and shown as a default in `--help`.
package struct ServiceURL: Hashable, OptionValue, ExpressibleByStringLiteral,
    CustomStringConvertible,
    CustomDebugStringConvertible, CustomReflectable
{
    package static let expected = "an address such as redis://127.0.0.1:6379"

    /// The complete URL with its secrets. Pass it only to the client that connects.
    package let text: String

    package init(stringLiteral text: String) {
        self.text = text
    }

    /// Accepts `scheme://` followed by at least one character.
    package init?(argument: String) {
        guard let mark = argument.firstRange(of: "://"), mark.lowerBound != argument.startIndex,
            mark.upperBound != argument.endIndex,
            argument[..<mark.lowerBound].allSatisfy({
                $0.isASCII && ($0.isLetter || $0.isNumber || "+-.".contains($0))
            }
            )
        else { return nil }
        text = argument
    }

    /// The address with the password, and every value of the query, replaced by `***`.
    package var description: String {
        guard let mark = text.firstRange(of: "://") else { return "***" }
        let rest = text[mark.upperBound...]
        // A password may itself contain these characters unescaped, so the host begins after the
        // last @.
        let at = rest.lastIndex(of: "@")
        // That @ is part of a password in the query.
        if let at, rest[..<at].contains("password=") { return text[..<mark.upperBound] + "***" }
        let hostStart = at.map { rest.index(after: $0) } ?? rest.startIndex
        let credentials = at.map { Self.hidePassword(rest[..<$0]) + "@" } ?? ""
        return text[..<mark.upperBound] + credentials + Self.hideQuery(rest[hostStart...])
    }

    package var debugDescription: String { description }
    package var customMirror: Mirror { Mirror(reflecting: description) }

    /// A usage error without the arguments that may contain a password, which it would quote.
    package static func hidingPasswords(of arguments: [String], in message: String) -> String {
        arguments.filter { $0.contains("password=") || $0.contains(":") && $0.contains("@") }
            .map { $0.hasPrefix("--") ? $0.drop { $0 != "=" }.dropFirst() : $0[...] }
            .filter { !$0.isEmpty }
            .reduce(message) { $0.replacing($1, with: "***") }
    }

    private static func hidePassword(_ credentials: Substring) -> String {
        guard let colon = credentials.firstIndex(of: ":") else { return String(credentials) }
        return credentials[...colon] + "***"
    }

    private static func hideQuery(_ tail: Substring) -> String {
        guard let mark = tail.firstIndex(of: "?") else { return String(tail) }
        let pairs = tail[tail.index(after: mark)...].split(separator: "&").map { pair in
            pair.firstIndex(of: "=").map { pair[...$0] + "***" } ?? "***"
        }
        return tail[...mark] + pairs.joined(separator: "&")
    }
}
