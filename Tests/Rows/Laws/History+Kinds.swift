/// The effects that depend on the kind of a list, and those of actions on a whole list.
extension History {
    /// Where ticked things give way, the ticked row has only what the ticker saw. So unticking it
    /// brings back just that.
    func checkTickedRows(of seen: SeenRow, _ step: Step, _ before: Sight, _ after: Sight)
        throws(Violation)
    {
        guard step.kinds[seen.line.list].replacesTicked else { return }
        let keys = Set(seen.wishes.map(\.key))
        for row in after where row.line.state == .done {
            // A row's amounts in units that do not convert are taken one after the other.
            let joined = row.wishes.filter { wish in
                let (amount, taken) = (wish.line.amount, seen.line.amount)
                let converts = amount.pieces > 0 ? taken.pieces > 0 : taken.spoons > 0
                return amount.isPlain || wish.line.taken < amount.count || converts
            }
            let own = joined.count { keys.contains($0.key) }
            try Law.tickSettlesWhatWasSeen.require(
                own == 0 || own == joined.count, "a tick has joined an earlier one")
        }
    }

    /// More was taken of the wish's row than it asks for, and only its count is lower now.
    func isSurplusPutBack(from was: Line, to now: Line, among sight: Sight) -> Bool {
        var wanted = was
        wanted.taken = now.taken
        let hadSurplus = sight.contains { row in
            row.wishes.contains { $0.line == was } && row.line.taken > row.line.amount.count
        }
        return hadSurplus && now == wanted && now.taken < was.taken
    }

    func isUnticked(_ was: Line, to now: Line) -> Bool {
        var wanted = was
        wanted.state = now.state
        if now.taken == 0 { wanted.taken = 0 }
        return was.state == .done && now.state != .done && now == wanted
    }

    /// A packing list unticks a thing that is added again. A template leaves out what the list has
    /// enough of, what is packed, and a task or an ingredient that is listed.
    func isAnsweredWithoutWish(_ step: Step, _ before: Sight, _ after: Sight) -> Bool {
        func eggs(in sight: Sight) -> [Line] {
            sight.map(\.line).filter { $0.list == 0 && $0.thing == .eggs }
        }
        let kind = step.kinds[0]
        switch step.action {
        case .addPlain:
            let ticked = { (sight: Sight) in eggs(in: sight).count { $0.state == .done } }
            return kind == .packing && ticked(after) < ticked(before)
        case .useTemplate:
            return eggs(in: before).contains { line in
                guard kind.addsUp else { return line.state != .done }
                var left = line.amount
                if line.state == .open { left.pieces -= max(0, line.taken) }
                let counts = line.state == .open || line.state == .done && kind == .packing
                return counts && left.covers(Action.template)
            }
        default: return false
        }
    }

    func checkStartAgain(_ step: Step, _ done: ArraySlice<Deed>, _ after: Sight) throws(Violation) {
        for deed in done {
            if deed.after == nil, deed.before?.isOnlyProgress == true { continue }
            guard var wanted = deed.before, let now = deed.after else {
                return try Law.nothingDisappears.require(
                    false, "starting again has made or removed a wish")
            }
            wanted.state = now.state
            wanted.taken = 0
            if wanted.repeats { wanted.due = now.due }
            try Law.nothingIsInvented.require(
                now == wanted && now.list == step.list, "starting again has changed something else")
        }
        let lines = after.flatMap { $0.wishes.map(\.line) }.filter { $0.list == step.list }
        try Law.tickSettlesWhatWasSeen.require(
            lines.allSatisfy { $0.state != .done && $0.taken == 0 },
            "something is still ticked or taken")
    }

    /// A wish that was moved since stays on its list. All others are as they were.
    func checkRevert(_ step: Step, before: Sight, after: Sight) throws(Violation) {
        func lines(of wish: Int, in sight: Sight) -> [Line] {
            sight.flatMap(\.wishes).filter { number($0) == wish }.map { seen in
                // A day may have passed.
                var line = seen.line
                if line.state == .resting { line.state = .open }
                return line
            }
        }
        for wish in wishes.indices {
            let then = lines(of: wish, in: step.earlier.sight).filter { $0.list == step.list }
            let was = lines(of: wish, in: before)
            let now = lines(of: wish, in: after)
            try Law.movedIsOnOneList.require(
                now.count <= 1, "a revert has put a wish on both lists")
            try Law.nothingDisappears.require(
                now.filter { $0.list != step.list } == was.filter { $0.list != step.list },
                "a revert has changed the other list")
            let wasMoved = deeds.contains {
                $0.wish == wish && $0.bit & step.saw & ~step.earlier.known != 0 && $0.changesList
            }
            let wasRemoved =
                lines(of: wish, in: step.earlier.sight).isEmpty
                && deeds.contains { $0.wish == wish && $0.bit & step.earlier.known != 0 }
            // One that was added here since, and has come back, may go like any other add.
            let add = deeds.first { $0.wish == wish }
            let isBack = add?.after?.list == step.list && was.map(\.list) == [step.list]
            let isNew = (add?.bit ?? 0) & step.earlier.known == 0
            if wasMoved, wasRemoved || isBack && isNew { continue }
            if wasMoved {
                try Law.movedIsOnOneList.require(
                    was.isEmpty || now.map(\.list) == was.map(\.list),
                    "a revert has lost a moved wish")
            } else if !was.contains(where: { $0.list != step.list }) {
                try Law.undoIsOwn.require(now == then, "a list is not as it was")
            }
        }
    }
}

extension History.Deed {
    fileprivate var changesList: Bool {
        guard let before, let after else { return false }
        return before.list != after.list
    }
}
