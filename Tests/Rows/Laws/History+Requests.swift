/// The request of a client that has no replica. It acts on a row as it last fetched it, and the server
/// carries that out after all that the client has missed.
extension History {
    func checkRequest(
        _ step: Step, on row: SeenRow, _ done: ArraySlice<Deed>, before: Sight, after: Sight
    ) throws(Violation) {
        func seen(in sight: Sight) -> [SeenWish] {
            sight.flatMap { $0.wishes }.filter { wish in row.wishes.contains { $0.key == wish.key }
            }
        }
        let (old, new) = (seen(in: before), seen(in: after))
        let mayTick = step.action == .tick || step.action == .typeFour
        for deed in done {
            guard let was = deed.before else {
                return try Law.nothingIsInvented.require(false, "a request has made a wish")
            }
            let isReplacedByTick =
                mayTick && was.state == .done && deed.after == nil
                && step.kinds[was.list].replacesTicked
            try Law.nothingDisappears.require(
                old.contains { number($0) == deed.wish } || isReplacedByTick
                    || step.action == .remove && was.state == .done && !step.isByAPI,
                "a request has reached a wish that its sender did not see")
            guard let now = deed.after else {
                try Law.nothingDisappears.require(
                    step.action == .remove
                        ? was.state != .resting || step.isByAPI
                        : isReplacedByTick
                            || mayTick && old.contains { $0.line.repeats },
                    "a request has removed a wish")
                continue
            }
            try Law.nothingDisappears.require(
                now == was.taking(step.action, from: now),
                "a request has written what its sender did not change")
        }
        guard !new.isEmpty else { return }
        switch step.action {
        case .tick: try checkTick(of: row.line, old, new)
        case .note:
            try Law.nothingDisappears.require(
                row.line.note == step.person || new.allSatisfy { $0.line.note == step.person },
                "a note is lost")
        case .rename:
            try Law.nothingDisappears.require(
                new.allSatisfy { $0.line.thing == row.line.thing.renamed }, "a name is lost")
        default:
            guard let typed = step.action.typed.map({ Measure($0) }), typed != row.line.amount
            else { return }
            try Law.nothingIsInvented.require(total(new) == typed, "a typed amount does not stand")
        }
    }

    private func checkTick(of seen: Line, _ old: [SeenWish], _ new: [SeenWish]) throws(Violation) {
        let law = Law.tickSettlesWhatWasSeen
        guard !old.contains(where: { $0.line.repeats }) else { return }
        if seen.amount.covers(total(old)) {
            try law.require(new.allSatisfy { $0.line.state == .done }, "a tick is lost")
        } else {
            try law.require(
                new.map { $0.line.state } == old.map { $0.line.state },
                "a tick has settled more than it saw")
        }
    }
}

extension Line {
    /// With those fields of `other` that the action may change.
    fileprivate func taking(_ action: Action, from other: Line) -> Line {
        var line = self
        switch action {
        case .tick, .untick:
            (line.state, line.taken, line.due) = (
                other.state, other.taken, repeats ? other.due : due
            )
        case .typeFour, .typeTwenty:
            (line.amount, line.state, line.taken) = (other.amount, other.state, other.taken)
            if repeats { line.due = other.due }
        case .rename: line.thing = other.thing
        case .note: line.note = other.note
        case .repeatDaily:
            (line.repeats, line.due, line.state) = (
                true, other.due, state == .resting ? other.state : state
            )
        default: break
        }
        return line
    }
}
