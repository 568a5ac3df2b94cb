internal import ListCRDT
internal import ListFiles
package import PlainText
package import TimeZones

/// Why a request for a task has changed nothing.
package enum TodoError: Error, Equatable {
    case invalid(String)
    case notATask, tooLarge, uidConflict, preconditionFailed, notFound
}

/// A calendar resource with a VTODO, as a client has sent it or as it is served.
package struct Todo {
    package static let bytesMax = 256 << 10
    /// Each name has a digest in `SeenTodo`.
    package static let propertyNamesMax = 200

    /// The VCALENDAR.
    let calendar: Component
    /// The place of the main task in it. Other VTODOs describe single occurrences.
    let taskIndex: Int
    let zone: SystemTimeZone?
    package let uid: Text
    let summary, note: Text
    let tags: [Text]
    package let isDone: Bool
    /// That of the main task.
    let writtenDue: Moment?
    /// That of the first occurrence which is not finished.
    private(set) var due: Moment?
    /// The value of RRULE.
    let rule: Text?
    /// From `due` on. Nil also if Larder cannot follow the rule.
    private(set) var repetition: Repetition?
    let seen: SeenTodo?
    /// As it was parsed, if it can be served like that.
    private var source: Text?

    var task: Component { calendar.children[taskIndex] }
    var text: Text { source ?? calendar.written }

    package init(parsing body: Text, in zone: SystemTimeZone?) throws(TodoError) {
        let text = body.after("\u{FEFF}") ?? body
        guard let file = Component.parse(text), file.children.map(\.name) == ["vcalendar"] else {
            throw .invalid("The body is not one iCalendar object.")
        }
        let calendar = file.children[0]
        let tasks = calendar.children.filter { $0.name != "vtimezone" }
        guard !tasks.isEmpty, tasks.allSatisfy({ $0.name == "vtodo" }) else { throw .notATask }
        guard calendar.lines(cleaned: false).allSatisfy({ Text($0.string) == $0 }) else {
            throw .invalid("The body is not in UTF-8.")
        }
        self.init(calendar, in: zone)
        guard ResourceName.isValid(uid) else {
            throw .invalid("A task needs a UID of at most \(ResourceName.bytesMax) bytes.")
        }
        guard tasks.allSatisfy({ $0.text("uid") == uid }),
            tasks.count(where: { $0["recurrence-id"] == nil }) <= 1
        else { throw .invalid("A resource has one task, and exceptions for its occurrences.") }
        guard task["due"] == nil || writtenDue != nil else { throw .invalid("DUE is not a date.") }
        let names = Set(task.properties.map(\.name) + task.children.map(\.name))
        guard names.count <= Self.propertyNamesMax else { throw .tooLarge }
        if text.lines.allSatisfy({ $0 == $0.cleaned }) { source = text }
    }

    /// - Parameter calendar: has at least one VTODO.
    init(_ calendar: Component, in zone: SystemTimeZone?) {
        let places = calendar.children.indices.filter { calendar.children[$0].name == "vtodo" }
        taskIndex = places.first { calendar.children[$0]["recurrence-id"] == nil } ?? places[0]
        let task = calendar.children[taskIndex]
        self.calendar = calendar
        self.zone = zone
        uid = task.text("uid")
        summary = task.text("summary").squeezed
        note = task.text("description")
        tags = task.properties.filter { $0.name == "categories" }.flatMap {
            Component.values(ofList: $0.value)
        }
        isDone = task.isDone
        rule = task.text("rrule").nonEmpty
        seen = SeenTodo(encoded: task.text(SeenTodo.property.folded))
        writtenDue = task.dueProperty.flatMap { Moment($0, in: zone) }
        due = writtenDue
        repetition = ICalendar.repetition(
            of: task.properties, due: due, by: Moment.conversion(to: zone))
        passFinishedOccurrences()
    }

    /// The VTODOs for single occurrences.
    var overrides: [Component] {
        calendar.children.enumerated().filter {
            $0.offset != taskIndex && $0.element.name == "vtodo"
        }
        .map(\.element)
    }

    /// When the occurrence of an override is due by the rule. RECURRENCE-ID names its start.
    func scheduledDate(of override: Component) -> CivilDate? {
        guard let named = override["recurrence-id"].flatMap({ Moment($0, in: zone) }),
            let writtenDue
        else { return nil }
        let start = task["dtstart"].flatMap { Moment($0, in: zone) } ?? writtenDue
        return named.date.adding(days: writtenDue.date.daysSince1970 - start.date.daysSince1970)
    }

    private mutating func passFinishedOccurrences() {
        guard let first = writtenDue, let whole = repetition else { return }
        let dated = overrides.compactMap { override in
            scheduledDate(of: override).map { ($0, override) }
        }
        let overridden = Dictionary(dated) { _, last in last }
        var rule = whole.recurrence
        var date = first.date
        while overridden[date]?.isDone == true || rule.excluded.contains(date),
            let next = whole.date(after: date, start: first.date)
        {
            date = next
            rule.count = rule.count.map { max(1, $0 - 1) }
        }
        let moved = overridden[date]?["due"].flatMap { Moment($0, in: zone) }
        due = moved ?? Moment(date, first.time)
        repetition = Repetition(rule) ?? whole
    }

    /// The time of a property such as COMPLETED, in seconds since 1970.
    func seconds(of name: Text) -> Int? {
        guard let property = task[name], let moment = Moment(property, in: .utc) else { return nil }
        let digits = property.value.trimmed.cut(at: "T")?.tail.dropFirst(4) ?? ""
        return Int(moment.seconds + ((digits.before("Z") ?? digits).integer ?? 0))
    }
}

extension Component {
    var isDone: Bool { ICalendar.isDone { text($0).nonEmpty } }

    /// A task that repeats may have only a start.
    var dueProperty: ICalendar.Property? {
        self["due"] ?? (self["rrule"] == nil ? nil : self["dtstart"])
    }
}
