/// What a device has to show after a sync, given all that it knows people to have done.
extension History {
    package mutating func check(_ sight: Sight, knowing known: Knowledge) throws(Violation) {
        merges.append(known)
        guard absent == nil else { return try checkEditsOfAbsent(sight, known) }
        var shown = [SeenWish?](repeating: nil, count: wishes.count)
        for wish in sight.flatMap(\.wishes) {
            guard let number = number(wish) else {
                return try Law.nothingIsInvented.require(false, "a sync has made a wish")
            }
            try Law.nothingIsInvented.require(
                shown[number]?.line.list != wish.line.list, "a wish is there twice")
            try Law.movedIsOnOneList.require(shown[number] == nil, "a wish is on both lists")
            shown[number] = wish
        }
        for (number, wish) in shown.enumerated() {
            let own = deeds.filter { $0.wish == number && $0.bit & known != 0 }
            if own.contains(where: { $0.effect == .withdrawal }) {
                try ShareLife(deeds: own).check(wish)
            } else {
                let life = Life(deeds: own, merges: merges)
                exemptions.formUnion(try life.neededExemptions(for: wish?.line))
            }
        }
        try checkRows(sight)
        try checkTypings(sight, known)
    }

    /// What they have edited last is on some list, with their note and photo unless another has changed that too.
    private func checkEditsOfAbsent(_ sight: Sight, _ known: Knowledge) throws(Violation) {
        let own = deeds.filter { $0.person == absent && $0.bit & known != 0 && $0.effect == .edit }
        for deed in own where deed.before != deed.after {
            let all = deeds.filter { $0.wish == deed.wish && $0.bit & known != 0 }
            guard let left = deed.after, !all.contains(where: { $0.follows(deed) }),
                !all.contains(where: { $0.effect == .withdrawal })
            else { continue }
            let unseen = all.filter { $0.bit != deed.bit && !deed.follows($0) }
            func written(_ field: KeyPath<Line, Int?>) -> [Int?] {
                let changing = unseen.filter {
                    $0.before?[keyPath: field] != $0.after?[keyPath: field]
                }
                return ([left] + changing.compactMap(\.after)).map { $0[keyPath: field] }
            }
            let (notes, photos) = (written(\.note), written(\.photo))
            let isKept = sight.flatMap(\.wishes).contains {
                number($0) == deed.wish && (left.note != absent || notes.contains($0.line.note))
                    && (left.photo != absent || photos.contains($0.line.photo))
            }
            try Law.nothingDisappears.require(isKept, "an edit of somebody who was away is lost")
        }
    }

    /// Two amounts that were typed into the same row end at one of them, or between.
    private func checkTypings(_ sight: Sight, _ known: Knowledge) throws(Violation) {
        for (index, one) in typings.enumerated() where one.bit & known != 0 {
            for other in typings[..<index] where other.bit & known != 0 && other.row == one.row {
                let (reached, both) = (one.row.compactMap(number), one.bit | other.bit)
                let earlier = deeds.filter { $0.bit & both != 0 }.reduce(Knowledge.max) {
                    $0 & $1.saw
                }
                let isLast = !deeds.contains {
                    $0.bit & known & ~(earlier | both) != 0 && reached.contains($0.wish)
                        && $0.before?.amount != $0.after?.amount
                }
                guard isLast, earlier != .max else { continue }
                let sum = total(
                    sight.flatMap { $0.wishes }.filter { reached.contains(number($0) ?? -1) })
                try Law.nothingIsInvented.require(
                    min(one.count, other.count)...max(one.count, other.count) ~= sum.count,
                    "two typed amounts end beyond both")
            }
        }
    }
}

extension [History.Deed] {
    /// The edits of one wish that no removal has seen.
    var uncovered: [History.Deed] {
        filter { edit in
            edit.after != nil && (edit.effect == .edit || edit.effect == .returnOfShare)
                && !contains { $0.after == nil && $0.effect != .withdrawal && $0.follows(edit) }
        }
    }
}

