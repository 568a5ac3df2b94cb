internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Reads the tasks of an iCalendar file (RFC 5545).
extension FileReader {
    private typealias Property = ICalendar.Property

    mutating func read(calendar text: Text) throws(Unreadable) {
        var (list, open, task): (FileList, [Text], [Property]) = (FileList(name: nil), [], [])
        for property in ICalendar.properties(text) {
            switch property.name {
            case "begin":
                open.append(property.value.trimmed.folded)
                if open.count == 2 { task = [property] }
            case "end":
                let ended = open.popLast()
                if ended == "vcalendar" {
                    if !list.wishes.isEmpty { lists.append(list) }
                    list = FileList(name: nil)
                } else if open.count == 1, ended != "vtimezone", let row = task.first?.row {
                    let summary = task.first { $0.name == "summary" }.map {
                        ICalendar.unescaped($0.value)
                    }
                    if ended == "vtodo", let name = summary?.trimmed.nonEmpty {
                        list.wishes.append(try wish(draft(name, task), row: row))
                    } else {
                        notice(.rowLeftOut, row: row, summary ?? ended)
                    }
                }
            case "x-wr-calname":
                list.name = ICalendar.unescaped(property.value).trimmed.nonEmpty?.string
            default: if open.count == 2 { task.append(property) }
            }
        }
        guard open.isEmpty else { throw Remark(.cutOff) }
    }

    private mutating func draft(_ name: Text, _ properties: [Property]) -> ItemDraft {
        var draft = ItemDraft(line: name)
        let value = { (name: Text) in properties.first { $0.name == name }?.value.trimmed.nonEmpty }
        draft.checked = ICalendar.isDone(value)
        if value("status")?.folded == "cancelled" {
            keep("CANCELLED", under: "STATUS", in: &draft, row: properties[0].row)
        }
        for name in ["description", "location", "url"] as [Text] {
            if let words = value(name) { draft.add(note: ICalendar.unescaped(words).trimmed) }
        }
        draft.category = value("categories").map { ICalendar.unescaped($0).string }
        let dated =
            properties.first { $0.name == "due" } ?? properties.first { $0.name == "dtstart" }
        let due = dated.flatMap { moment(of: $0, for: &draft) }
        draft.due = due?.date
        draft.time = due?.time
        if let rule = value("rrule") { readRule(rule, of: properties, due: due, into: &draft) }
        return draft
    }

    /// A time in a zone that is not known stays as it is written, and the note has the zone.
    private mutating func moment(of property: Property, for draft: inout ItemDraft) -> ClockTime? {
        guard !property.value.trimmed.isEmpty else { return nil }
        let written = ClockTime(iCalendar: property.value)
        if let local = written?.converted(as: property, by: options.localClock) { return local }
        keep(
            property.value.trimmed, under: written == nil ? "DUE" : property.head, in: &draft,
            row: property.row)
        return written
    }

    private mutating func readRule(
        _ rule: Text, of task: [Property], due: ClockTime?, into draft: inout ItemDraft
    ) {
        guard let repetition = ICalendar.repetition(of: task, due: due, by: options.localClock)
        else {
            draft.add(note: ICalendar.remark(onRule: rule))
            return notice(.ruleNotRepeated, row: task[0].row, rule)
        }
        draft.repetition = repetition
        guard let start = due?.date else {
            draft.due = repetition.date(inPlaceOf: nil, today: options.today)
            return
        }
        if repetition.exact?.excluded.contains(start) == true,
            let next = repetition.date(after: start, start: start)
        {
            draft.due = next
            draft.series = Series(start: start, open: next)
        }
    }
}
