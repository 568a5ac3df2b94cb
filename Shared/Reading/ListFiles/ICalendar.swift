package import ListCRDT
package import PlainText

/// The syntax of iCalendar (RFC 5545), for imports and for CalDAV.
package enum ICalendar {
    /// `name` is in lower case, and `head` is the name and the parameters as they were written.
    package typealias Property = (name: Text, head: Text, value: Text, row: Int)

    /// - Parameter value: that of a task's property.
    package static func isDone(_ value: (Text) -> Text?) -> Bool {
        value("status").map { $0.folded == "completed" || $0.folded == "cancelled" }
            ?? (value("completed") != nil || value("percent-complete") == "100")
    }

    /// The repetition of a task that has an RRULE. Nil if Larder cannot follow all of it.
    ///
    /// - Parameter due: on the reader's clock.
    package static func repetition(
        of task: [Property], due: ClockTime?, by convert: ClockTime.Conversion
    )
        -> Repetition?
    {
        func local(_ value: Text, of property: Property) -> ClockTime? {
            ClockTime(iCalendar: value)?.converted(
                as: (property.name, property.head, value, 0), by: convert)
        }
        let rules = task.filter { $0.name == "rrule" }
        guard rules.count == 1, !task.contains(where: { $0.name == "rdate" || $0.name == "exrule" })
        else { return nil }
        var parts = rules[0].value.trimmed.mapped(capital).split(";")
        // Some versions of Tasks.org write this for a rule without an end.
        parts.removeAll { $0 == "COUNT=0" }
        for index in parts.indices {
            guard let value = parts[index].after("UNTIL=") else { continue }
            guard let end = local(value, of: rules[0]) else { return nil }
            let missesLastDay = end.time?.minutes ?? .max < due?.time?.minutes ?? 0
            // A task without a time has the day that is written.
            let day =
                due?.time == nil
                ? ClockTime(iCalendar: value)?.date : end.date.adding(days: missesLastDay ? -1 : 0)
            parts[index] = "UNTIL=" + Text(day?.compact ?? "")
        }
        let dated = task.first { $0.name == "due" } ?? task.first { $0.name == "dtstart" }
        let written = dated.flatMap { ClockTime(iCalendar: $0.value) }
        guard
            var rule = Recurrence(parts.joined(";").string)?.moved(
                from: written?.date, to: due?.date)
        else { return nil }
        for property in task where property.name == "exdate" {
            for value in property.value.split(",") {
                guard let date = local(value, of: property)?.date else { return nil }
                if date >= due?.date ?? date || rule.count != nil { rule.excluded.append(date) }
            }
        }
        let repetition = Repetition(rule)
        return due.flatMap { repetition?.simplified(from: $0.date) } ?? repetition
    }

    /// What a note says of a rule that `repetition` has refused.
    package static func remark(onRule rule: Text) -> Text {
        "RRULE: " + rule + " (Larder does not repeat this)"
    }

    private static func capital(_ scalar: Unicode.Scalar) -> Unicode.Scalar? {
        0x61...0x7A ~= scalar.value ? Unicode.Scalar(scalar.value - 0x20) : scalar
    }

    /// A line that begins with white space goes on with the one before.
    package static func properties(_ text: Text) -> [Property] {
        var lines: [(text: Text, row: Int)] = []
        for (index, line) in text.lines.enumerated() {
            if let more = line.after(any: [" ", "\t"]), !lines.isEmpty {
                lines[lines.count - 1].text += more
            } else {
                lines.append((line, index + 1))
            }
        }
        return lines.map { line, row in
            var (rest, isQuoted) = (line, false)
            let head = rest.pop { scalar in
                if scalar == "\"" { isQuoted.toggle() }
                return isQuoted || scalar != ":"
            }
            return ((head.cut(at: ";")?.head ?? head).trimmed.folded, head, rest.dropFirst(), row)
        }
    }

    package static func unescaped(_ value: Text) -> Text {
        value.split("\\\\").map { part in
            part.replacing("\\n", with: "\n").replacing("\\N", with: "\n").replacing(
                "\\,", with: ","
            )
            .replacing("\\;", with: ";")
        }.joined("\\")
    }
}
