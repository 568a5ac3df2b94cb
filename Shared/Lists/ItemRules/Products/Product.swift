package import ListCRDT
internal import PlainText

/// What a list remembers of one thing.
///
/// It is not `Equatable`: comparing strings, even to nil, brings Unicode's tables into WebAssembly.
package struct Product: Sendable {
    package var id = EntryID.zero
    /// Its name, category, shops, note, photo and usual amount. The category is empty if it is to have
    /// none. The `origin` is that of the wish which had the amount, so that recalling it makes twins.
    package var details: ItemDraft
    /// How often it was bought, and when last.
    package var uses: Int64 = 0
    package var lastUsed: CivilDate?
    /// It is not suggested.
    package var isHidden = false
    /// The name of the product that stands for this one.
    package var mergedInto: String?

    /// The wishes that were listed when somebody edited it. What they say is older than that.
    var overruled: [EntryID] = []

    /// Whether the entry's next version has to set `uses`, because a lower count would win there.
    private var storesFewerUses = false

    static let usesMax: Int64 = 1_000_000

    package init(name: String) { details = ItemDraft(name: name) }

    /// Nil without a name. Invalid values are ignored.
    package init?(_ id: EntryID, _ value: (Field) -> Value?) {
        guard let name = value(.name)?.text, !Text(name).trimmed.isEmpty else { return nil }
        details = ItemDraft(name: name, note: value(.note)?.text, category: value(.category)?.text)
        details.shops = value(.shops)?.text.flatMap { ShopSet($0) }
        details.photo = value(.photo)?.text.flatMap { Identifier(hex: $0) }
        (self.id, mergedInto) = (id, value(.mergedInto)?.text)
        uses = max(0, min(Self.usesMax, value(.uses)?.integer ?? 0))
        lastUsed = value(.lastUsed)?.text.flatMap { CivilDate($0) }
        overruled = Text(value(.overruled)?.text ?? "").words.compactMap { EntryID(hex: $0.string) }
        isHidden = value(.hidden)?.truth == true
        guard let (origin, amount) = Text(value(.usual)?.text ?? "").cut(at: " ") else { return }
        let (count, unit) = amount.cut(at: " ") ?? (amount, "")
        details.origin = EntryID(hex: origin.string)
        guard let target = count.integer, target > 0,
            unit.bytes.count(where: { $0 & 0xC0 != 0x80 }) <= ListLimits.unitCharacters
        else { return }
        (details.target, details.unit) = (target, unit.nonEmpty?.string)
    }

    package init?(_ id: EntryID, _ entry: Entry?) {
        let fields = entry?.shown
        self.init(id) { fields?[$0] }
        // A guest's device may lack the product, and then counts from 1 beside the earlier version.
        for version in entry?.versions ?? [] {
            let counted = min(Self.usesMax, version.fields[.uses]?.integer ?? 0)
            guard counted > uses else { continue }
            uses = counted
            storesFewerUses = true
        }
    }

    /// The amount is one value, so that concurrent ones do not mix numbers and units.
    private var values: [FieldChange] {
        let amount: [Text] = [
            Text((details.origin ?? .zero).hex), Text(number: details.target ?? 0),
            Text(details.unit ?? ""),
        ]
        let hasAmount = details.target != nil || details.origin != nil
        return [
            .text(.name, details.name), .text(.note, details.note),
            .text(.category, details.category), .text(.shops, details.shops?.text),
            .text(.photo, details.photo?.hex),
            .text(.usual, hasAmount ? amount.phrase.string : nil),
            .set(.uses, uses == 0 ? .null : .int(uses)), .text(.lastUsed, lastUsed?.text),
            .set(.hidden, isHidden ? .bool(true) : .null), .text(.mergedInto, mergedInto),
            .text(.overruled, overruled.map { Text($0.hex) }.phrase.nonEmpty?.string),
        ]
    }

    /// What makes this of an entry that holds `old`.
    func changes(from old: Product?) -> [FieldChange] {
        let had = (old ?? Product(name: "")).values
        let changes = values.filter { !had.contains($0) }
        let keepsUses = old?.storesFewerUses == true && old?.uses == uses && !changes.isEmpty
        return keepsUses ? changes + [.set(.uses, .int(uses))] : changes
    }

    /// Takes back what a step has changed, and leaves what somebody has changed since.
    package static func undoing(before: Product?, after: Product?, now: Product?) -> [EntryEdit] {
        guard let id = (after ?? before)?.id else { return [] }
        if now?.values == after?.values {
            return [EntryEdit(id: id, in: .products, changes: before?.changes(from: now))]
        }
        guard let after, let now else { return [] }
        let (made, has) = (after.values, now.values)
        let changes = (before ?? Product(name: now.details.name)).values.enumerated()
            .filter { $1 != made[$0] && made[$0] == has[$0] }.map { $1 }
        return changes.isEmpty ? [] : [EntryEdit(id: id, in: .products, changes: changes)]
    }

    /// Counts the other's uses too, and takes the details that it lacks.
    mutating func absorb(_ other: Product) {
        let category = details.category
        details.complete(with: other.details)
        details.category = category ?? other.details.category
        if details.target == nil, other.details.target != nil { setAmount(of: other.details) }
        uses = min(Self.usesMax, uses + min(Self.usesMax, max(0, other.uses)))
        if let day = other.lastUsed { lastUsed = max(day, lastUsed ?? day) }
    }

    func overrules(_ row: ItemRow) -> Bool { row.wishes.contains { overruled.contains($0.id) } }

    mutating func setAmount(of draft: ItemDraft) {
        (details.target, details.unit, details.origin) = (draft.target, draft.unit, draft.origin)
    }

    /// The draft with the note, category, shops and photo that it lacks.
    func completing(_ asked: ItemDraft) -> ItemDraft {
        var (draft, known) = (asked, details)
        known.category = details.category.words?.string ?? asked.category
        draft.complete(with: known)
        return draft
    }

    /// The same for a thing that is not listed. A bare name gets the usual amount too, but no alias:
    /// it makes a row of its own, which would ask for that a second time.
    func recalled(for asked: ItemDraft) -> ItemDraft {
        var draft = completing(asked)
        // Phones begin a line with a capital.
        if Text(asked.name).caseless == Text(details.name).caseless { draft.name = details.name }
        guard Sameness.thing(asked.said.name) == Sameness.thing(Text(details.name)),
            asked.said.amount == nil, details.target != nil || !details.note.isBlank
        else {
            return draft
        }
        if details.target != nil { (draft.target, draft.unit) = (details.target, details.unit) }
        let origin = details.origin.flatMap { $0 == .zero ? nil : $0 } ?? id
        (draft.origin, draft.within) = (origin, origin)
        return draft
    }
}
