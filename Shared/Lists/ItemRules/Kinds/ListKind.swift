package import PlainText

/// What a list is for. All differences between the kinds are in `traits`.
package enum ListKind: Int, CaseIterable, Sendable {
    /// Until somebody chooses, it is much like a shopping list. So is a kind that this release does not know.
    case unspecified
    case shopping, tasks, packing, recipe

    package enum Trait: Int, Sendable {
        /// Lines are read for an amount.
        case amounts
        /// Items can be given a date, a repetition and a person.
        case dates
        /// Lines are read as a `TaskLine`. Rows can be grouped by their dates.
        case tasks
        /// It has aisles, shops and shopping mode, and remembers what was bought.
        case products
        case pictures
        /// Categories are sections. None is guessed, and no row spans two.
        case sections
        /// Ticked rows stay in their places, until the list is started again.
        case keepsTicked
        /// It has servings and a method, and no progress.
        case servings
        /// Pasted text may be a recipe, whose ingredients are to be bought.
        case takesRecipes
        /// Its purpose is unknown. Lines are read for simple dates too, and its items tell whether it gets aisles.
        case guesses
        /// Each add is a row of its own.
        case separateLines
    }

    package var traits: [Trait] {
        switch self {
        case .unspecified: [.amounts, .dates, .products, .pictures, .takesRecipes, .guesses]
        case .shopping: [.amounts, .dates, .products, .pictures, .takesRecipes]
        case .tasks: [.dates, .tasks, .sections, .separateLines]
        case .packing: [.amounts, .sections, .keepsTicked]
        case .recipe: [.amounts, .pictures, .sections, .keepsTicked, .servings, .separateLines]
        }
    }

    private static let names: [Text] = ["", "shopping", "tasks", "packing", "recipe"]

    @inline(never) package init(named name: String?) {
        self = Self.allCases[Self.names.firstIndex(of: Text(name ?? "")) ?? 0]
    }

    package var name: String? { Self.names[rawValue].nonEmpty?.string }

    @inline(never) package func has(_ trait: Trait) -> Bool { traits.contains(trait) }

    private static let packingWords = WordList("lists.packing")

    /// A guess, which a person has to confirm.
    package init(proposedFor drafts: [ItemDraft], named name: Text) {
        var (groceries, measured, spooned, dated) = (0, 0, 0, 0)
        var hasHouseholdGoods = false
        let sample = drafts.prefix(Aisles.latestMax)
        for draft in sample {
            let name = draft.said.name
            let good =
                Language.named(draft.language.words)?.catalogue.find(name)
                ?? Catalogue.first { $0.find(name) }
            if good != nil { groceries += 1 }
            if good?.isEdible == false, !draft.storedUnit.isKitchenMeasure {
                hasHouseholdGoods = true
            }
            if draft.said.amount != nil { measured += 1 }
            if draft.storedUnit.isKitchenMeasure { spooned += 1 }
            if draft.due != nil { dated += 1 }
        }
        if Folding.words(name).contains(where: Self.packingWords.has) {
            self = .packing
        } else if 4 * spooned > sample.count, !hasHouseholdGoods {
            self = .recipe
        } else if 2 * groceries >= sample.count, groceries >= dated {
            self = .shopping
        } else {
            self = measured > dated ? .packing : .tasks
        }
    }
}