/// All that was done to one wish.
private struct Life {
    typealias Deed = History.Deed
    let deeds: [Deed]
    let merges: [History.Knowledge]

    var exempt: [Exemption] = []

    /// Throws if even all exemptions do not explain what is shown.
    func neededExemptions(for line: Line?) throws(Violation) -> [Exemption] {
        func holds(_ exempt: [Exemption]) -> Bool {
            (try? Life(deeds: deeds, merges: merges, exempt: exempt).check(line)) != nil
        }
        if holds([]) { return [] }
        try Life(deeds: deeds, merges: merges, exempt: Exemption.allCases).check(line)
        return Exemption.allCases.reduce(Exemption.allCases) { needed, one in
            let fewer = needed.filter { $0 != one }
            return holds(fewer) ? fewer : needed
        }
    }

    private func check(_ line: Line?) throws(Violation) {
        guard let line else {
            return try Law.nothingDisappears.require(
                deeds.uncovered.allSatisfy { $0.before == $0.after }, "a wish has disappeared")
        }
        try Law.nothingIsInvented.require(!deeds.uncovered.isEmpty, "a removed wish is back")
        try Law.nothingIsInvented.require(
            deeds.contains { $0.after?.amount == line.amount },
            "a wish has an amount that nobody gave it")
        try checkFields(line)
    }

    private func checkFields(_ line: Line) throws(Violation) {
        try Law.nothingDisappears.require(
            stands(line) { $0.thing } && stands(line) { $0.note } && stands(line) { $0.repeats },
            "a name, note or repetition is lost")
        try Law.nothingDisappears.require(stands(line) { $0.photo }, "a photo is lost")
        try Law.movedIsOnOneList.require(stands(line) { $0.list }, "a move is lost")
        try checkAmount(line)
        if deeds.contains(where: { $0.after?.repeats == true }) {
            try Law.tickSettlesWhatWasSeen.require(
                stands(line) { $0.due }, "a repeating wish has another date")
        } else {
            try checkTick(line)
        }
    }

    private func checkAmount(_ line: Line) throws(Violation) {
        let last = latest { $0.amount }
        var amounts = last.compactMap { $0.after?.amount }
        // An undo may uncover an amount that had lost against the step.
        for undo in last where undo.action.turnsBack && exempt.contains(.undoUncoversAmount) {
            let all = changing { $0.amount }
            let undone = all.filter { step in
                all.contains { $0.turned == step.bit && $0.person == undo.person }
            }
            amounts += all.filter { other in
                other.person != undo.person
                    && undone.contains { !$0.follows(other) && !other.follows($0) }
            }
            .compactMap { $0.after?.amount }
        }
        try Law.nothingIsInvented.require(
            amounts.contains { $0.covers(line.amount) }, "a lowered amount is back")
        try Law.nothingDisappears.require(
            amounts.contains { line.amount.covers($0) }, "a raised amount is lost")
        guard last.count == 2, let undo = last.first(where: { $0.action == .undo }),
            let other = last.first(where: { !$0.action.turnsBack }),
            // A revert that brings a wish back chooses no amount.
            other.action != .revert || other.before != nil,
            // An amount that has lost a conflict need not come back.
            !exempt.contains(.lostConflict)
                || !merges.contains(where: {
                    $0 & (other.bit | undo.turned | undo.bit) == other.bit | undo.turned
                        && other.saw & undo.turned == 0
                }),
            changing({ $0.amount }).allSatisfy({
                $0.bit & (other.saw & undo.saw | other.bit | undo.bit | undo.turned) != 0
            })
        else { return }
        try Law.undoIsOwn.require(
            line.amount == other.after?.amount, "an undo has overruled another's amount")
    }

