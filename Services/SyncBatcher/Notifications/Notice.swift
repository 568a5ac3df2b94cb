import ItemRules
package import ListCRDT
package import WebPush

/// What a device shows, in the form of Declarative Web Push. Safari shows it even if the service
/// worker fails; in other browsers the worker reads it.
package struct Notice: Encodable, Sendable {
    package struct Content: Encodable, Sendable {
        package let title, body, navigate, lang, dir, tag: String
        /// The standard has it beside the notification. WebKit before August 2025 looks here.
        let mutable = true
    }

    private enum CodingKeys: String, CodingKey {
        case form = "web_push"
        case notification, mutable
    }

    /// These limits are in code points, each of which takes at most six bytes in JSON. With the
    /// app's address they stay within `BrowserKeys.textBytesMax`.
    private static let nameMax = 60
    private static let bodyMax = 400
    private static let authorsMax = 3

    private let form = 8030
    /// Makes Safari wake the service worker, which then syncs the list.
    private let mutable = true
    package let notification: Content

    /// Nil if there is nothing left to tell: the items are ticked, removed or somebody else's by now.
    package init?(_ message: Message, _ list: ListView, for to: Subscription, today: CivilDate) {
        let reader = UserID(hex: message.user)
        let named = Set(message.deeds.compactMap(\.item))
        let due = message.occasion == .due ? Self.due(in: list, on: today, message, to) : [:]
        let items = list.items.filter { item in
            guard !item.checked else { return false }
            return switch message.occasion {
            case .added: named.contains(item.id.hex)
            case .assigned: named.contains(item.id.hex) && item.assignee == reader
            case .due: due[item.id] != nil
            case .shopping: false
            }
        }
        guard !items.isEmpty || message.occasion == .shopping else { return nil }
        let told = Set(items.map(\.id.hex))
        let authors = message.deeds.filter { $0.item.map(told.contains) ?? true }.map(\.username)
        let words = NoticeWords(language: to.language)
        let body = words.sentence(
            message.occasion, by: Self.distinct(authors).prefix(Self.authorsMax).map(Self.name),
            items: Self.distinct(items.map(\.name)).prefix(Self.bodyMax).map(Self.name),
            at: items.first.flatMap { due[$0.id]?.time ?? $0.time }?.text)
        notification = Content(
            title: Self.name(list.name), body: Self.cut(body, to: Self.bodyMax),
            navigate: "\(to.appURL)list/\(message.list)", lang: words.code,
            dir: words.direction, tag: message.tag)
    }

    init(testing to: Subscription) {
        let words = NoticeWords(language: to.language)
        notification = Content(
            title: "Larder", body: words.test, navigate: to.appURL, lang: words.code,
            dir: words.direction, tag: "test")
    }

    /// The occurrences, by the first wish of their rows. What has a time is not in the reminder of the day.
    private static func due(
        in list: ListView, on today: CivilDate, _ message: Message, _ to: Subscription
    ) -> [EntryID: ItemDraft] {
        let members = list.members.map(\.user)
        let day = message.dueMilliseconds.map { to.clock(at: $0).day } ?? today
        var found: [EntryID: ItemDraft] = [:]
        for row in list.rows(on: today) {
            found[row.id] = Agenda.occurrences(of: row.details, on: day).first {
                to.dueMilliseconds(of: $0) == message.dueMilliseconds
                    && Agenda.concerns($0, UserID(hex: message.user), members: members)
            }
        }
        return found
    }

    private static func distinct(_ texts: [String]) -> [String] {
        var seen: Set<String> = []
        return texts.filter { seen.insert($0).inserted }
    }

    private static func name(_ text: String) -> String { cut(text, to: nameMax) }

    private static func cut(_ text: String, to count: Int) -> String {
        let kept = String(text.unicodeScalars.prefix(count))
        return kept.utf8.count == text.utf8.count ? text : kept + "…"
    }
}
