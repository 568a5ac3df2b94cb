internal import ItemRules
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

    /// - Parameter isWhole: false afterwards if the rule says more than the result does.
    package static func repetition(_ rule: Text, due: CivilDate?, isWhole: inout Bool)
        -> Repetition?
    {
        var (once, count): (Repetition?, Int64?) = (nil, 1)
        var days: [Text] = []
        for part in rule.folded.split(";") {
            let (key, value) = part.cut(at: "=") ?? (part, "")
            switch key {
            case "freq": once = Repetition(typed: value.string)
            case "interval": count = value.integer
            case "wkst", "": break
            case "byday": days = value.split(",")
            case "bymonthday": isWhole = isWhole && value == Text(number: Int64(due?.day ?? 0))
            case "bymonth": isWhole = isWhole && value == Text(number: Int64(due?.month ?? 0))
            default: isWhole = false
            }
        }
        let found = once.flatMap { Repetition(every: Int(clamping: count ?? 0), $0.unit) }
        let namesOtherDays = days.contains {
            $0 != due.map { Text(Repetition.dayCodes[$0.weekday]).folded }
        }
        if namesOtherDays, found?.count == 1, found?.unit == .week || found?.unit == .day,
            let named = Repetition(dayCodes: days.map(Self.capitals))
        {
            return named
        }
        if found == nil || namesOtherDays {
            isWhole = false
        }
        return found
    }

    private static func capitals(_ code: Text) -> String {
        Repetition.dayCodes.first { Text($0).folded == code } ?? ""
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
