package import ListCRDT

/// Ticking, skipping and putting off. Of what repeats, they concern one occurrence.
extension Wish {
    /// An item that repeats is not ticked, unless its schedule ends: it is due at its next date, with
    /// nothing acquired.
    func completing(on today: CivilDate, kind: ListKind, isSkipped: Bool) -> [FieldChange] {
        guard !draft.checked, !draft.isResting(on: today, kind: kind) else { return [] }
        let tick: [FieldChange] = [.set(.checked, .bool(true))]
        guard let repetition = draft.repetition else { return tick }
        let series = draft.series ?? Series(start: draft.due ?? today)
        // Milk that is bought late is not wanted again on the same day.
        let leavesToday = draft.due != nil && (kind.has(.tasks) || draft.usualTime != nil)
        guard
            let next = series.completing(
                on: today, by: repetition, leavesToday: leavesToday, isSkipped: isSkipped)
        else { return tick }

        var changes = draft.changes(to: next) + [scheduleMark.completing]
        if let turns = draft.turns {
            if repetition.followsCompletion {
                changes.append(.text(.turns, turns.advanced(by: 1).text(on: next.open.scheduled)))
            } else if draft.due == nil {
                changes.append(.text(.turns, turns.text(on: today)))
            }
            if draft.assignee != nil { changes.append(.assignee(nil)) }
        }
        // Also if nothing was taken here, since somebody may be taking of this occurrence meanwhile.
        guard let target = draft.target, target > 0 else { return changes + draft.countingAnew }
        return changes + [.setTarget(.quantity, target)]
    }

    /// The same as `ItemDraft.completing`, but a new date or time holds only for the open occurrence.
    /// The first changes must be written even if they leave some fields as they are.
    package func postponing(_ given: [FieldChange], today: CivilDate)
        -> (occurrence: [FieldChange], others: [FieldChange])
    {
        let due = given.text(for: .due).map { CivilDate($0 ?? "") } ?? draft.due
        let time = given.text(for: .time).map { TimeOfDay($0 ?? "") } ?? draft.time
        guard let due, let old = draft.due, draft.repetition != nil,
            draft.repetition(after: given) == draft.repetition
        else { return ([], draft.completing(given, today: today)) }

        var series = draft.series ?? Series(start: old)
        series.open.due = due
        series.open.time = time == draft.usualTime ? nil : time
        series.usualTime = series.open.time == nil ? nil : draft.usualTime
        // A single occurrence cannot be without the time that the others have.
        let removesTime = time == nil && draft.usualTime != nil
        let others = given.filter { $0.field != .due && ($0.field != .time || removesTime) }
        let isMoved = series.open != draft.series?.open ?? Series.Occurrence(old)
        var moved = draft
        moved.series = series
        moved.due = due
        let occurrence = draft.changes(to: series) + [scheduleMark.postponing]
        return (isMoved ? occurrence : [], moved.completing(others, today: today))
    }

    /// - Parameter anew: whether what was acquired is wanted again.
    func unticking(on today: CivilDate, kind: ListKind, anew: Bool) -> [FieldChange] {
        if draft.isResting(on: today, kind: kind), let series = draft.series,
            let repetition = draft.repetition
        {
            let earlier = series.reopening(time: draft.time, by: repetition)
            let reopened = draft.changes(to: earlier) + [scheduleMark.takingBack]
            guard repetition.followsCompletion, let turns = draft.turns else { return reopened }
            return reopened + [
                .text(.turns, turns.advanced(by: -1).text(on: earlier.open.scheduled))
            ]
        }
        let newCount = anew ? draft.countingAnew : []
        guard draft.checked else { return newCount }
        // A release up to 0.5.0 may have ticked the last occurrence by moving the date.
        let lastOccurrence =
            draft.repetition?.exact?.hasEnd == true ? draft.series.map(draft.changes) : nil
        return [.set(.checked, .bool(false))] + (lastOccurrence ?? []) + newCount
    }

    func startingAgain(on today: CivilDate, kind: ListKind) -> [FieldChange] {
        unticking(on: today, kind: kind, anew: false) + draft.countingAnew
    }

    /// Completes the undo of a step that has left the schedule as it was, so that it merges like an untick.
    func undoingOccurrence(_ changes: [FieldChange], from after: Wish, to before: Wish)
        -> [FieldChange]
    {
        guard before.scheduleMark.scheduleTime == after.scheduleMark.scheduleTime,
            draft.series == after.draft.series,
            changes.contains(where: { $0.field == .progress })
        else { return changes }
        let fields: [Field] = [.due, .progress]
        let restored = before.draft.texts.filter { fields.contains($0.field) }.map {
            FieldChange.text($0.field, $0.text)
        }
        return changes.filter { !fields.contains($0.field ?? .name) } + restored + [
            scheduleMark.takingBack
        ]
    }
}

extension ItemDraft {
    /// Whether it repeats, was ticked, and looks done. A chore does so for the rest of that day, and
    /// anything else until it is due again.
    package func isResting(on today: CivilDate, kind: ListKind) -> Bool {
        guard !checked, let series, let last = series.last, !series.open.isPostponed else {
            return false
        }
        return series.open.due > today && (!kind.has(.tasks) || last.day >= today)
    }

    /// Makes an item that repeats due on `day` for once, if it is due later. Its series goes on.
    func waking(on day: CivilDate) -> [FieldChange] {
        guard repetition != nil, let due, due > day else { return [] }
        return changes(to: Series(start: series?.start ?? due, open: day))
    }

    fileprivate var countingAnew: [FieldChange] {
        acquired == 0 ? [] : [.setTarget(.quantity, target ?? 0)]
    }

    fileprivate func changes(to series: Series) -> [FieldChange] {
        [
            .text(.due, series.open.due.text),
            .text(.progress, repetition.map(series.storedText)),
        ]
    }
}
