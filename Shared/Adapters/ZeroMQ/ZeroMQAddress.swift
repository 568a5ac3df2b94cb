/// Where a subscriber listens, and its public key if it takes encrypted connections only. As text,
/// the key follows the endpoint: `tcp://10.0.0.2:7070?curve=…`.
package struct ZeroMQAddress: Sendable, Equatable {
    private static let separator = "?curve="

    package let endpoint: String
    package let key: String?

    package init(endpoint: String, key: String?) {
        self.endpoint = endpoint
        self.key = key
    }

    package init(_ text: String) {
        let separator = text.firstRange(of: Self.separator)
        endpoint = String(text[..<(separator?.lowerBound ?? text.endIndex)])
        key = separator.map { String(text[$0.upperBound...]) }
    }

    package var text: String { endpoint + (key.map { Self.separator + $0 } ?? "") }
}
