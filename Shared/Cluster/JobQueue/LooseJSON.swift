internal import Foundation

/// JSON that another client may have written. Values of an unexpected type are not an error; they
/// are read as if they were missing.
enum LooseJSON: Decodable, Sendable {
    case flag(Bool), number(Double), text(String), object([String: LooseJSON]), other

    init(from decoder: any Decoder) throws {
        let value = try decoder.singleValueContainer()
        if let flag = try? value.decode(Bool.self) {
            self = .flag(flag)
        } else if let number = try? value.decode(Double.self) {
            self = .number(number)
        } else if let text = try? value.decode(String.self) {
            self = .text(text)
        } else {
            self = (try? value.decode([String: LooseJSON].self)).map(LooseJSON.object) ?? .other
        }
    }

    /// Text that is not valid JSON becomes `other`.
    init(_ text: String) {
        self = (try? JSONDecoder().decode(LooseJSON.self, from: Data(text.utf8))) ?? .other
    }

    subscript(member: String) -> LooseJSON? {
        if case .object(let members) = self { members[member] } else { nil }
    }

    var number: Double? {
        if case .number(let number) = self, number.isFinite { number } else { nil }
    }
    var flag: Bool? { if case .flag(let flag) = self { flag } else { nil } }
    var text: String? { if case .text(let text) = self { text } else { nil } }

    /// The number without its fraction; nil if it is negative.
    var count: UInt64? {
        guard let number, number >= 0 else { return nil }
        return UInt64(min(number, 0x1p52))
    }
}
