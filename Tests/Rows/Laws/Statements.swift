/// What people have said about the wishes of a shopping list, by which law 10 is judged.
package struct Statements {
    package enum Subject: CaseIterable, Sendable { case category, shop, amount, note }

    package typealias Details = [Subject: String]

    /// A section of another list, which nobody has said of the shopping list.
    package static let section = "Mia"

    private var all: [(wishes: [String], details: Details)] = []

    /// The wishes whose place an add has taken.
    private var replaced: Set<String> = []

    package init() {}

    /// A person's add has taken the place of their open wish. What they knew of that holds for the new one.
    package mutating func replace(_ old: String, by new: [String], known: Set<Int>) {
        for number in known where all[number].wishes.contains(old) && !replaced.contains(old) {
            all[number].wishes += new
        }
        replaced.insert(old)
    }

    /// Returns its number.
    package mutating func record(_ details: Details, of wishes: [String]) -> Int {
        all.append((wishes, details))
        return all.count - 1
    }

    /// If anybody has given a wish a category or a shop, its row shows one that it was given.
    ///
    /// - Parameter known: the statements that have reached the device.
    package func check(row shown: Details, of wishes: [String], known: Set<Int>) throws(Violation) {
        try Law.whatWasSaidWins.require(shown[.category] != Self.section, "a section is an aisle")
        for wish in wishes {
            for subject in [Subject.category, .shop] {
                let said = known.filter { all[$0].wishes.contains(wish) }.compactMap {
                    all[$0].details[subject]
                }
                try Law.whatWasSaidWins.require(
                    said.isEmpty || said.contains { $0 == shown[subject] },
                    "a \(subject) that was said is overruled")
            }
        }
    }

    /// Guesses, the amounts of recipes and the notes of items are no statements, so no product has them.
    package func check(product: Details) throws(Violation) {
        for subject in Subject.allCases where product[subject] != nil {
            try Law.whatWasSaidWins.require(
                all.contains { $0.details[subject] == product[subject] },
                "a product has a \(subject) that nobody said")
        }
    }
}
