/// What people have done to one chore, by which laws 11 to 13 are judged. Days are counted from any date.
package struct Occurrences {
    package struct Schedule {
        let name: String
        let start: Int
        /// The first occurrence after a day, or `Int.max`. Nil if it is counted from when it was done.
        let next: ((_ day: Int) -> Int)?

        package init(_ name: String, start: Int, next: ((_ day: Int) -> Int)?) {
            self.name = name
            self.start = start
            self.next = next
        }
    }

    package enum Deed {
        case schedule(Schedule)
        /// A tick or a skip has to complete all days up to the first bound, and may do so up to the second.
        case completion(through: ClosedRange<Int>)
        /// An untick, or the undo of a tick.
        case reopening
        /// It wins against a concurrent untick of the occurrence before.
        case postponement
    }

    private struct Event {
        let deed: Deed
        /// The occurrence that its author saw open afterwards.
        let open: Int
        let known: Set<Int>
    }

    /// In the order of time.
    private var events: [Event] = []

    package init() {}

    /// Returns its number.
    package mutating func record(_ deed: Deed, leaving open: Int, known: Set<Int>) -> Int {
        events.append(Event(deed: deed, open: open, known: known))
        return events.count - 1
    }

    private func schedule(among known: Set<Int>) -> (number: Int, schedule: Schedule)? {
        let all = known.sorted().compactMap { number -> (number: Int, schedule: Schedule)? in
            if case .schedule(let schedule) = events[number].deed {
                (number, schedule)
            } else {
                nil
            }
        }
        guard let last = all.last,
            all.dropLast().allSatisfy({ events[last.number].known.contains($0.number) })
        else { return nil }
        return last
    }

    /// Returns false if it cannot judge, because two people have changed the schedule at once.
    ///
    /// - Parameter dates: the scheduled dates that a device shows, from the open occurrence on.
    /// - Parameter known: the events that have reached the device.
    package func check(_ dates: [Int], named name: String, known: Set<Int>) throws(Violation)
        -> Bool
    {
        guard let (first, schedule) = schedule(among: known) else { return false }
        try Law.scheduleStays.require(
            name == schedule.name, "it repeats \(name), not \(schedule.name)")
        let later = known.sorted().filter { number in
            guard case .completion = events[number].deed else { return number > first }
            return !events[first].known.contains(number)
        }
        guard let next = schedule.next else {
            try checkInterval(dates[0], after: later, since: first)
            return true
        }
        for (date, following) in zip(dates, dates.dropFirst()) where date != .max {
            try Law.scheduleStays.require(
                following == next(date), "day \(following) follows day \(date)")
        }

        var least = events[first].open
        var most = least
        for number in later {
            guard case .completion(let through) = events[number].deed else {
                if events[number].known.contains(first) { most = max(most, events[number].open) }
                continue
            }
            // A tick that did not know of the schedule may count, but need not.
            let isInSchedule = events[number].known.contains(first)
            let mustCount = isInSchedule && !mayBeTakenBack(number, through, among: later)
            if mustCount, through.lowerBound >= least { least = next(through.lowerBound) }
            let isTakenBack = isInSchedule && later.contains { takesBack($0, only: number) }
            if !isTakenBack, through.upperBound >= most { most = next(through.upperBound) }
        }
        try Law.ticksCountOnce.require(
            dates[0] <= most, "day \(dates[0]) is open, but nobody has done day \(most)")
        try Law.noTickReopens.require(
            dates[0] >= least, "day \(dates[0]) is open again, in place of day \(least)")
        return true
    }

    /// The completions that the author of an untick knew, and that reach the occurrence which it has opened.
    private func completions(reopenedBy number: Int) -> [(number: Int, through: ClosedRange<Int>)] {
        guard case .reopening = events[number].deed else { return [] }
        return events[number].known.compactMap { other in
            guard case .completion(let through) = events[other].deed,
                through.upperBound >= events[number].open
            else { return nil }
            return (other, through)
        }
    }

    /// An untick reopens only what its author has seen ticked.
    private func mayBeTakenBack(_ tick: Int, _ through: ClosedRange<Int>, among numbers: [Int])
        -> Bool
    {
        numbers.contains { number in
            guard case .reopening = events[number].deed else { return false }
            return events[number].open <= through.upperBound && events[number].known.contains(tick)
        }
    }

    private func takesBack(_ number: Int, only completion: Int) -> Bool {
        completions(reopenedBy: number).map(\.number) == [completion]
    }

    /// Whether an untick may have taken back only another tick, which was concurrent to this tick or postponement.
    private func mayLeave(_ step: Int, by untick: Int) -> Bool {
        guard case .reopening = events[untick].deed else { return false }
        switch events[step].deed {
        case .schedule, .reopening: return false
        case .completion, .postponement: break
        }
        return events[untick].known.contains { other in
            guard case .completion = events[other].deed else { return false }
            return other > step && !events[other].known.contains(step)
        }
    }

    /// The date is that of a tick that no other has followed.
    private func checkInterval(_ date: Int, after later: [Int], since first: Int) throws(Violation)
    {
        let own = [first] + later.filter { events[$0].known.contains(first) }
        let isMixed = own.count <= later.count
        let possible = own.filter { number in
            own.allSatisfy { !events[$0].known.contains(number) || mayLeave(number, by: $0) }
        }
        try Law.ticksCountOnce.require(
            isMixed || possible.contains { events[$0].open == date },
            "day \(date) follows from no latest tick")
    }
}
