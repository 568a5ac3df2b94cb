/// What each action has to do on the device where it is made.
extension History {
    func checkEffect(of step: Step, _ done: ArraySlice<Deed>, before: Sight, after: Sight)
        throws(Violation)
    {
        if step.action.turnsBack { return try checkUndo(step, done) }
        if step.action == .revert { return try checkRevert(step, before: before, after: after) }
        if step.action == .startAgain { return try checkStartAgain(step, done, after) }
        let reached = step.row?.wishes.compactMap(number) ?? []
        for deed in done where !reached.contains(deed.wish) {
            try checkBystander(deed, step, before)
        }
        let made = done.compactMap { $0.before == nil ? $0.after : nil }
        guard let row = step.row else {
            return try checkListEffect(step, made, before, after)
        }
        if step.action == .takeOff { return try checkTakeOff(of: row, done, after) }
        let now = after.flatMap { $0.wishes }.filter { reached.contains(number($0) ?? -1) }
        var wanted = row.line.amount
        switch step.action {
        case .remove: return try Law.nothingIsInvented.require(now.isEmpty, "a removed wish stays")
        case .copy:
            try expect(made.reduce(Measure()) { $0.combined($1.amount, +) }, wanted)
            try Law.nothingDisappears.require(
                !made.isEmpty
                    && made.allSatisfy {
                        $0.hasDetails(of: row.line) && $0.photo == row.line.photo
                            && $0.list != row.line.list
                    },
                "a copy differs")
        case .plus, .minus:
            // A row that was lowered to no amount keeps its unit.
            let count = wanted.count + (step.action == .plus ? 1 : -1)
            wanted =
                wanted.spoons > 0 || wanted.isPlain && total(now).spoons > 0
                ? Measure(spoons: count) : Measure(count)
        default: wanted = step.action.typed.map { Measure($0) } ?? wanted
        }
        try expect(total(now), wanted)
        if step.action.ticks || step.ticks { try checkTickedRows(of: row, step, before, after) }
        for wish in row.wishes {
            let line = now.first { number($0) == number(wish) }?.line
            try checkWish(wish.line, becoming: line, in: row.line, step)
        }
        if step.action == .take || step.action == .putBack,
            let line = after.first(where: { $0.wishes.contains(now[0]) && $0.line.state == .open })?
                .line, line.due == row.line.due
        {
            try Law.nothingIsInvented.require(
                line.taken == max(0, row.line.taken + (step.action == .take ? 1 : -1)),
                "taking one has not counted one")
        }
    }

    private func expect(_ amount: Measure, _ wanted: Measure) throws(Violation) {
        try Law.nothingDisappears.require(amount.covers(wanted), "an action has left too little")
        try Law.nothingIsInvented.require(wanted.covers(amount), "an action has left too much")
    }

    private func checkWish(_ was: Line, becoming now: Line?, in row: Line, _ step: Step)
        throws(Violation)
    {
        let ticks = step.ticks
        guard let now else {
            return try Law.nothingDisappears.require(
                ticks && row.repeats || was.isOnlyProgress && step.action.takesBackProgress,
                "an edit has removed a wish")
        }
        var (wanted, law) = (was, Law.nothingIsInvented)
        switch step.action {
        case _ where ticks:
            (wanted.state, wanted.taken, law) = (
                was.repeats ? .resting : .done, now.taken, .tickSettlesWhatWasSeen
            )
            if step.action.amends { wanted.amount = now.amount }
            if was.repeats { wanted.due = max(step.day, was.due ?? 0) + 1 }
            let isLateChore =
                was.repeats && step.kinds[was.list] == .tasks && was.due ?? step.day < step.day
            if isLateChore {
                wanted.state = .open
                wanted.due = step.day
            }
        case .untick:
            (wanted.state, wanted.due, law) = (.open, now.due, .tickSettlesWhatWasSeen)
            let wasComplete = row.taken >= row.amount.count && row.taken > 0 && row.state == .done
            // The row does not say how much was taken of each of several amounts.
            if wasComplete || row.amount.isMixed && now.taken == 0 { wanted.taken = 0 }
            if was.repeats, was.state == .done {
                wanted.state = now.state == .resting ? .resting : .open
            }
        case .plus, .minus, .typeFour, .typeTwenty, .resolve:
            wanted.amount = now.amount
            if was.amount.pieces == 0 || now.amount.pieces == 0 { wanted.taken = now.taken }
        case .take, .putBack: wanted.taken = now.taken
        case .rename: wanted.thing = was.thing.renamed
        case .note: wanted.note = step.person
        case .photo: wanted.photo = step.person
        case .repeatDaily: (wanted.repeats, wanted.due) = (true, step.day)
        case .move:
            (wanted.list, law) = (1 - was.list, .movedIsOnOneList)
            if restsByKind(was, on: step.day) { wanted.state = now.state }
        default: break
        }
        try law.require(now == wanted, "an action has not done just what it says")
    }

