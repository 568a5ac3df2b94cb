import ItemRules
import PlainText
import WebPush

/// The sentences of a language's `notifications.json`. Those that it lacks are in English.
struct NoticeWords {
    let code, direction: String
    private let messages: JSON

    /// - Parameter tag: such as `de` or `pt-BR`. Other languages get English.
    init(language tag: String) {
        let language = Language.named(Text(tag)) ?? .english
        code = language.code.string
        (messages, direction) = (
            language.notifications, language.details["direction"].string ?? "ltr"
        )
    }

    var test: String { message("test", [:]) }

    func sentence(_ occasion: Occasion, by authors: [String], items: [String], at time: String?)
        -> String
    {
        if occasion == .due, let time { return "\(time) · \(joined(items))" }
        return message(
            Text(occasion.rawValue), ["people": joined(authors), "items": joined(items)])
    }

    /// Fills in one pass, so that an item named “{people}” stays text.
    private func message(_ key: Text, _ values: [Text: String]) -> String {
        let parts = (messages[key].text?.nonEmpty ?? Language.english.notifications[key].text ?? "")
            .split("{")
        return parts.map { part in
            part.cut(at: "}").map { (values[$0.head] ?? "") + $0.tail.string } ?? part.string
        }.joined()
    }

    /// From right to left each name is isolated, so that Latin ones keep their order.
    private func joined(_ names: [String]) -> String {
        let all = names.map { direction == "rtl" ? "\u{2068}\($0)\u{2069}" : $0 }
        return all.dropFirst().reduce(all.first ?? "") {
            message("list", ["first": $0, "second": $1])
        }
    }
}
