internal import ListCRDT
internal import PlainText

extension ItemDraft {
    /// By the singular of a unit. Each word is one that decides the aisle in the catalogue.
    private static let preserves: [(unit: Text, word: Text)] = [
        ("can", "canned"), ("tin", "tinned"), ("jar", "jarred"), ("Dose", "Konserve"),
        ("Glas", "Konserve"), ("lata", "enlatado"),
    ]

    private static let canned = WordList("goods.canned")
    private static let freshAisles: Vocabulary =
        "fruit-vegetables bread-pastries meat-sausages fish chilled-deli"

    /// Cans of something that is sold fresh are another product: “3 cans peaches (canned)”.
    package func named(for kind: ListKind) -> ItemDraft {
        let (name, unit) = (said.name, storedUnit.one)
        guard kind.has(.products),
            var word = Self.preserves.first(where: { $0.unit == unit })?.word,
            let good = Catalogue.first({ $0.find(name) }),
            Self.freshAisles.has(Catalogue.aisles[good.aisle].0)
        else { return self }
        if !good.language.isBuiltIn {
            guard let own = Self.canned.typists?.words.first else { return self }
            word = own
        }
        var (draft, bare) = (self, Sameness.bare(name))
        bare += " (" + word + ")" + name.dropFirst(bare.count)
        draft.rename(bare)
        return draft
    }
}
