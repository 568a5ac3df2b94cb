internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import TextReading

/// Makes an item of a row.
extension FileReader {
    /// The last are Outlook's dates for none.
    private static let nothing: Vocabulary =
        "- – — n/a na null none nil 1/1/4501 01/01/4501 01.01.4501 1.1.4501"
    /// The most that the API takes.
    private static let targetMax: Int64 = 1_000_000_000

    /// - Parameter time: that of a column of its own.
    mutating func draft(_ line: Grid.Line, of table: ItemTable, time: TimeOfDay?) -> ItemDraft {
        let cell = { (column: FileColumn) in
            table[line, column].nonEmpty.flatMap { Self.nothing.has($0) ? nil : $0 }
        }
        let written = TextLine(name: table[line, .name].lines.phrase, isHandMade: table.isHandMade)
        let name = written.text
        var draft = draft(named: written, of: table)
        draft.note = table[line, .note].nonEmpty?.string
        for note in written.notes { draft.add(note: note) }
        draft.category = table[line, .category].nonEmpty?.string
        var unknown: [FileColumn] = []
        // “Amount (g)”
        let named = table.heading(.target).cut(at: "(")?.tail.before(")").flatMap {
            Amount.isUnit($0) ? $0 : nil
        }
        if let number = cell(.target) {
            let amount = Amount(
                field: CellNumber.normal(number, table.decimal), unit: cell(.unit) ?? named ?? "")
            if let amount, amount.whole?.target ?? 0 <= Self.targetMax {
                draft.say(name, amount)
                draft.acquired = draft.target == nil ? 0 : max(0, cell(.acquired)?.integer ?? 0)
                // “400 g” and “tin”
                if number.last?.isLetter == true, let unit = cell(.unit),
                    Amount(field: "1", unit: unit) != Amount(field: "1", unit: amount.unit)
                {
                    unknown.append(.unit)
                }
            } else {
                unknown += cell(.unit) == nil ? [.target] : [.target, .unit]
            }
        } else if draft.unit == nil {
            draft.unit = cell(.unit)?.string
        }
        if let count = cell(.acquired), count.integer != draft.acquired {
            unknown.append(.acquired)
        }
        if let truth = CellTruth.value(cell(.checked) ?? "") {
            draft.checked = truth || written.isChecked
        } else {
            unknown.append(.checked)
        }
        if let due = cell(.due), !plan(&draft, due, table.dates) { unknown.append(.due) }
        draft.time = time ?? draft.time
        if let words = cell(.repeat), !readRepetition(words, into: &draft),
            CellTruth.value(words) != false
        {
            unknown.append(.repeat)
        }
        if let person = cell(.assignee) {
            draft.assignee = UserID(hex: person.string)
            if draft.assignee == nil { unknown.append(.assignee) }
        }
        for column in unknown {
            keep(table[line, column], under: table.heading(column), in: &draft, row: line.number)
        }
        return draft
    }

    private func readRepetition(_ words: Text, into draft: inout ItemDraft) -> Bool {
        let (rule, position) = SchedulePosition.cut(from: words)
        draft.repetition =
            Repetition(typed: rule.string) ?? Plan(rule.caseless, today: options.today)?.repetition
            ?? Repetition(written: rule.after(any: ["RRULE:", "every ", "Every "]) ?? rule)
        position.apply(to: &draft)
        return draft.repetition != nil
    }

    /// With a column for amounts, none is looked for in the name.
    private func draft(named written: TextLine, of table: ItemTable) -> ItemDraft {
        let name = written.text
        var draft =
            table.columns.contains(.target) ? ItemDraft(name: name.string) : ItemDraft(line: name)
        if table.isHandMade { draft.preferFactor(in: name) }
        return draft
    }

    /// Returns whether the words are understood. They may be a date, a spreadsheet's count of days,
    /// or what the add box takes.
    func plan(_ draft: inout ItemDraft, _ words: Text, _ order: FileOptions.DateOrder?) -> Bool {
        if let date = CellDate(words) {
            draft.due =
                date.isAmbiguous && order == nil ? nil : date.date(order, today: options.today)
            if let day = draft.due, CellTime.isIn(words) {
                guard let local = CellTime(words)?.local(on: day, by: options.localClock) else {
                    return false
                }
                draft.due = local.date
                draft.time = local.time
            }
        } else if let number = words.replacing(",", with: ".").split(".")[0].integer {
            let days =
                30_000...80_000 ~= number ? CivilDate(daysSince1970: Int(number) - 25_569) : nil
            draft.due = days ?? CivilDate.compact(words.string)
            if days != nil { draft.time = Self.time(ofDayCount: words) }
        } else if let plan = Plan(words.caseless, today: options.today) {
            (draft.due, draft.repetition) = (plan.due, plan.repetition)
        }
        return draft.due != nil
    }

    /// The fraction of “46391.75”, to the minute.
    private static func time(ofDayCount words: Text) -> TimeOfDay? {
        guard let digits = words.replacing(",", with: ".").cut(at: ".")?.tail,
            let millionths = (digits + "000000").dropLast(digits.count).integer
        else { return nil }
        let minutes = Int((millionths * 1_440 + 500_000) / 1_000_000)
        return 1..<1_440 ~= minutes ? TimeOfDay(minutes: minutes) : nil
    }
}
