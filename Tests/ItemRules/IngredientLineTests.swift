import ItemRules
import ListCRDT
import PlainText
import TestSupport
import Testing
import TextReading

@Suite("A line with several amounts, for three times its servings")
struct IngredientLineTests {
    private func dish(_ line: String) -> Recipe {
        var recipe = Recipe(name: nil)
        recipe.servings = 2
        recipe.ingredients = [Recipe.ingredient(Text(line))]
        return recipe
    }

    private func said(_ draft: ItemDraft) -> String {
        [draft.said.amount?.words ?? "", draft.said.name].phrase.string
    }

    private func cooked(_ line: String) -> [String] { dish(line).ingredients(for: 6).map(said) }

    private func bought(_ line: String) -> [ItemDraft] {
        PastedItems(dish(line), servings: 6, for: .shopping).drafts
    }

    @Test(
        "The cook sees every amount scaled, and every size as written",
        arguments: [
            ("125 g butter, 200 g flour, 1 egg", "375 g butter, 600 g flour, 3 egg"),
            (
                "1 cup kefir or 1 cup milk + 1 tbsp vinegar",
                "3 cups kefir or 3 cups milk + 3 tbsp vinegar"
            ),
            ("2 lemons, 1 juiced and 1 sliced", "6 lemons, 3 juiced and 3 sliced"),
            ("1 cup plus 2 tbsp flour", "3 cups + 6 tbsp flour"),
            ("500 g flour (about 4 cups), sifted", "1.5 kg flour (about 12 cups), sifted"),
            ("50 g butter (~1/3 cup; 2 oz)", "150 g butter (~1 cup; 6 oz)"),
            ("25 g yeast (or 7 g dried)", "75 g yeast (or 21 g dried)"),
            ("2 sticks (1 cup) butter", "6 sticks butter (3 cups)"),
            ("2 onions (about 1 cup)", "6 onions (about 3 cups)"),
            ("2 aubergines (600 g in total)", "6 aubergines (1.8 kg in total)"),
            ("2 lb tomatoes (about 4 large)", "6 lb tomatoes (about 12 large)"),
            ("2 sticks cinnamon (5 cm)", "6 sticks cinnamon (5 cm)"),
            ("2 cans (400 g) tomatoes", "6 cans tomatoes (400 g)"),
            ("2 cups beans (15 oz can)", "6 cups beans (15 oz can)"),
            ("4 fillets, 150 g each", "12 fillets, 150 g each"),
            ("200 g chocolate, 70% cocoa", "600 g chocolate, 70% cocoa"),
            ("300 g flour (type 405)", "900 g flour (type 405)"),
            (
                "300 g beef, cut into 1 and 1/2 inch cubes",
                "900 g beef, cut into 1 and 1/2 inch cubes"
            ),
            ("1½ cups cake or bread flour", "4½ cups cake or bread flour"),
            ("2.5 g yeast", "7.5 g yeast"),
            ("8 sausages (2 per person)", "24 sausages (2 per person)"),
            ("300 g pasta, about 75 g per person", "900 g pasta, about 75 g per person"),
            ("2 steaks, 1 per 2 people", "6 steaks, 1 per 2 people"),
            ("butter 40 g + 20 g for the tin", "120 g butter + 60 g for the tin"),
            ("2 onions (about 300 g)", "6 onions (about 900 g)"),
            ("2 steaks (about 200 g)", "6 steaks (about 200 g)"),
            ("2 onions (1 sliced, 1 grated)", "6 onions (3 sliced, 3 grated)"),
            ("2 stock cubes in 500 ml water", "6 stock cubes in 1.5 l water"),
        ])
    func cooking(line: String, expected: String) {
        #expect(cooked(line) == [expected])
    }

    @Test(
        "Each thing gets a row of its own, and nothing is bought twice",
        arguments: [
            ("1 leek, 2 carrots", ["3 leek", "6 carrots"]),
            ("1 tsp salt + 1 tsp sumac", ["3 tsp salt", "3 tsp sumac"]),
            ("1 tbsp cornstarch + 2 tbsp water", ["3 tbsp cornstarch"]),
            ("200 g flour, plus 2 tbsp for dusting", ["600 g flour", "6 tbsp flour"]),
            ("2 tbsp butter + 1 tbsp extra", ["9 tbsp butter"]),
            ("100 g each butter and sugar", ["300 g butter", "300 g sugar"]),
            ("salt and pepper, 1 tsp each", ["3 tsp salt", "3 tsp pepper"]),
            ("je 1 rote und gelbe Paprika", ["3 rote Paprika", "3 gelbe Paprika"]),
            ("1 salmon fillet each", ["6 salmon fillet"]),
            ("2 lemons, 1 juiced and 1 sliced", ["6 lemons"]),
            ("4 eggs (1 per serving)", ["12 eggs (1 per serving)"]),
            ("100 g rice (dry, per person)", ["600 g rice (dry)"]),
            ("sugar: 100 g + 2 tbsp", ["300 g sugar", "6 tbsp sugar"]),
            ("300 g + 5 tbsp flour", ["900 g flour", "15 tbsp flour"]),
            ("1 cup + 2 tbsp yogurt", ["3 cups yogurt", "6 tbsp yogurt"]),
            ("100 ml cream, plus 2 tbsp to serve", ["300 ml cream", "6 tbsp cream"]),
            ("100 g butter, cut into 1 cm cubes", ["300 g butter"]),
            ("1 cup soaked, rinsed and sliced enoki", ["3 cups soaked, rinsed and sliced enoki"]),
            ("2 cups flour, 250 g", ["6 cups flour"]),
            ("500 g flour (about 4 cups), sifted", ["1.5 kg flour"]),
            ("3 tbsp butter or 2 tbsp oil", ["9 tbsp butter or 6 tbsp oil"]),
            ("1 red and 1 green pepper", ["3 red and 3 green pepper"]),
            ("1 tsp salt + 1 tsp amchoor", ["3 tsp salt + 3 tsp amchoor"]),
        ])
    func shopping(line: String, expected: [String]) {
        #expect(bought(line).map(said) == expected)
    }

    @Test("A further amount keeps the unit of its language")
    func ownUnit() {
        let line = "50 g de beurre ou 2 c. à soupe d'huile"
        let shown = Language.typing(in: Language.named("fr")) { cooked(line) }
        #expect(shown == ["150 g beurre ou 6 c. à soupe d'huile"])
    }

    @Test(
        "Things in one line are bought as if each had its own line",
        arguments: SeededRandom.some(50))
    func joined(seeded: SeededRandom) throws {
        var random = seeded
        let things = [
            "g butter", "ml milk", "eggs", "tsp salt", "carrots", "cups rice", "cloves garlic",
        ]
        let chosen = things.shuffled(using: &random).prefix(Int.random(in: 2...5, using: &random))
        let lines = chosen.map { "\(Int.random(in: 2...12, using: &random)) \($0)" }
        var line = lines[0]
        for next in lines.dropFirst() {
            line +=
                try #require([", ", " + ", " and ", ", plus "].randomElement(using: &random)) + next
        }
        #expect(bought(line).map(said) == lines.flatMap(bought).map(said), "\(line)")
    }
}
