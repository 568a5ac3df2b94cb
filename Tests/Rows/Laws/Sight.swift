/// Three things, two of which look alike.
package enum Thing: String, CaseIterable, Sendable {
    case eggs, pepper, peppers

    package var renamed: Thing { self == .eggs ? .pepper : self == .pepper ? .peppers : .eggs }
}

/// Two units that do not convert.
package struct Measure: Equatable, Sendable, CustomStringConvertible {
    package var pieces, spoons: Int

    package init(_ pieces: Int = 0, spoons: Int = 0) {
        (self.pieces, self.spoons) = (pieces, spoons)
    }

    package var isPlain: Bool { self == Measure() }
    package var isMixed: Bool { pieces > 0 && spoons > 0 }
    package var count: Int { pieces + spoons }

    package var description: String {
        (pieces > 0 ? "\(pieces) " : "") + (isMixed ? "+ " : "")
            + (spoons > 0 ? "\(spoons) tbsp " : "")
    }

    func covers(_ other: Measure) -> Bool { pieces >= other.pieces && spoons >= other.spoons }

    func combined(_ other: Measure, _ how: (Int, Int) -> Int) -> Measure {
        Measure(how(pieces, other.pieces), spoons: how(spoons, other.spoons))
    }
}

/// What a row says, or one of the wishes that it lists.
package struct Line: Equatable, Sendable, CustomStringConvertible {
    package enum State: Sendable { case open, done, resting }

    package var list: Int
    package var thing: Thing
    package var state = State.open
    package var amount = Measure()
    package var taken = 0
    package var note, due, photo: Int?
    package var repeats = false

    package init(_ thing: Thing, on list: Int) { (self.thing, self.list) = (thing, list) }

    package var description: String {
        let details = [
            taken == 0 ? nil : "\(taken) taken", note.map { "note \($0)" }, repeats ? "daily" : nil,
            due.map { "day \($0)" }, photo.map { "photo \($0)" },
            list == 0 ? nil : "other list",
        ].compactMap(\.self)
        return (state == .open ? "" : "✓ ") + "\(amount)\(thing)"
            + (details.isEmpty ? "" : " (\(details.joined(separator: ", ")))")
    }

    package var hasProgress: Bool { state != .open || taken != 0 }

    /// Such is what a recipe may leave behind, which goes with its count or its tick.
    var isOnlyProgress: Bool { amount.isPlain && hasProgress }

    func hasDetails(of other: Line) -> Bool {
        (note, due, repeats) == (other.note, other.due, other.repeats)
    }
}

package struct SeenWish: Equatable, Sendable {
    /// Tells it from the others on both lists. The last bit is that of its list.
    package let key: UInt64
    package let author: Int
    /// The key of the wish that it claims to ask for again, or its own, without the last bit.
    package let identity: UInt64
    package var line: Line
    /// Tells the recipes apart.
    package var recipe: String?

    var isForRecipe: Bool { recipe != nil }

    package init(key: UInt64, identity: UInt64, author: Int, _ line: Line) {
        (self.key, self.identity, self.author, self.line) = (key, identity, author, line)
    }
}

package struct SeenRow: Equatable, Sendable, CustomStringConvertible {
    package var line: Line
    package var wishes: [SeenWish]

    /// That of its list.
    package let kind: Kind

    /// The wishes that `Action.takeOff` reaches.
    package var ofFirstRecipe: [SeenWish] {
        let recipe = wishes.compactMap(\.recipe).first
        return wishes.filter { $0.recipe != nil && $0.recipe == recipe }
    }

    package init(_ line: Line, _ wishes: [SeenWish], on kind: Kind) {
        self.line = line
        self.wishes = wishes
        self.kind = kind
    }

    package var description: String {
        "\(line)"
            + (wishes.count == 1
                ? "" : " = " + wishes.map { "\($0.line)" }.joined(separator: " & "))
    }
}

/// What a person sees on both lists.
package typealias Sight = [SeenRow]

package enum Law: Int, CaseIterable, Sendable {
    case nothingDisappears = 1
    case tickSettlesWhatWasSeen, nothingIsInvented, undoIsOwn, rowHidesNothing, inDoubtTwoRows
    case nextWeekIsAlike, movedIsOnOneList, clientsAgree, whatWasSaidWins
    case scheduleStays, ticksCountOnce, noTickReopens, copiesKeepSchedule

    package func require(_ holds: Bool, _ what: String) throws(Violation) {
        if !holds { throw Violation(law: self, what: what) }
    }
}

package struct Violation: Error, Hashable, CustomStringConvertible {
    package let law: Law
    package let what: String

    package var description: String { "law \(law.rawValue): \(what)" }
}
