/// What a tick, a skip, a postponement or the taking back of one writes to `Field.scheduleMark`. By it, a merge
/// tells them from changes of the schedule. All times are those of stamps.
package struct ScheduleMark: Hashable, Sendable {
    /// The times that come before `takenBack`.
    private static let fixedCount = 5
    private static let takenBackMax = 8
    /// Stands for the stamp of the mark itself.
    private static let ownTime = UInt64.max

    /// Of the last change of the schedule that is known here.
    package private(set) var scheduleTime: UInt64 = 0
    /// If the schedule is that of an older release, the stamp of its last edit that has shown it. The tick of such a
    /// release hides when it has set the date, so that `scheduleTime` may be too early.
    private(set) var shown = Stamp.zero
    /// Of the last completion, or 0.
    package private(set) var completionTime: UInt64 = 0
    /// Of the one before, which is the last again after an untick.
    private(set) var previousTime: UInt64 = 0
    /// Of the last steps that were taken back.
    private(set) var takenBack: [UInt64] = []
    /// Whether occurrences have only been completed, put off or reopened since that change.
    private(set) var isProgress = false
    /// Of the last step, and of the concurrent ticks that were merged with it.
    private(set) var stepTimes: [UInt64] = []

    package init() {}

    init(_ fields: Fields) {
        let words = (fields[.scheduleMark]?.text ?? "").fields()
        let times = words.compactMap { ReplicaID(hex: $0)?.rawValue }
        let markTime = fields.time(of: .scheduleMark)
        let isMarked = times.count >= Self.fixedCount
        if isMarked {
            completionTime = times[1] == Self.ownTime ? markTime : times[1]
            previousTime = times[2]
            shown = Stamp(time: times[3], replica: ReplicaID(rawValue: times[4]))
        }
        takenBack = Array(times.dropFirst(Self.fixedCount).prefix(Self.takenBackMax))
        let dueTime = fields.time(of: .due)
        stepTimes = [dueTime] + fields.concurrentTicks(behind: .due).map { $0.time(of: .due) }
        scheduleTime = dueTime
        if isMarked, markTime == dueTime {
            isProgress = true
            scheduleTime = times[0]
        } else if case let dates = ItemDates(fields), let series = dates.series,
            let repetition = dates.repetition, fields.time(of: .progress) != dueTime
        {
            readOlderRelease(fields, series, repetition, marked: times.first)
        } else if fields.hasDateOfEarlierRepetition {
            scheduleTime = fields.time(of: .progress)
        }
        if !isProgress {
            shown = fields.time(of: .progress) < dueTime ? fields.stamp(of: .due) : .zero
            completionTime = 0
            previousTime = 0
        }
        scheduleTime = max(scheduleTime, fields.repetitionTime)
        if fields.repetitionTime > shown.time { shown = .zero }
    }

    /// The tick of a release up to 0.5.0 has written the date and the summary, and its untick only the date.
    /// Setting the date of the last tick again is such an untick too.
    private mutating func readOlderRelease(
        _ fields: Fields, _ series: Series, _ repetition: Repetition, marked: UInt64?
    ) {
        let stored = fields[.progress]?.text.flatMap { Series($0, of: repetition) }
        let dueTime = fields.time(of: .due)
        let summaryTime = fields.time(of: fields.fieldOfSeries)
        let isTick = summaryTime == dueTime
        guard isTick || summaryTime < dueTime else { return }
        isProgress = true
        if isTick {
            complete(at: dueTime)
        } else if series.last == nil {
            // No mark tells of its earlier unticks, which have taken back the merged ticks too.
            let merged = fields.concurrentTicks(behind: .concurrentTicks)
            takenBack = [summaryTime] + merged.map { $0.time(of: .due) } + takenBack
            if completionTime == summaryTime { completionTime = previousTime }
        }
        let progressTime = fields.time(of: .progress)
        let keepsStart =
            series.start == stored?.start || repetition.followsCompletion
        if keepsStart {
            scheduleTime =
                fields.time(of: .scheduleMark) == progressTime ? marked ?? 0 : progressTime
        } else {
            scheduleTime = max(progressTime, fields.time(of: .repetition)) &+ 1
            shown = fields.stamp(of: fields.fieldOfSeries)
        }
    }

    private mutating func complete(at time: UInt64) {
        previousTime = completionTime
        completionTime = time
    }

    package var completing: FieldChange {
        .set(.scheduleMark, .string(text(completingAt: Self.ownTime)))
    }
    package var postponing: FieldChange { .set(.scheduleMark, .string(text)) }

    /// For an edit that takes back the item's last step.
    package var takingBack: FieldChange {
        var mark = self
        mark.takenBack = stepTimes + takenBack
        mark.completionTime = previousTime
        return .set(.scheduleMark, .string(mark.text))
    }

    func text(completingAt time: UInt64) -> String {
        var mark = self
        mark.complete(at: time)
        return mark.text
    }

    /// Gives the mark of a merge the latest of the steps that its versions have taken back.
    static func remember(_ takenBack: [UInt64], in fields: inout Fields) {
        guard !takenBack.isEmpty else { return }
        // The tick of an older release may have no mark.
        let stored = fields[.scheduleMark]?.text ?? ScheduleMark().text
        var words = Array(stored.fields().prefix(fixedCount))
        guard words.count == fixedCount else { return }
        var later = UInt64.max
        while words.count < fixedCount + takenBackMax,
            let time = takenBack.filter({ $0 < later }).max()
        {
            words.append(ReplicaID(rawValue: time).hex)
            later = time
        }
        let value = Value.string(words.joined(by: " "))
        fields.overwrite(
            .scheduleMark, with: Register(stamp: fields.stamp(of: .scheduleMark), value: value))
    }

    var text: String {
        let times =
            [scheduleTime, completionTime, previousTime, shown.time, shown.replica.rawValue]
            + takenBack.prefix(Self.takenBackMax)
        return times.map { ReplicaID(rawValue: $0).hex }.joined(by: " ")
    }
}

extension Fields {
    @inline(never) func stamp(of field: Field) -> Stamp {
        register(field)?.stamp ?? .zero
    }
    func time(of field: Field) -> UInt64 { stamp(of: field).time }

    /// Whether an older release has ticked or unticked before it learnt of the new repetition, and has kept its date since.
    fileprivate var hasDateOfEarlierRepetition: Bool {
        let dates = Array((self[.series]?.text ?? "").fields().dropFirst(2))
        return time(of: .progress) < time(of: .due) && repetitionTime < time(of: .due)
            && dates.place(of: self[.due]?.text ?? "") != nil
    }

    /// When it was last changed.
    var repetitionTime: UInt64 { max(time(of: .repetition), time(of: .weekdays), time(of: .rule)) }
}
