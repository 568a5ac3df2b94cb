internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import ListCommands

/// Who does an item, when, and how often: the part of both bodies whose texts have a form.
struct ItemPlan: Sendable {
    let assignee, due, time, repetition: Given<String>?
    private let weekdays, turns: Given<[String]>?
    private let rule: Given<String>?

    init(_ fields: KeyedDecodingContainer<ItemKey>) throws {
        assignee = try fields.given(String.self, .assignee)
        due = try fields.given(String.self, .due)
        repetition = try fields.given(String.self, .repeat)
        time = try fields.given(String.self, .time)
        turns = try fields.given([String].self, .turns)
        weekdays = try fields.given([String].self, .weekdays)
        rule = try fields.given(String.self, .rule)
    }

    /// The fields that were given, with null for what is to be removed.
    ///
    /// - Parameter shown: its people may have left the list.
    func changes(in list: Document, of shown: ItemDraft) throws -> [(
        field: Field, value: Value
    )] {
        var changes: [(field: Field, value: Value)] = []
        if let assignee, assignee.value != shown.assignee?.hex {
            changes.append((.assignee, try assignee.value.map { try member($0, list) } ?? .null))
        }
        if let due {
            let date = try due.value.map { try Self.date($0, "due") }
            changes.append((.due, date.map { .string($0.text) } ?? .null))
        }
        if let time {
            changes.append(
                (.time, try Self.time(time.value, "time").map { .string($0.text) } ?? .null))
        }
        if let turns, turns.value ?? [] != shown.turns?.members.map(\.hex) ?? [] {
            changes.append(
                (.turns, try askedTurns(in: list).map { .string($0.text(on: nil)) } ?? .null))
        }
        if let new = try newRule(beside: shown.repetition) {
            let ruled = Repetition.changes(to: new)
            for case .set(let field, let value) in ruled { changes.append((field, value)) }
            return changes
        }
        let asked = try askedRepetition()
        if repetition != nil || asked != nil {
            changes.append((.repetition, asked.map { .string($0.text) } ?? .null))
        }
        // A program that knows no days leaves them, as long as it leaves the item weekly.
        if weekdays != nil || repetition != nil && asked != Repetition(every: 1, .week) {
            changes.append((.weekdays, asked?.weekdays.map { .string($0) } ?? .null))
        }
        return changes
    }

    /// What `rule` asks for. Nil if it is missing or comes back unchanged, which leaves the matter to `repeat`.
    private func newRule(beside shown: Repetition?) throws -> Repetition?? {
        guard let rule else { return nil }
        let asked = try rule.value.map(Self.rule)
        return asked == shown ? nil : .some(asked)
    }

    /// Moves an item to one of the days of its new repetition, unless the body has a date.
    func fitting(_ item: ItemView?, today: CivilDate) throws -> [FieldChange] {
        guard due == nil else { return [] }
        let old = item?.repetition
        let asked = try askedRepetition()
        let repeatsNearest =
            old?.exact != nil && asked?.text == old?.text && asked?.days == old?.days
        let new = try newRule(beside: old) ?? (repeatsNearest ? nil : asked)
        let ticked = new == old ? nil : item?.dates.series?.tickedDate
        return new?.date(inPlaceOf: item?.due, ticked: ticked, today: today).map {
            [.text(.due, $0.text)]
        } ?? []
    }

    /// Refuses a new rule that has ended before the item's date, or that no day matches.
    func requireOccurrence(from shown: ItemDraft?, today: CivilDate) throws {
        guard case let asked?? = try newRule(beside: shown?.repetition) else { return }
        let first = try due?.value.map { try Self.date($0, "due") } ?? shown?.occurrence ?? today
        guard asked.occurs(from: first) else {
            throw APIError(.invalidField, "The field `rule` has no date from \(first.text) on.")
        }
    }

    /// For new items.
    func details(in list: Document) throws -> GivenDetails {
        var details = GivenDetails()
        details.assignee = try assignee?.value.flatMap { try member($0, list).user }
        details.due = try due?.value.map { try Self.date($0, "due") }
        details.repetition = try repetitionOfNewItem()
        details.time = try Self.time(time?.value, "time")
        details.turns = try askedTurns(in: list)
        return details
    }

    /// A copy of an item has `repeat` and `weekdays` beside its `rule`. If they differ, nothing tells which is meant.
    private func repetitionOfNewItem() throws -> Repetition? {
        guard let ruled = try rule?.value.map(Self.rule) else { return try askedRepetition() }
        let days = Set(weekdays?.value ?? [])
        let hasSameInterval = (repetition?.value ?? ruled.text) == ruled.text
        guard hasSameInterval, days.isEmpty || days == Set(ruled.dayCodes) else {
            throw APIError(
                .invalidField,
                "The field `rule` contradicts `repeat` or `weekdays`. Send only the one that is meant."
            )
        }
        return ruled
    }

    private func askedTurns(in list: Document) throws -> Turns? {
        guard let ids = turns?.value, !ids.isEmpty else { return nil }
        let members = ids.compactMap { UserID(hex: $0) }.filter { list.role(of: $0) != nil }
        guard Set(members).count == ids.count, let turns = Turns(members) else {
            throw APIError(
                .invalidField,
                "The field `turns` has the ids of 2 to \(Turns.counts.upperBound) members, each once."
            )
        }
        return turns
    }

    static func time(_ text: String?, _ field: String) throws -> TimeOfDay? {
        guard let text else { return nil }
        guard let time = TimeOfDay(text) else {
            throw APIError(.invalidField, "The field `\(field)` is a time such as 16:30.")
        }
        return time
    }

    private func askedRepetition() throws -> Repetition? {
        let span = try repetition?.value.map(Self.repetition)
        guard let codes = weekdays?.value, !codes.isEmpty else { return span }
        guard let named = Repetition(dayCodes: codes) else {
            throw APIError(
                .invalidField, "The field `weekdays` has some of MO, TU, WE, TH, FR, SA, SU.")
        }
        return repetition == nil || span?.text == named.text ? named : span
    }

    static func date(_ text: String, _ field: String) throws -> CivilDate {
        guard let date = CivilDate(text) else {
            throw APIError(.invalidField, "The field `\(field)` is a date such as 2025-02-28.")
        }
        return date
    }

    private static func repetition(_ text: String) throws -> Repetition {
        guard let repetition = Repetition(text) else {
            throw APIError(
                .invalidField,
                "The field `repeat` is P, a number from 1 to 999, and one of D, W, M and Y: P2W.")
        }
        return repetition
    }

    private static func rule(_ text: String) throws -> Repetition {
        guard let repetition = Recurrence(text).flatMap({ Repetition($0) }) else {
            throw APIError(
                .invalidField,
                "The field `rule` is a rule that Larder can follow, such as FREQ=MONTHLY;BYDAY=3FR;COUNT=6."
            )
        }
        return repetition
    }

    private func member(_ text: String, _ list: Document) throws -> Value {
        guard let user = UserID(hex: text), list.role(of: user) != nil else {
            throw APIError(.invalidField, "The field `assignee` names no member of this list.")
        }
        return .bytes(user.bytes)
    }
}
