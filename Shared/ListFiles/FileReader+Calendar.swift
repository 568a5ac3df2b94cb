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
        if let due = value("due") ?? value("dtstart") {
            (draft.due, draft.time) = moment(due)
            if draft.due == nil { keep(due, under: "DUE", in: &draft, row: properties[0].row) }
        }
        if let rule = value("rrule") {
            var isWhole = true
            draft.repetition = ICalendar.repetition(rule, due: draft.due, isWhole: &isWhole)
            if !isWhole { keep(rule, under: "RRULE", in: &draft, row: properties[0].row) }
        }
        return draft
    }

    /// A time in UTC may be on another day here.
    /// Only a list of tasks gets the time.
    private func moment(_ value: Text) -> (CivilDate?, TimeOfDay?) {
        let (day, time) = value.cut(at: "T") ?? (value, "")
        let (date, digits) = (CivilDate(compact: day), time.before("Z") ?? time)
        guard date != nil, digits.count == 6, let clock = digits.integer, clock >= 0 else {
            return (date, nil)
        }
        let minutes =
            Int(clock / 10_000 * 60 + clock / 100 % 100)
            + (digits == time ? 0 : options.clocksAheadSeconds / 60)
        return (
            date?.adding(days: minutes < 0 ? -1 : minutes / 1_440),
            options.kind?.has(.tasks) == true ? TimeOfDay(minutes: minutes) : nil
        )
    }
}
