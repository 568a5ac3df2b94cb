internal import ItemRules
internal import ListCRDT
internal import Ring

/// Replays the log of one entry, to find what it would be without some of its operations. Pure.
///
/// Say that a guest renames “milk” to “x”, a member gives it a note, and the guest removes it. Without the
/// guest's operations, `wanted` begins as “milk”. It then takes each field that differs between the start
/// and the end of the member's run of operations, which is the note. Whole runs are compared, so that a
/// revert and its undo cancel out.
struct EntryPast {
    /// Nil if the entry is not to exist.
    var wanted: Fields? { isWanted ? values : nil }
    /// The entry as it is, or as it was before it was deleted.
    private(set) var last = Entry()

    private var (values, isWanted) = (Fields(), false)
    private var (entry, seen) = (Entry(), Context())

    /// Nil if the log lacks what was there before.
    ///
    /// - Parameter log: oldest first, with at least one operation that is reverted.
    init?(_ log: [(delta: EntryDelta, isReverted: Bool)], now: Entry?) {
        let logged = log.reduce(into: Context()) { $0.formUnion($1.delta.covered) }
        let unlogged = now?.versions.filter { !logged.contains($0.dot) } ?? []
        merge(EntryDelta(covered: Context(), versions: unlogged))
        let first = log.firstIndex(where: \.isReverted) ?? 0
        for operation in log[..<first] { merge(operation.delta) }
        guard last.isVisible || log[first].delta.replaced.isSubset(of: logged) else { return nil }
        (values, isWanted) = (last.shown, entry.isListed)

        var rest = log[first...]
        while !rest.isEmpty {
            while rest.first?.isReverted == true { merge(rest.removeFirst().delta) }
            let (before, wasListed) = (last.shown, entry.isListed)
            while rest.first?.isReverted == false { merge(rest.removeFirst().delta) }
            keepChanges(since: before, wasListed: wasListed)
        }
        last = now ?? last
    }

    private mutating func merge(_ delta: EntryDelta) {
        entry.merge(delta, seen: seen)
        seen.formUnion(delta.covered)
        if entry.isVisible { last = entry }
    }

    private mutating func keepChanges(since before: Fields, wasListed: Bool) {
        let after = last.shown
        let changed = after.differing(from: before)
        if wasListed != entry.isListed { isWanted = entry.isListed }
        // What others have edited stays, whoever has added it.
        if entry.isListed, changed.contains(where: { $0 != .position && !$0.isBookkeeping }) {
            isWanted = true
        }
        // The list that it has come from no longer has it.
        if entry.isListed, after.moveStamp != before.moveStamp { isWanted = true }
        guard !values.isEmpty else { return values = isWanted ? after : values }

        let stamp = Stamp(time: .max, replica: ReplicaID(rawValue: 0))
        for field in changed where field != .quantity {
            values.apply(.set(field, after[field] ?? .null), stamp: stamp)
        }
        if after.isCategoryGuessed != before.isCategoryGuessed, !after.isCategoryGuessed {
            // Choosing the guessed aisle changes no value.
            values.apply(.set(.category, after[.category] ?? .null), stamp: stamp)
            values.apply(.set(.guessedCategory, .null), stamp: stamp)
        }
        guard changed.contains(.quantity) || changed.contains(.unit) else { return }
        // A count and a target mean nothing without their unit.
        let isOnlyTaken =
            after.amounts.target == before.amounts.target
            && !after.differing(from: values).contains(.unit)
        if isOnlyTaken {
            let more = after.amounts.acquired &- before.amounts.acquired
            return values.apply(
                .add(.quantity, max(more, 0 &- values.amounts.acquired)), stamp: stamp)
        }
        let amount: [FieldChange] = [
            .set(.unit, after[.unit] ?? .null),
            .setTarget(.quantity, after.amounts.target),
            .add(.quantity, after.amounts.acquired),
        ]
        for change in amount { values.apply(change, stamp: stamp) }
    }
}

extension Fields {
    /// The fields whose values differ, without those that only record how an entry was edited.
    func differing(from other: Fields) -> [Field] {
        let fields = Set((registers + other.registers).map(\.field)).sorted().filter {
            let isReverted = FieldPolicy($0)?.isReverted ?? !$0.isBookkeeping
            return isReverted && value($0) != other.value($0)
        }
        return fields + (amounts == other.amounts ? [] : [.quantity])
    }

    fileprivate var amounts: (target: Int64, acquired: Int64) {
        counter(.quantity).map { ($0.target, $0.acquired) } ?? (0, 0)
    }

    private func value(_ field: Field) -> Value {
        self[field] == .bool(false) ? .null : self[field] ?? .null
    }
}