    private func checkTick(_ line: Line) throws(Violation) {
        let (law, amended) = (Law.tickSettlesWhatWasSeen, changing { $0.amount })
        let spent = deeds.filter { $0.retires && $0.before?.state == .open }
        let changes =
            changing { $0.state } + spent
            + deeds.filter { undo in spent.contains { $0.bit == undo.turned } }
        func saw(_ tick: Deed) -> Measure { (tick.after ?? tick.before)?.amount ?? Measure() }
        func isOutgrown(_ tick: Deed) -> Bool {
            guard exempt.contains(.undoUncoversAmount) else {
                return amended.contains { !tick.follows($0) && !saw(tick).covers(saw($0)) }
            }
            // An undo may uncover a greater amount than it writes, see `checkAmount`.
            let uncovering = latest { $0.amount }.filter { $0.action.turnsBack }.map { $0.bit }
            return amended.contains {
                (!tick.follows($0) || uncovering.contains($0.bit))
                    && !saw(tick).covers(
                        $0.action.turnsBack ? saw($0).combined(line.amount, max) : saw($0))
            }
        }
        let ticks = changes.filter { $0.after?.state != .open }
        let last = changes.filter { deed in !changes.contains { $0.follows(deed) } }
        let standing = last.filter { $0.after?.state != .open }
        if line.state == .done {
            let seen = standing + amended.filter { $0.after?.state == .done }
            return try law.require(
                seen.contains { saw($0).covers(line.amount) }, "more is ticked than a ticker saw")
        }
        let counts = Self.counts(of: deeds)
        let settled = ticks.filter(isOutgrown).map { saw($0).count }.max() ?? 0
        try Law.nothingDisappears.require(
            line.taken <= counts.reduce(settled) { $0 + max(0, $1) },
            "more counts as taken than was")
        let isCounted = amended.allSatisfy { saw($0).pieces > 0 }
        if ticks.isEmpty, isCounted {
            // Starting again begins a new count, without what others take or put back meanwhile.
            // A revert that brings a wish back gives it the count of an earlier time.
            let restarts = deeds.filter {
                $0.action == .startAgain && $0.before?.taken != 0
                    || $0.action == .revert && $0.before == nil
            }
            let later = deeds.filter { deed in restarts.allSatisfy(deed.follows) }
            let sum = Self.counts(of: later).reduce(0, +)
            let holds = restarts.isEmpty ? line.taken == sum : line.taken >= sum
            try Law.nothingIsInvented.require(holds, "what was taken is wanted again")
        }
        guard standing.count == last.count else { return }
        // A tick may have lost against a concurrent untick, though its author has ticked less since.
        func mayHaveLost(_ tick: Deed) -> Bool {
            exempt.contains(.tickLosesToUntick)
                && changes.contains { untick in
                    untick.before != nil && untick.after?.state == .open && !tick.follows(untick)
                        && !untick.follows(tick)
                        && standing.contains { $0.follows(untick) && isOutgrown($0) }
                }
        }
        try law.require(standing.allSatisfy { isOutgrown($0) || mayHaveLost($0) }, "a tick is lost")
        if isCounted, changes.count == ticks.count + 1, !counts.contains(where: { $0 < 0 }) {
            try law.require(
                standing.allSatisfy { line.taken >= saw($0).count },
                "what a tick has settled is wanted again")
        }
    }

    /// How many each has taken, or put back.
    private static func counts(of deeds: [Deed]) -> [Int] {
        deeds.compactMap { deed in
            deed.before == nil && deed.action.turnsBack
                ? nil : deed.after.map { $0.taken - (deed.before?.taken ?? 0) }
        }
    }

    /// Those that have set this part. Bringing a wish back sets none.
    private func changing<Part: Equatable>(_ part: (Line) -> Part) -> [Deed] {
        deeds.filter { deed in
            guard let after = deed.after else { return false }
            return deed.before.map { part($0) != part(after) } ?? !deed.action.turnsBack
        }
    }

    private func latest<Part: Equatable>(_ part: (Line) -> Part) -> [Deed] {
        let all = changing(part)
        return all.filter { deed in !all.contains { $0.follows(deed) } }
    }

    private func stands<Part: Equatable>(_ line: Line, _ part: (Line) -> Part) -> Bool {
        deeds.allSatisfy { part($0.after ?? line) == part(line) }
            || latest(part).contains { $0.after.map(part) == part(line) }
    }
}
