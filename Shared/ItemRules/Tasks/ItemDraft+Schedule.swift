package import ListCRDT

extension ItemDraft {
    /// Who is to do it. An assignee stands in for the member whose turn it is, until the next tick.
    package var responsible: UserID? { assignee ?? turns?.members[0] }

    /// The changes with what follows from them: a time needs a date, and another date or repetition
    /// leaves it the same member's turn.
    func rescheduling(_ given: [FieldChange], today: CivilDate) -> [FieldChange] {
        var changes = given
        func new(_ wanted: Field) -> Value? {
            for case .set(wanted, let value) in given { return value }
            return nil
        }
        func set(_ field: Field, _ text: String?) {
            changes =
                changes.filter { $0 != .set(field, new(field) ?? .null) } + [.text(field, text)]
        }
        var date = new(.due).map { CivilDate($0.text ?? "") } ?? due
        if date == nil, new(.time) ?? .null != .null {
            date = today
            set(.due, today.text)
        } else if new(.due) == .null, time != nil {
            set(.time, nil)
        }
        let isRescheduled = new(.due) ?? new(.repetition) ?? new(.weekdays) != nil
        if let turns = new(.turns).map({ Turns($0.text ?? "", on: nil, nil) })
            ?? (isRescheduled ? turns : nil)
        {
            set(.turns, turns.text(on: date))
            if new(.turns) != nil, new(.assignee) == nil, assignee != nil { set(.assignee, nil) }
        }
        return changes
    }
}
