/// Taking a recipe off: its share leaves, and what people have added stays.
extension History {
    func checkTakeOff(of row: SeenRow, _ done: ArraySlice<Deed>, _ after: Sight) throws(Violation) {
        let left = after.flatMap(\.wishes)
        for wish in row.ofFirstRecipe {
            guard let number = number(wish) else { continue }
            let now = left.first { self.number($0) == number }
            let share = ShareLife(deeds: deeds.filter { $0.wish == number }).share
            try Law.nothingIsInvented.require(now?.recipe == nil, "a recipe stays")
            let amount = now?.line.amount ?? Measure()
            try Law.nothingIsInvented.require(
                wish.line.amount.covers(amount), "taking a recipe off has raised an amount")
            try Law.nothingDisappears.require(
                amount.combined(share, +).covers(wish.line.amount), "more than a share has left")
        }
        for deed in done where deed.effect == .edit {
            try Law.nothingDisappears.require(
                deed.after?.amount.covers(deed.before?.amount ?? Measure())
                    ?? deed.before?.amount.isPlain ?? false,
                "taking a recipe off has taken another's")
        }
    }
}

/// All that was done to a wish whose recipe somebody has taken off.
struct ShareLife {
    typealias Deed = History.Deed

    let deeds: [Deed]

    /// At most what its recipe asks for: any amount from before it was for one, or from a lowered row in
    /// which its recipe was left alone.
    var share: Measure {
        let given = deeds.filter { deed in
            deed.effect == .edit
                && (!deed.action.amends || !deed.wasForRecipe && !sawWithdrawal(deed))
        }
        return given.reduce(Measure()) { $0.combined($1.after?.amount ?? $0, max) }
    }

    func check(_ wish: SeenWish?) throws(Violation) {
        // A revert can take a share off or put it back too, which its own law judges.
        guard !deeds.contains(where: { $0.action == .revert }) else { return }
        let edits = deeds.filter { $0.effect == .edit && $0.after != nil }
        let amended = edits.filter { $0.before?.amount != $0.after?.amount }
        let hasUndo = edits.contains { $0.action.turnsBack }
        let last =
            hasUndo ? amended : amended.filter { one in !amended.contains { $0.follows(one) } }
        let least = last.map { amount(of: $0).combined(share) { max(0, $0 - $1) } }
        guard let wish else {
            guard deeds.uncovered.contains(where: { $0.before != $0.after }), !hasUndo else {
                return
            }
            let isReworded = edits.contains {
                [.note, .rename, .photo].contains($0.action) && $0.before != $0.after
                    && $0.wasForRecipe
            }
            return try Law.nothingDisappears.require(
                isOff != false && !isReworded && least.contains(where: \.isPlain),
                "a wish has left with its recipe, though somebody wants it")
        }
        // The undo of an edit is an edit too, also if it leaves its author nothing to see.
        let hasUndoneEdit = deeds.contains { undo in
            undo.after == nil && edits.contains { $0.bit == undo.turned && $0.before != nil }
        }
        try Law.nothingIsInvented.require(
            !deeds.uncovered.isEmpty || hasUndoneEdit, "a removed wish is back")
        try Law.nothingDisappears.require(
            least.contains(where: wish.line.amount.covers), "more than a share has left")
        // What is ticked keeps its recipe, and another kind of list may give it one.
        let mayRejoin = deeds.contains {
            $0.after?.state == .done || $0.effect == .conversion || $0.action == .move
                || $0.before != nil && !$0.wasForRecipe && !sawWithdrawal($0)
        }
        guard isOff == true, !mayRejoin, !hasUndo else { return }
        let most = last.map { deed in
            let (given, own) = (
                deed.after?.amount ?? Measure(), deeds[0].after?.amount ?? Measure()
            )
            return sawWithdrawal(deed) ? given : given.combined(own) { max(0, $0 - $1) }
        }
        let isHost = deeds.contains { $0.before == $0.after && $0.action.amends }
        try Law.nothingIsInvented.require(
            !wish.isForRecipe && (isHost || most.contains { $0.covers(wish.line.amount) }),
            "a recipe's share is back")
    }

    /// Nil if one person has taken it off while another has put it back.
    private var isOff: Bool? { Self.isOff(after: deeds) }

    private static func isOff(after deeds: [Deed]) -> Bool? {
        let all = deeds.filter { $0.effect == .withdrawal || $0.effect == .returnOfShare }
        let last = all.filter { one in !all.contains { $0.follows(one) } }
        let count = last.count { $0.effect == .withdrawal }
        return count == 0 ? false : count == last.count ? true : nil
    }

    private func sawWithdrawal(_ deed: Deed) -> Bool {
        Self.isOff(after: deeds.filter(deed.follows)) != false
    }

    /// With the share, which its author may not have seen any more.
    private func amount(of deed: Deed) -> Measure {
        let given = deed.after?.amount ?? Measure()
        let isWithout = Self.isOff(after: deeds.filter(deed.follows)) == true
        return isWithout ? given.combined(share, +) : given
    }
}
