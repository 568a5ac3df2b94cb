import Foundation
import ListCRDT
import ReplicaStore

/// The parameters of a request to the studio. What is wrong with one is told in words for the
/// person who typed it.
struct StudioQuery: Sendable {
    private static let idDigits = 32

    private let values: [String: String]

    init(_ pairs: [(String, String)]) { values = Dictionary(pairs) { $1 } }

    /// Nil if it is missing or blank.
    subscript(name: String) -> String? {
        let text = values[name]?.trimmingCharacters(in: .whitespacesAndNewlines)
        return text?.isEmpty == false ? text : nil
    }

    func value<Value>(_ name: String, _ expected: String, _ read: (String) -> Value?) throws
        -> Value
    {
        guard let value = self[name].flatMap(read) else {
            throw DeviceError(.usage, "invalid", "The \(name) must be \(expected).")
        }
        return value
    }

    func optional<Value>(_ name: String, _ expected: String, _ read: (String) -> Value?) throws
        -> Value?
    {
        self[name] == nil ? nil : try value(name, expected, read)
    }

    var offset: Int {
        get throws { Int(try optional("offset", "a number") { UInt32($0) } ?? 0) }
    }

    /// How the ids of the wanted documents begin, in lower case.
    var documentPrefix: String? {
        get throws {
            try optional("document", "an id or its beginning: up to 32 of 0–9 and a–f") { text in
                Self.id(text, filledWith: "0").map { _ in text.lowercased() }
            }
        }
    }

    var documents: ClosedRange<DocumentID> {
        get throws {
            let prefix = try documentPrefix ?? ""
            let ends = ["0", "f"].map { Self.id(prefix, filledWith: $0) ?? .zero }
            return ends[0]...ends[1]
        }
    }

    private static func id(_ prefix: String, filledWith digit: String) -> DocumentID? {
        let rest = String(repeating: digit, count: max(0, idDigits - prefix.utf8.count))
        return DocumentID(hex: prefix.lowercased() + rest)
    }
}

extension String {
    /// Whether a filter lets this text pass. Without a filter all does.
    func passes(_ filter: String?) -> Bool {
        filter.map { lowercased().contains($0.lowercased()) } ?? true
    }
}
