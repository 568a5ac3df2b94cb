/// What each person saw and did. It knows nothing of how lists are stored or merged.
package struct History: Sendable {
    /// A bit for each action, so a history has at most 64.
    package typealias Knowledge = UInt64

    /// What one action did to one wish, as its author saw it.
    struct Deed {
        let wish, person: Int
        let action: Action
        let bit, saw: Knowledge
        let before, after: Line?
        /// The action that it has undone or redone.
        let turned: Knowledge
        let effect: Effect
        let wasForRecipe: Bool

        func follows(_ other: Deed) -> Bool { saw & other.bit != 0 }
        /// A ticked wish is put away, or ends with the occurrence that it asked for.
        var retires: Bool {
            let isPutAway = before?.state == .done && !action.turnsBack && action != .revert
            return after == nil && (isPutAway || action.ticks || action.amends)
        }
    }

    /// What a deed is beside a removal that it has not seen. Only an edit outlives that.
    enum Effect {
        case edit, conversion, withdrawal
        /// The undo of a withdrawal, which is an edit too.
        case returnOfShare

        var reversed: Effect {
            self == .withdrawal ? .returnOfShare : self == .returnOfShare ? .withdrawal : self
        }
    }

    struct Known {
        /// Wishes that ask again for the same one count once.
        var family: Int
        /// Whether somebody has seen another wish's amount or details stand for it.
        var isCovered = false
        var isRecalled = false
        var identity: UInt64 = 0
    }

    struct Typed {
        let bit: Knowledge
        let row: [SeenWish]
        let count: Int
    }

    static let templateFamily = -1

    var deeds: [Deed] = []
    var wishes: [Known] = []
    /// What devices have known after their syncs.
    var merges: [Knowledge] = []
    var typings: [Typed] = []
    /// Those without which a law would have been broken.
    package internal(set) var exemptions: Set<Exemption> = []
    /// Somebody who has been offline for longer than lists remember. Only their own edits are judged then.
    package var absent: Int?
    private var numbers: [(key: UInt64, wish: Int)] = []
    private var next: Knowledge = 1

    package init() {}

    package struct Step {
        package let person, day: Int
        package let action: Action
        package let row: SeenRow?
        package let saw, turned: Knowledge
        /// Whether `row` is from an earlier fetch, or the server cannot tell that it is not.
        package var isStaleRequest = false
        /// Whether it came by the JSON API, where unticking keeps what was taken.
        package var isByAPI = false
        /// The wish with which a task app's text is stored. That is an edit, though it looks the same afterwards.
        package var keeper: UInt64?
        /// Those of both lists, as the person saw them.
        package var kinds: [Kind] = [.none, .none]
        /// The list that is started again, changes its kind or is put back.
        package var list = 0
        /// What a revert returns to: the rows then, and what had been done until then.
        package var earlier: (sight: Sight, known: Knowledge) = ([], 0)

        /// Whether it ticks its row, as taking the last piece does, and lowering it to what is taken.
        var ticks: Bool {
            guard let row, case let line = row.line, line.state == .open else { return false }
            if action.ticks { return action == .tick || line.taken + 1 >= line.amount.count }
            if action == .minus {
                return 1...max(1, line.taken) ~= line.amount.count - 1 && line.taken > 0
            }
            // A row with two amounts does not say how much is taken.
            let pieces = row.wishes.filter { $0.line.amount.spoons == 0 }.map(\.line.taken)
            let taken = line.amount.isMixed ? pieces.reduce(0, +) : line.taken
            return action.typed.map { $0 < line.amount.pieces && $0 <= taken } ?? false
        }

        package init(
            _ action: Action, on row: SeenRow?, by person: Int, day: Int, saw: Knowledge,
            turned: Knowledge
        ) {
            (self.action, self.row, self.person, self.day) = (action, row, person, day)
            (self.saw, self.turned) = (saw, turned)
        }
    }

    /// Checks that an action has done what it says, and returns its bit.
    package mutating func record(_ step: Step, before: Sight, after: Sight) throws(Violation)
        -> Knowledge
    {
        let (old, new, bit) = (before.flatMap { $0.wishes }, after.flatMap { $0.wishes }, next)
        next <<= 1
        var gone = old.filter { wish in !new.contains { $0.key == wish.key } }
        let (vanished, start) = (gone, deeds.count)
        func deed(_ wish: Int, _ before: Line?, _ after: Line?) -> Deed {
            Deed(
                wish: wish, person: step.person, action: step.action, bit: bit, saw: step.saw,
                before: before, after: after, turned: step.turned,
                effect: effect(of: step, on: wish),
                wasForRecipe: old.contains { self.number($0) == wish && $0.isForRecipe })
        }
        for wish in new {
            var was = old.first { $0.key == wish.key }
            let known = self.number(wish)
            if was == nil,
                let left = gone.firstIndex(where: { $0.key ^ wish.key == 1 })
                    ?? gone.firstIndex(where: {
                        step.action == .move && $0.line.list != wish.line.list
                    })
            {
                was = gone.remove(at: left)
            }
            let number =
                if let known { known } else {
                    try learn(wish, movedFrom: was, step, replacing: vanished, among: old)
                }
            if was?.line != wish.line || mayReach(wish, number, by: step) {
                deeds.append(deed(number, was?.line, wish.line))
            }
        }
        for wish in gone { deeds.append(deed(number(wish) ?? 0, wish.line, nil)) }
        if let row = step.row, step.action.amends || step.action == .takeOff {
            for wish in row.wishes.compactMap(number) { wishes[wish].isCovered = true }
            if let count = step.action.typed {
                let reached = old.filter { wish in row.wishes.contains { $0.key == wish.key } }
                typings.append(Typed(bit: bit, row: reached, count: count))
            }
        }
        if step.isStaleRequest, let row = step.row {
            try checkRequest(step, on: row, deeds[start...], before: before, after: after)
        } else {
            try checkEffect(of: step, deeds[start...], before: before, after: after)
        }
        if step.action == .nextDay { deeds.removeSubrange(start...) }
        try checkRows(after)
        return bit
    }

    /// Whether a step may edit a wish that looks the same afterwards.
    private func mayReach(_ wish: SeenWish, _ number: Int, by step: Step) -> Bool {
        let isInRow = step.row?.wishes.contains { $0.key == wish.key } == true
        let reachesRow =
            step.action == .resolve || step.action == .takeOff
            || step.action.amends && (wish.line.amount.isPlain || wish.isForRecipe)
        let isReverted =
            step.action == .revert && wish.line.list == step.list
            && deeds.contains { $0.wish == number && $0.bit & step.saw & ~step.earlier.known != 0 }
        return isInRow && reachesRow || isReverted || wish.key == step.keeper
            || deeds.contains { $0.bit == step.turned && $0.wish == number }
    }

    private func effect(of step: Step, on wish: Int) -> Effect {
        if step.action == .changeKind { return .conversion }
        if step.action == .takeOff {
            return step.row?.ofFirstRecipe.contains { number($0) == wish } == true
                ? .withdrawal : .edit
        }
        return deeds.first { $0.bit == step.turned && $0.wish == wish }?.effect.reversed ?? .edit
    }

    func number(_ wish: SeenWish) -> Int? { numbers.first { $0.key == wish.key }?.wish }

    private mutating func learn(
        _ wish: SeenWish, movedFrom was: SeenWish?, _ step: Step, replacing gone: [SeenWish],
        among old: [SeenWish]
    ) throws(Violation) -> Int {
        try Law.nothingDisappears.require(
            wish.author == was?.author ?? step.person, "a wish lacks its author")
        let number = was.flatMap(self.number) ?? wishes.count
        numbers.append((wish.key, number))
        guard was == nil else { return number }
        var known = Known(family: number)
        let amount = wish.line.amount
        if step.action == .useTemplate, !amount.isPlain {
            // It adds to the earlier uses that are still open.
            let open = old.filter {
                $0.line.state == .open && $0.line.list == 0 && $0.line.thing == .eggs
            }
            known.family = Self.templateFamily
            while open.contains(where: { family($0) == known.family }) { known.family -= 1 }
        } else if step.action.adds, step.action == .addPlain || amount.isPlain {
            var listed = old.filter {
                $0.line.state != .done && $0.line.list == 0 && $0.line.thing == wish.line.thing
            }
            // What recipes ask for does not stand in for the usual amount.
            let isOnlyForRecipes = listed.allSatisfy { $0.isForRecipe || $0.line.state == .resting }
            if step.kinds[0].replacesTicked, isOnlyForRecipes, !amount.isPlain { listed = [] }
            let source = gone.first {
                $0.line.amount == amount && ($0.line.state != .done || listed.isEmpty)
            }
            if let source, source.line.state == .done, amount.isPlain {
                // It repeats no amount, so one that it gets later is its own.
                known = wishes.first { $0.identity == wish.identity } ?? known
            } else if let source = source.flatMap(self.number) {
                known = wishes[source]
            }
            // What a list remembers counts once too, if it is what somebody has put away.
            let bought = putAway(by: step).first { wishes[$0.wish].identity == wish.identity }
            let isRemembered =
                source == nil && listed.isEmpty && (!amount.isPlain || wish.line.note != nil)
            if isRemembered, let bought { known = wishes[bought.wish] }
            if isRemembered, bought == nil,
                let twin = wishes.first(where: { $0.identity == wish.identity })
            {
                known = twin
            }
            known.isRecalled = listed.isEmpty && !gone.isEmpty || isRemembered
            if step.action == .useTemplate
                || listed.contains(where: {
                    $0.line.repeats || wishes[self.number($0) ?? 0].isRecalled
                })
            {
                known.isCovered = true
            }
        }
        known.identity = wish.identity
        wishes.append(known)
        return number
    }

    /// The ticked wishes of which the author of a step knows that they have left a list.
    func putAway(by step: Step) -> [Deed] {
        deeds.filter { $0.retires && $0.before?.state == .done && $0.bit & step.saw != 0 }
    }

    func family(_ wish: SeenWish) -> Int? { number(wish).map { wishes[$0].family } }

    /// What these wishes ask for together.
    func total(_ seen: [SeenWish]) -> Measure {
        var sum = Measure()
        for (index, wish) in seen.enumerated()
        where !seen[..<index].contains(where: { family($0) == family(wish) }) {
            var most = wish.line.amount
            for twin in seen[(index + 1)...] where family(twin) == family(wish) {
                most = most.combined(twin.line.amount, max)
            }
            sum = sum.combined(most, +)
        }
        return sum
    }
}