    /// A chore looks done only on the day of its tick, and anything else until it is due.
    private func restsByKind(_ line: Line, on day: Int) -> Bool {
        line.repeats && line.state != .done && line.due ?? day > day
    }

    /// A wish outside the row that was acted on.
    private func checkBystander(_ deed: Deed, _ step: Step, _ sight: Sight) throws(Violation) {
        let action = step.action
        guard var was = deed.before else {
            return try Law.nothingIsInvented.require(
                action.adds || action == .copy, "a wish comes from nowhere")
        }
        guard let now = deed.after else {
            let isOwn = sight.contains {
                $0.wishes.contains { number($0) == deed.wish && $0.author == step.person }
            }
            let kind = step.kinds[was.list]
            let givesWay =
                (action.bringsWishes || action.ticks || step.ticks) && kind.replacesTicked
                && was.thing == step.row?.line.thing ?? .eggs
            let isCleared = action == .clear && !kind.keepsTicked
            return try Law.nothingDisappears.require(
                was.state == .done
                    ? givesWay || isCleared : action.adds && isOwn && was.amount.isPlain,
                "another wish has disappeared")
        }
        if restsByKind(was, on: step.day),
            action == .changeKind || action == .nextDay && step.kinds[was.list] == .tasks
        {
            was.state = now.state
        }
        if action == .changeKind || action == .nextDay, now == was { return }
        if action == .merge, was.thing == .eggs, was.list == 0 {
            was.thing = .pepper
            return try Law.nothingIsInvented.require(
                now == was, "a merge has done more than rename")
        }
        if action == .editProduct, was.thing != .peppers, was.list == 0 {
            was.photo = step.person
            return try Law.nothingIsInvented.require(
                now == was, "a product has passed on more than its photo")
        }
        if action.bringsWishes, isSurplusPutBack(from: was, to: now, among: sight) { return }
        if action == .addPlain, step.kinds[0] == .packing, isUnticked(was, to: now) { return }
        (was.state, was.due) = (.open, step.day)
        try Law.nothingDisappears.require(
            was.repeats && now == was && (action.adds || action == .nextDay),
            "another wish has changed")
    }

