import Foundation

/// A password in Unicode normal form C, so that it does not matter how a keyboard composes its
/// characters. Its description and mirror never show it.
package struct Password: Sendable, CustomStringConvertible, CustomDebugStringConvertible,
    CustomReflectable
{
    /// Allowed lengths in characters.
    package static let lengths = 8...200
    /// Longest password in bytes. Longer input is never accepted: 200 characters of four bytes fit.
    static let bytesMax = 1024

    /// Words that guessers try first here. One of each with the user name, digits and signs is no
    /// password.
    package static let obviousWords = ["larder", "shopping", "groceries", "list"]

    let bytes: [UInt8]

    /// Takes a password that is to be checked. Any text is allowed.
    package init(_ text: String) {
        bytes = Array(text.precomposedStringWithCanonicalMapping.utf8)
    }

    /// Takes a new password. Throws if it is too short or too long, has no letters but those of the
    /// user name and `obviousWords`, repeats one character, or is among the most common ones.
    package init(choosing text: String, for username: Username) throws(CredentialError) {
        guard text.count >= Self.lengths.lowerBound else {
            throw .weakPassword("A password has at least \(Self.lengths.lowerBound) characters.")
        }
        guard text.count <= Self.lengths.upperBound, text.utf8.count <= Self.bytesMax else {
            throw .weakPassword("A password has at most \(Self.lengths.upperBound) characters.")
        }
        let lower = text.lowercased()
        let rest = ([username.text] + Self.obviousWords).reduce(lower) {
            $0.replacing($1, with: "", maxReplacements: 1)
        }
        guard rest == lower || rest.contains(where: \.isLetter), Set(lower).count > 1 else {
            throw .weakPassword(
                "A password is more than the user name or “larder”, and not one character repeated."
            )
        }
        guard !CommonPasswords.contains(lower) else {
            throw .weakPassword(
                "This password is among those that are tried first. Choose another.")
        }
        self.init(text)
    }

    package var description: String { "***" }
    package var debugDescription: String { description }
    package var customMirror: Mirror { Mirror(reflecting: description) }
}
