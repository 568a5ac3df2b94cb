internal import ItemRules
internal import ListCRDT
internal import ListFiles
internal import PlainText
internal import TimeZones

/// What a row says in the parts of a task that Larder has fields for.
struct RowValues {
    /// “12 eggs (✓ 2)” says that two are taken.
    static let takenMark: Text = " (✓ "

    let summary, note, category: Text
    let isDone: Bool
    let due: Moment?
    let details: ItemDraft
    let updatedSeconds, tickedSeconds: Int

    var hasRepeated: Bool { details.series != nil }

    /// - Parameter fields: those of the wish that names the task.
    init(_ row: ItemRow, isDone: Bool, fields: Fields, in zone: SystemTimeZone?) {
        var line = row.words
        if !isDone, let counted = row.counted, counted.acquired > 0 {
            line += Self.takenMark + Amount(counted.taken, counted.unit).words + ")"
        }
        self.isDone = isDone
        details = row.details
        summary = line.printable.squeezed.nonEmpty ?? "?"
        note = Text(details.note ?? "").printable
        category = Text(details.category ?? "").printable
        due = details.due.map { Moment($0, row.details.time).normalized(in: zone) }
        updatedSeconds = Int((row.wishes.map(\.updatedMilliseconds).max() ?? 0) / 1_000)
        let tick = fields.register(fields[.checked]?.truth == true ? .checked : .due)
        tickedSeconds = Int((tick?.stamp.milliseconds ?? 0) / 1_000)
    }

    /// By these, `SentTask` notices which parts somebody has changed in Larder.
    var digests: [TodoPart: Text] {
        let status = isDone ? "\(tickedSeconds)" : details.series?.last?.day.text
        let start = details.series?.start ?? details.due
        let values: [TodoPart: Text] = [
            .summary: summary, .note: note, .category: category, .date: due?.compact ?? "",
            .time: Text(details.time?.text ?? ""), .status: Text(status ?? ""),
            .rule: Text(details.repetition.map { $0.rule + (start?.text ?? "") } ?? ""),
        ]
        return values.mapValues(\.shortDigest)
    }

    func statusProperties(completedAt seconds: Int) -> [ICalendar.Property] {
        guard isDone else { return [Component.property("STATUS", "NEEDS-ACTION")] }
        return [
            Component.property("STATUS", "COMPLETED"),
            Component.property("COMPLETED", Moment.stamp(seconds: seconds)),
        ]
    }

    /// The task of a row for which no client has sent one. It must stay as release 0.5.0 writes it, or
    /// its ETag would change, and a client's waiting edit would be a conflict.
    func todo(uid: Text, extras stored: String?, in zone: SystemTimeZone?) -> Todo {
        let extras = Todo.extras(stored: stored, of: self, in: zone)
        let texts: [(head: Text, text: Text)] = [
            ("UID", uid), ("SUMMARY", summary), ("DESCRIPTION", note), ("CATEGORIES", category),
        ]
        var task = Component(name: "vtodo", children: extras.children)
        task.properties = texts.filter { !$0.text.isEmpty }.map {
            Component.property($0.head, Component.escape($0.text))
        }
        if let due { task.properties.append(due.property("DUE", in: zone)) }
        task.properties += statusProperties(completedAt: updatedSeconds)
        task.stamp(seconds: updatedSeconds)
        task.set(SeenTodo.property, to: "")
        task.properties += extras.properties
        let heading = [
            Component.property("VERSION", "2.0"), Component.property("PRODID", "-//Larder//EN"),
        ]
        return Todo(Component(name: "vcalendar", properties: heading, children: [task]), in: zone)
    }
}

/// What a task gives the fields of its item. The whole of a text that is too long stays in `SentTask`.
extension Todo {
    /// The summary as a person would type it. An item needs a name.
    var line: Text {
        var title = summary.nonEmpty ?? note.lines.first?.squeezed.nonEmpty ?? "?"
        if let (head, tail) = title.cut(atLast: RowValues.takenMark),
            let rest = tail.cut(at: ")")?.tail
        {
            title = head + rest
        }
        return title.shortened(to: ListLimits.nameCharacters)
    }

    /// As in an import, a rule that Larder cannot follow is told in the note.
    func itemNote(_ text: Text) -> String? {
        var whole = text
        if let rule, repetition == nil, !text.contains(rule) {
            whole = (text + "\n" + ICalendar.remark(onRule: rule)).trimmed
        }
        return whole.shortened(to: ListLimits.noteCharacters).nonEmpty?.string
    }

    /// The first tag, unless the item's category is still among them.
    func itemCategory(inPlaceOf old: Text) -> String? {
        let tag = tags.contains(old) ? old : tags.first
        return tag?.shortened(to: ListLimits.categoryCharacters).string
    }
}

extension Text {
    fileprivate func shortened(to characters: Int) -> Text {
        guard count > characters, case let scalars = string.unicodeScalars,
            scalars.count > characters
        else { return self }
        return Text(String(scalars.prefix(characters - 1)) + "…")
    }
}