    private func checkListEffect(_ step: Step, _ made: [Line], _ before: Sight, _ after: Sight)
        throws(Violation)
    {
        let action = step.action
        guard action.adds else {
            return try Law.nothingIsInvented.require(
                action != .clear
                    || !after.contains { $0.line.state == .done && !$0.kind.keepsTicked },
                "a cleared row stays")
        }
        if made.isEmpty, isAnsweredWithoutWish(step, before, after) { return }
        try Law.nothingDisappears.require(
            !made.isEmpty && made.allSatisfy { $0.state == .open && $0.thing == .eggs },
            "an add is not recorded")
        let sum = made.reduce(Measure()) { $0.combined($1.amount, +) }
        if action == .addPlain, !step.kinds[0].replacesTicked {
            let hasOwnRow = step.kinds[0].addsUp || after.count == before.count + 1
            try Law.inDoubtTwoRows.require(hasOwnRow, "a task has joined another")
            return try expect(sum, Measure())
        }
        if action == .addPlain {
            let isOne =
                before.contains {
                    $0.line.state == .done && $0.wishes.contains { $0.line.amount == sum }
                } || putAway(by: step).contains { $0.before?.amount == sum }
            return try Law.nextWeekIsAlike.require(
                sum.isPlain || isOne && sum.spoons == 0, "a sum or a spoonful is recalled")
        }
        let asked =
            action == .addSix ? Measure(6) : action == .paste ? Action.pasted : Action.template
        let mayBeThere = action == .useTemplate || before.contains { $0.line.state == .resting }
        guard mayBeThere, step.kinds[0].addsUp else { return try expect(sum, asked) }
        var (wanted, most) = (Measure(), asked)
        for row in after
        where row.line.state == .open && row.line.list == 0 && row.line.thing == .eggs {
            var left = row.line.amount
            left.pieces -= min(left.pieces, max(0, row.line.taken))
            wanted = wanted.combined(left, +)
            // A template asks again for what was taken.
            for wish in row.wishes where action == .useTemplate {
                most.pieces += max(0, wish.line.taken)
            }
        }
        try Law.nothingIsInvented.require(most.covers(sum), "an action has left too much")
        try Law.nothingDisappears.require(wanted.covers(asked), "what was added is not wanted")
    }

    private func checkUndo(_ step: Step, _ done: ArraySlice<Deed>) throws(Violation) {
        let (law, own) = (Law.undoIsOwn, deeds.filter { $0.bit == step.turned })
        let isAlone = !deeds.contains { other in
            other.person != step.person && step.saw & other.bit != 0
                && own.contains { made in
                    wishes[made.wish].family == wishes[other.wish].family
                        && (!made.follows(other)
                            || made.action.turnsBack
                                && deeds.contains {
                                    $0.person == step.person && $0.wish == other.wish
                                        && !$0.follows(other) && !other.follows($0)
                                })
                }
        }
        for deed in own where isAlone {
            var line = done.first { $0.wish == deed.wish }.map { $0.after } ?? deed.after
            // A day may have passed.
            if let was = deed.before, was.state == .resting, line?.state == .open {
                line?.state = was.state
            }
            try law.require(line == deed.before, "a step is not taken back")
        }
        for deed in done where !isAlone || !own.contains(where: { $0.wish == deed.wish }) {
            // A wish that was restored on one list may have been on the other too, until it followed.
            let reached = own.filter { $0.wish == deed.wish }
            guard let made = reached.first(where: { $0.before == nil }) ?? reached.first else {
                let concernsShare = own.contains { $0.effect != .edit && $0.effect != .conversion }
                try law.require(concernsShare, "an undo has reached another wish")
                continue
            }
            if made.effect == .withdrawal || made.effect == .returnOfShare { continue }
            // What was removed comes back with all that was done to it.
            guard let was = deed.before, let left = made.after else { continue }
            try law.require(
                deed.after != nil || left.state != .done || was.state == .done,
                "an undo has taken a wish that another has reopened")
            let (now, first) = (deed.after?.amount ?? Measure(), made.before?.amount ?? Measure())
            let raise = left.amount.combined(first) { max(0, $0 - $1) }
            try law.require(
                now.combined(raise, +).covers(was.amount),
                "an undo has taken more than its step added")
            try law.require(
                was.amount.combined(first, max).covers(now), "an undo has invented an amount")
            try law.require(
                was.thing == left.thing || deed.after?.thing == was.thing,
                "an undo has taken another's name")
            guard let after = deed.after else { continue }
            try law.require(
                was.note == left.note || after.note == was.note, "an undo has taken another's note")
            try law.require(
                was.photo == left.photo || after.photo == was.photo,
                "an undo has taken another's photo")
            try law.require(
                after.state != .done || was.state == .done || left.amount.covers(now),
                "an undo has ticked more than it saw")
        }
    }
}
