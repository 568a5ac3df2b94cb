/// Reads concurrent versions of a repeating item together. The latest date would do if all devices were
/// online. But a tick or a postponement that arrives late must neither reopen a later occurrence, nor
/// undo a change of the schedule. README.md has the rules.
extension Fields {
    /// What one version says.
    private final class Claim {
        let fields: Fields
        let repetition: Repetition?
        let series: Series
        let isAtStart: Bool
        /// That of its date.
        let stamp: Stamp
        let mark: ScheduleMark
        /// The day up to which its occurrences are over. An interval from completion has no such days, and
        /// has come as far as the time of its last tick.
        let reach: Int64

        /// Nil if the version has no date.
        @inline(never) init?(_ version: Fields) {
            let dates = ItemDates(version)
            guard let due = dates.due, let register = version.register(.due) else { return nil }
            fields = version
            repetition = dates.repetition
            series = dates.series ?? Series(start: due)
            isAtStart = dates.series == nil
            stamp = register.stamp
            mark = ScheduleMark(version)
            let day = series.last?.through.daysSince1970 ?? series.open.scheduled.daysSince1970 - 1
            let isInterval = repetition?.followsCompletion == true
            reach =
                dates.isOver ? .max : isInterval ? Int64(clamping: mark.completionTime) : Int64(day)
        }

        /// An interval from completion has a new start after each tick.
        @inline(never) func hasSchedule(of other: Claim) -> Bool {
            let isSameInterval =
                repetition?.followsCompletion == true
                && mark.scheduleTime == other.mark.scheduleTime
            return repetition == other.repetition
                && (series.start == other.series.start || isSameInterval)
        }

        /// Whether the device of an older release that has shown the other's schedule has shown this one since.
        func replacesSchedule(of other: Claim) -> Bool {
            let earlier = other.mark.shown
            let stamps = repetition?.followsCompletion == true ? [mark.shown] : [mark.shown, stamp]
            return stamps.contains { $0.replica == earlier.replica && $0 > earlier }
                && !hasSchedule(of: other)
        }

        /// Whether the other only carries along a tick of an older release that this one has followed.
        func continues(_ other: Claim) -> Bool {
            let isOfOlderRelease = other.fields.time(of: .progress) < other.stamp.time
            return isOfOlderRelease && stamp > other.stamp
                && fields.repetitionTime == other.fields.repetitionTime
                && [mark.completionTime, mark.previousTime].contains(other.stamp.time)
        }

        /// Ticks up to this time are overruled by its schedule. A date from an older release may be a late untick that its
        /// own merge has kept, so it overrules only the ticks that it has seen.
        var changeTime: UInt64 {
            guard !mark.isProgress, mark.shown != .zero, let repetition else {
                return mark.scheduleTime
            }
            let summary = Series.Summary(fields[.series]?.text ?? "", of: repetition)
            let tickTime = summary == nil ? 0 : fields.time(of: .series)
            return max(tickTime, fields.time(of: .progress), fields.repetitionTime)
        }

        @inline(never) static func isBehind(_ one: Claim, _ other: Claim) -> Bool {
            (one.reach, one.stamp) < (other.reach, other.stamp)
        }
    }

    mutating func reconcileOccurrences(of versions: [Fields]) {
        guard self[.progress] ?? self[.series] != nil, self[.due] != .null,
            versions.count <= Self.versionsMax,
            let repetition = ItemDates(self).repetition
        else { return }
        let passedOver = versions.flatMap { version in
            let hasNewRepetition = version.repetitionTime > version.time(of: .due)
            return hasNewRepetition ? [] : version.concurrentTicks(behind: .due)
        }
        let written = versions.compactMap { Claim($0) }
        let all = written + passedOver.compactMap { Claim($0) }
        let takenBack = all.flatMap { $0.mark.takenBack }
        let claims = all.filter { claim in
            // An edit of another field carries along a date that its writer may have replaced since.
            let isReplaced = all.contains {
                $0.stamp.replica == claim.stamp.replica && $0.stamp > claim.stamp
            }
            return !isReplaced && !takenBack.contains(claim.stamp.time)
        }
        if all.contains(where: { $0.mark.isProgress }),
            let base = Self.latestSchedule(among: written)
        {
            follow(claims, in: base, by: repetition)
            // Another version may still carry a step along that has been taken back.
            ScheduleMark.remember(takenBack, in: &self)
        } else if let newest = written.max(by: { $0.stamp < $1.stamp }) {
            dropStaleSeries(beside: newest)
        }
    }

