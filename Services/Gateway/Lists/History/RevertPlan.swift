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
        package fileprivate(set) var intent: Intent
        /// The entry as it is, or as it was before it was deleted.
        let last: Entry
        let isRestoring: Bool
        /// For an item that it brings back: the list to which that has moved.
        fileprivate var movedTo: DocumentID?

        /// Whether it still does what it was planned for, if the entry is now like this.
        func applies(to entry: Entry?) -> Bool {
            guard let entry, entry.isListed else { return isRestoring }
            return !isRestoring && !(intent.removes && entry.hasEdits(beyond: last))
        }

        /// Nil after a removal.
        var result: Entry? {
            var part = Document(kind: .list, context: Context(), entries: [key: last])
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
            let hasLeft =
                now == nil && (first.map(found.contains) == true || list.entry(key) == nil)
            let arrivals = hasLeft || wasAddedHere ? [] : found
            let entryLog = operations.map {
                ($0.delta, isReverted($0) && !arrivals.contains($0.dot))
            }
            if wasMovedHere { movedHere.append(key.id) }
            guard entryLog.contains(where: \.1) else { continue }
            guard !LoggedOperation.joinsKeptEdits(operations, reverting: isReverted),
                let past = EntryPast(entryLog, now: list.entry(key))
            else {
                unknown.insert(key)
                continue
            }
            if let intent = Self.intent(for: key, past, in: list, by: author) {
                var step = Step(key: key, intent: intent, last: past.last, isRestoring: now == nil)
                if now == nil, key.collection == .items {
                    step.movedTo = list.movedTo(key.id, past)
                }
                steps.append(step)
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
                let intent = Intent.change(changes + [.countsNoEdit])
                steps.append(Step(key: key, intent: intent, last: entry, isRestoring: false))
            }
        }
    }

    /// The operations that have brought an item from another list. Each has a new stamp in `Field.list`.
    private static func arrivals(among operations: [LoggedOperation]) -> Set<Dot> {
        var stamps: Set<Stamp> = []
        var dots: Set<Dot> = []
        for operation in operations {
            for version in operation.delta.versions where version.dot == operation.dot {
                guard version.fields[.list] == .null else { continue }
                let stamp = version.fields.moveStamp
                let isNew = stamps.insert(stamp).inserted
                if isNew, stamp == version.fields.latestStamp { dots.insert(operation.dot) }
            }
        }
        return dots
    }

    /// The lists to which items have moved that it would bring back, in ascending order.
    var otherLists: [DocumentID] { Set(steps.compactMap(\.movedTo)).sorted() }

    /// Brings back no item that has moved to one of these lists.
    ///
    /// - Parameter lists: those that the person can use. What was moved to another one does come back.
    package mutating func leaveItems(movedTo lists: Set<DocumentID>) {
        for step in steps {
            guard let list = step.movedTo, lists.contains(list) else { continue }
            movedAway.append((Wish(ItemView(step.key.id, step.last)), list))
        }
        steps.removeAll { $0.movedTo.map(lists.contains) == true }
    }

    /// Fields that go back get new stamps, so that they win against the copy on a device that is offline.
    /// The others keep theirs, so that its own edits win.
    private static func intent(
        for key: EntryKey, _ past: EntryPast, in list: Document, by author: Author
    ) -> Intent? {
        let (exists, isItem) = (list.entries[key] != nil, key.collection == .items)
        guard let wanted = past.wanted else {
            guard exists, key != .head else { return nil }
            return isItem ? .change([.removal]) : .removeAsOf(past.last)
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
        var changes: [FieldChange] = list.entry(key) == nil ? [.adopt([last])] : []
        if isItem {
            if !exists { changes.append(.restoration) }
            if !exists, list.movedTo(key.id, past) != nil { changes.append(.set(.list, .null)) }
            changes += restoringAmount(of: past.last, to: wanted, by: author)
            let isChosen = [wanted, last].contains {
                $0[.category]?.text != nil && !$0.isCategoryGuessed
            }
            let converted = KindConversion.fields + (isChosen ? [] : [.category])
            if exists, fields.allSatisfy(converted.contains) { changes.append(.countsNoEdit) }
        }
        for field in fields where field != .quantity && field != .withdrawn {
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

    /// A recipe's share goes or comes back first, since that changes the amount too.
    private static func restoringAmount(of entry: Entry, to wanted: Fields, by author: Author)
        -> [FieldChange]
    {
        guard let dot = entry.versions.first?.dot else { return [] }
        func draft(_ fields: Fields) -> ItemDraft {
            Wish(ItemView(.zero, Entry(versions: [Version(dot: dot, fields: fields)]))).draft
        }
        var now = entry.shown
        let share: [FieldChange] =
            now.isWithdrawn == wanted.isWithdrawn
            ? [] : [.set(.withdrawn, .bool(wanted.isWithdrawn))]
        for change in share { now.apply(change, stamp: Stamp(time: .max, replica: dot.replica)) }
        return share + draft(now).restoringAmount(of: draft(wanted), by: author)
    }

    func applied(to list: Document) -> Document {
        var entries = Dictionary(uniqueKeysWithValues: list.entries.map { ($0.key, $0.value) })
        for step in steps { entries[step.key] = step.result }
        return Document(kind: .list, context: list.context, entries: entries)
    }
}

extension Document {
    /// - Parameter past: tells it also after compaction has deleted the entry.
    fileprivate func movedTo(_ item: EntryID, _ past: EntryPast) -> DocumentID? {
        if let entry = entry(EntryKey(.items, item)) { return entry.shown.movedTo }
        return StoredRecord(entries[EntryKey(.moved, item)], in: .moved)?.movedTo
            ?? past.last.shown.movedTo
    }
}
