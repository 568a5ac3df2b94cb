package import ItemRules
package import ListCRDT
internal import ListCommands
internal import PlainText
package import ReplicaCore
package import Ring

/// The new edits that take back some operations of a list. Pure.
///
/// It changes one list, so it takes back no move: that would leave the item on neither list, or on both.
package struct RevertPlan {
    package struct Step {
        package let key: EntryKey
        fileprivate(set) var intent: Intent
        /// The entry as it is, or as it was before its removal.
        let last: Entry
        let isRestoring: Bool

        /// Whether it writes only what a change of the list's kind does.
        private var isConversion: Bool {
            guard key.collection == .items, let result, !isRestoring else { return false }
            return result.shown.differing(from: last.shown).allSatisfy(
                KindConversion.fields.contains)
        }

        /// What the operation with this dot does.
        package func intent(with dot: Dot) -> Intent {
            guard isConversion, case .change(let changes) = intent else { return intent }
            return .change(changes + [ConversionRecord(of: last).change(with: dot)])
        }

        /// Devices would take a restored item for a late edit of one that has left, so these go.
        package var outdatedRecords: [EntryKey] {
            guard isRestoring, key.collection == .items else { return [] }
            return [EntryKey(.retired, key.id), EntryKey(.moved, key.id)]
        }

        /// Nil after a removal.
        var result: Entry? {
            var part = Document(
                kind: .list, context: Context(), entries: isRestoring ? [:] : [key: last])
            let stamp = last.shown.latestStamp ?? .zero
            _ = part.perform(
                intent, on: key,
                dot: Dot(stamp.replica, part.context.highest(of: stamp.replica) + 1),
                stamp: Stamp(time: stamp.time &+ 1, replica: stamp.replica))
            return part.entries[key]
        }
    }

    /// Removals come first, because they make room.
    package private(set) var steps: [Step] = []
    /// The entries with edits that stay, because the log lacks what was before them or who made them.
    var unknown: Set<EntryKey> = []
    /// The items that were moved here by the reverted operations, and stay.
    private(set) var movedHere: [EntryID] = []
    /// The items that were moved away, and stay on the list that has them now.
    private(set) var movedAway: [(item: Wish, list: DocumentID)] = []

    /// - Parameter log: oldest first.
    package init(
        reverting isReverted: (LoggedOperation) -> Bool, in log: [LoggedOperation],
        of list: Document, by author: Author
    ) {
        let byEntry = Dictionary(grouping: log, by: \.key)
        let collections: [DocumentCollection] = [.head, .items, .shops, .products]
        for key in Set(log.filter(isReverted).map(\.key)).sorted()
        where collections.contains(key.collection) {
            let now = list.entries[key]
            let operations = byEntry[key, default: []]
            // An item that has come and gone stays away, and one that was added here goes like any other.
            let found = Self.arrivals(among: operations)
            let first = operations.first.flatMap { isReverted($0) ? $0.dot : nil }
            let wasMovedHere = now != nil && first.map(found.contains) == true
            let wasAddedHere = first != nil && !wasMovedHere && operations[0].delta.replaced.isEmpty
            let arrivals = now == nil || wasAddedHere ? [] : found
            let entryLog = operations.map {
                ($0.delta, isReverted($0) && !arrivals.contains($0.dot))
            }
            if wasMovedHere { movedHere.append(key.id) }
            guard entryLog.contains(where: \.1) else { continue }
            guard !LoggedOperation.joinsKeptEdits(operations, reverting: isReverted),
                let past = EntryPast(entryLog, now: now)
            else {
                unknown.insert(key)
                continue
            }
            if let intent = Self.intent(for: key, past, exists: now != nil, by: author) {
                steps.append(
                    Step(key: key, intent: intent, last: past.last, isRestoring: now == nil))
            }
        }
        let change = log.firstIndex { $0.key == .head && isReverted($0) } ?? log.endIndex
        let arrived = log[change...].filter { $0.delta.replaced.isEmpty }.map(\.key)
        convert(Set(arrived).subtracting(log[..<change].map(\.key)), of: list)
        steps = steps.filter(\.intent.removes) + steps.filter { !$0.intent.removes }
        // Devices would convert the sections that they find on a shopping list.
        if list.listKind != .shopping {
            steps = steps.filter { $0.key != .head } + steps.filter { $0.key == .head }
        }
    }

    /// If the list gets back another kind, the items that have come since and stay are carried over to it.
    /// So are those that get back a section on what is now a shopping list.
    private mutating func convert(_ newcomers: Set<EntryKey>, of list: Document) {
        let result = applied(to: list)
        let kind = result.listKind
        guard !steps.isEmpty, kind != .unspecified else { return }

        func source(of wish: Wish) -> ListKind? {
            let key = EntryKey(.items, wish.id)
            if newcomers.contains(key), kind != list.listKind { return list.listKind }
            return kind == .shopping ? result.entries[key]?.shown.unconvertedKind : nil
        }
        let edits = KindConversion.edits(
            of: result.list.items.map(Wish.init), from: source, to: kind,
            named: Text(result.entries[.head]?.shown[.name]?.text ?? ""),
            knowing: Products(of: result))

        let places = Dictionary(uniqueKeysWithValues: steps.enumerated().map { ($1.key, $0) })
        for edit in edits {
            let key = edit.key
            let changes = edit.changes ?? []
            if let place = places[key], case .change(let own) = steps[place].intent {
                steps[place].intent = .change(own + changes)
            } else if let entry = list.entries[key] {
                steps.append(
                    Step(key: key, intent: .change(changes), last: entry, isRestoring: false))
            }
        }
    }

    /// The operations that have brought an item from another list. Each has a new stamp in `Field.arrived`.
    private static func arrivals(among operations: [LoggedOperation]) -> Set<Dot> {
        var stamps: Set<Stamp> = []
        var dots: Set<Dot> = []
        for operation in operations {
            for version in operation.delta.versions where version.dot == operation.dot {
                guard let stamp = version.fields.register(.arrived)?.stamp else { continue }
                let isNew = stamps.insert(stamp).inserted
                if isNew, stamp == version.fields.latestStamp { dots.insert(operation.dot) }
            }
        }
        return dots
    }

    /// The next list that `leaveMovedItems` needs, or nil if it has all.
    func listToRead(for id: DocumentID, given lists: [DocumentID: Document]) -> DocumentID? {
        steps.lazy.compactMap { $0.whereabouts(from: id, in: lists) }.first { lists[$0] == nil }
    }

    /// Brings back no item that is on another list now.
    ///
    /// - Parameter lists: this one, and those to which items have moved. One that the person cannot
    ///   use is empty, so that what was moved there does come back.
    package mutating func leaveMovedItems(of id: DocumentID, in lists: [DocumentID: Document]) {
        var remaining: [Step] = []
        for step in steps {
            if let list = step.whereabouts(from: id, in: lists), lists[list] != nil {
                movedAway.append((Wish(ItemView(step.key.id, step.last)), list))
            } else {
                remaining.append(step)
            }
        }
        steps = remaining
    }

    /// Fields that go back get new stamps, so that they win against the copy on a device that is offline.
    /// The others keep theirs, so that its own edits win.
    private static func intent(
        for key: EntryKey, _ past: EntryPast, exists: Bool, by author: Author
    ) -> Intent? {
        guard let wanted = past.wanted else {
            return exists && key != .head ? .removeAsOf(past.last) : nil
        }
        let last = past.last.shown
        var fields = wanted.differing(from: last).filter {
            key != .head || Field.ofEditors.contains($0)
        }
        // Whether a category is a guess depends on which of these two was written last.
        let isGuessed = wanted.isCategoryGuessed
        if isGuessed != last.isCategoryGuessed || isGuessed && fields.contains(.category) {
            fields.append(isGuessed ? .guessedCategory : .category)
        }
        var changes: [FieldChange] = exists ? [] : [.adopt([last])]
        if key.collection == .items, let dot = past.last.latest?.dot {
            let earlier = Wish(
                ItemView(key.id, Entry(versions: [Version(dot: dot, fields: wanted)])))
            changes += Wish(ItemView(key.id, past.last)).draft.restoringAmount(
                of: earlier.draft, by: author)
        }
        for field in fields where field != .quantity {
            changes.append(
                .set(field, wanted[field] ?? (last[field] == .bool(true) ? .bool(false) : .null)))
        }
        if fields.contains(.category), let kind = wanted.unconvertedKind {
            changes.append(.text(.writtenFor, kind.name))
        }
        let hasOutdatedMark = !isGuessed && wanted[.guessedCategory] != nil
        if hasOutdatedMark, fields.contains(.guessedCategory) {
            changes.append(.set(.guessedCategory, .null))
        }
        return exists && fields.isEmpty ? nil : .change(changes)
    }

    func applied(to list: Document) -> Document {
        var entries = Dictionary(uniqueKeysWithValues: list.entries.map { ($0.key, $0.value) })
        for step in steps { entries[step.key] = step.result }
        return Document(kind: .list, context: list.context, entries: entries)
    }
}

extension RevertPlan.Step {
    private static let movesMax = 8

    /// For an item that it would bring back: the other list that has it, or the first on its way that
    /// is not among `lists`.
    fileprivate func whereabouts(from start: DocumentID, in lists: [DocumentID: Document])
        -> DocumentID?
    {
        guard isRestoring, key.collection == .items else { return nil }
        var list = start
        for _ in 0...Self.movesMax {
            guard let document = lists[list] else { return list }
            let id = key.id.moved(from: start, to: list)
            if document.item(id) != nil { return list }
            let record = document.entries[EntryKey(.moved, id)]?.shown[.movedTo]?.text
            guard let next = record.flatMap({ DocumentID(hex: $0) }) else { return nil }
            list = next
        }
        return nil
    }
}