    /// A series from an earlier schedule may fit the date or the repetition of the merge by chance.
    private mutating func dropStaleSeries(beside claim: Claim) {
        guard claim.isAtStart, ItemDates(self).series != nil else { return }
        replace(.series, by: .null)
        replace(.progress, by: .null)
    }

    private mutating func follow(_ claims: [Claim], in base: Claim, by repetition: Repetition) {
        let own = Self.claims(among: claims, in: base)
        let furthest = own.max(by: Claim.isBehind) ?? base
        for field in Self.fieldsOfOccurrence {
            overwrite(field, with: furthest.fields.register(field))
        }
        dropStaleSeries(beside: furthest)
        // A tick counts also if its author did not know of the new schedule yet, unless a date was set later.
        let changeTime = min(base.stamp.time, max(base.mark.scheduleTime, base.mark.shown.time))
        let unaware = claims.filter {
            !$0.hasSchedule(of: base) && $0.mark.completionTime > changeTime
                && !base.mark.stepTimes.contains($0.stamp.time)
        }
        if let claim = unaware.max(by: Claim.isBehind) {
            complete(furthest, as: claim, by: repetition)
        }
        keepTicks(of: own, behind: furthest, by: repetition)
    }

    private static func latestSchedule(among claims: [Claim]) -> Claim? {
        let current = claims.filter { claim in
            !claims.contains { $0.replacesSchedule(of: claim) || $0.continues(claim) }
        }
        var base = current.max {
            ($0.mark.scheduleTime, $0.stamp) < ($1.mark.scheduleTime, $1.stamp)
        }
        // One has changed the repetition, and another the date.
        for claim in claims where claim.stamp > base?.stamp ?? .zero {
            if !claim.mark.isProgress, claim.mark.scheduleTime >= claim.stamp.time { base = claim }
        }
        return base
    }

    private static func claims(among claims: [Claim], in base: Claim) -> [Claim] {
        claims.filter { claim in
            // A change may leave the start as it was, and only set the open occurrence.
            let changeTime = base.changeTime
            let hasEarlierTick =
                claim.mark.completionTime != 0 && claim.mark.completionTime <= changeTime
            let missedChange =
                claim.mark.scheduleTime < changeTime
                && !claim.mark.takenBack.contains(base.stamp.time)
            let isOverruled = claim.stamp.time <= changeTime || hasEarlierTick && missedChange
            return claim.hasSchedule(of: base)
                && (claim.stamp == base.stamp || claim.mark.isProgress && !isOverruled)
        }
    }

    /// Keeps those that would count if the last tick of `furthest` were taken back.
    private mutating func keepTicks(
        of claims: [Claim], behind furthest: Claim, by repetition: Repetition
    ) {
        var rest = claims.filter { claim in
            guard let last = furthest.series.last else { return false }
            return repetition.followsCompletion
                ? claim.mark.completionTime > furthest.mark.previousTime
                : claim.series.open.scheduled > last.occurrence.scheduled
        }
        var ticks: [(stamp: Stamp, texts: [String])] = []
        var kept = furthest
        while ticks.count < Self.concurrentTicksMax {
            rest.removeAll { $0.mark.completionTime == kept.mark.completionTime }
            guard let next = rest.max(by: Claim.isBehind) else { break }
            ticks.append((next.stamp, next.series.texts(of: repetition) + [next.mark.text]))
            kept = next
        }
        keepConcurrentTicks(ticks)
    }

    private mutating func complete(_ open: Claim, as claim: Claim, by repetition: Repetition) {
        guard let completion = claim.series.last else { return }
        // An early tick stands for one occurrence, however far ahead its own was scheduled.
        let seen = max(completion.day, min(completion.occurrence.due, open.series.open.scheduled))
        let through = min(completion.through, seen)
        let own = Series.Completion(
            occurrence: open.series.open,
            through: repetition.followsCompletion ? completion.through : through,
            day: completion.day, isSkipped: completion.isSkipped)
        var series: Series?
        if repetition.followsCompletion, open.series.last == nil {
            series = open.series.completing(
                on: completion.day, by: repetition, leavesToday: false,
                isSkipped: completion.isSkipped)
            series?.last = own
        } else if !repetition.followsCompletion, through >= open.series.open.scheduled {
            series = open.series.following(own, by: repetition)
        }
        guard let series else { return }
        let mark = open.mark.text(completingAt: claim.mark.completionTime)
        setOccurrence(series.texts(of: repetition) + [mark], stamp: claim.stamp)
    }
}

extension Series {
    /// The values of `Field.due`, `Field.series`, which stays empty, and `Field.progress`.
    fileprivate func texts(of repetition: Repetition) -> [String] {
        [open.due.text, "", storedText(of: repetition)]
    }
}
