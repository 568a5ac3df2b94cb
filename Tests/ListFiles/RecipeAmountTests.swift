import ItemRules
import ListCRDT
import ListFiles
import PlainText
import TestSupport
import Testing
import TextReading

@Suite("Amounts that only an ingredient can have")
struct RecipeAmountTests {
    private func file(_ line: String, in language: String = "en") -> FileReader {
        let text = "# Dish\n## Ingredients\n- 1 egg\n- \(line)\n- 1 leek\n## Method\nFry."
        return read(Array(text.utf8), "a.md") { $0.language = Language.named(Text(language)) }
    }

    private func said(_ line: String, in language: String = "en") throws -> String {
        let drafts = try #require(file(line, in: language).lists.first).drafts
        try #require(drafts.count == 3)
        return (drafts[1].said.amount?.words ?? "none").string + " | " + drafts[1].said.name.string
    }

    @Test(
        "An amount may have lost the space beside it",
        arguments: [
            ("salt,1 teaspoon", "1 tsp | salt"), ("flour,1¾ cups (420 ml)", "1¾ cups | flour"),
            ("\"eggs, separated\",\"2\"", "2 | eggs, separated"), ("1egg yolk", "1 | egg yolk"),
            ("White wine50 ml", "50 ml | White wine"), ("400cc water", "400 ml | water"),
            ("Soy sauce (optional)5 ml", "5 ml | Soy sauce (optional)"),
            ("1 14.5 can tomatoes", "1 can | tomatoes (14.5)"), ("V8 juice", "none | V8 juice"),
        ])
    func glued(line: String, expected: String) throws {
        #expect(try said(line) == expected)
    }

    @Test(
        "A length is the amount of ginger, and the size of other things",
        arguments: [
            ("Ginger, 3 cm", "3 cm | Ginger"), ("Ginger 3inches", "3 inch | Ginger"),
            ("6” ginger", "6 inch | ginger"), ("Cinnamon stick, 4in", "4 inch | Cinnamon stick"),
            ("Tortillas (20 cm)", "none | Tortillas (20 cm)"),
            ("9 inch pie crust", "none | 9 inch pie crust"),
        ])
    func lengths(line: String, expected: String) throws {
        #expect(try said(line) == expected)
    }

    @Test(
        "A unit is found though it is misspelled, or other words stand before it",
        arguments: [
            ("1 teaspon salt", "1 tsp | salt"),
            ("2 lightly packed cups spinach", "2 cups | spinach (lightly packed)"),
            ("1,3/4 cups cream", "1¾ cups | cream"), ("2 ea. eggs", "2 | eggs"),
            ("400g tin kidney beans", "1 tin | kidney beans (400g)"),
            ("2 large garlic cloves, crushed", "2 cloves | garlic, crushed (large)"),
            ("2-3 garlic cloves", "2–3 cloves | garlic"), ("2 whole cloves", "2 | whole cloves"),
            ("200 g pack choi", "200 g | pack choi"), ("1 kg pot roast", "1 kg | pot roast"),
            ("2 each limes", "2 | limes"),
            ("1 Table Spoon oil", "1 tbsp | oil"), ("garlic ( 2 cloves)", "2 cloves | garlic"),
            ("2 rounds pita", "2 | rounds pita"), ("2 paper cups rice", "2 | paper cups rice"),
            ("2 peanut butter cups, chopped", "2 | peanut butter cups, chopped"),
        ])
    func respelled(line: String, expected: String) throws {
        #expect(try said(line) == expected)
    }

    @Test("The French “cc” stays a teaspoon")
    func teaspoons() throws {
        #expect(try said("2 cc de sucre", in: "fr") == "2 tsp | sucre")
    }

    @Test(
        "An amount is found behind the name, behind a remark and in brackets",
        arguments: [
            ("Onion, 1, thinly sliced", "1 | Onion, thinly sliced"),
            ("New potatoes, 500g, cut in half", "500 g | New potatoes, cut in half"),
            ("Bok choy - 2 small heads", "2 heads | Bok choy (small)"),
            ("Pasta -> 320 g", "320 g | Pasta"), ("apples +-200gr", "200 g | apples"),
            ("flour 405, 500 g, sifted", "500 g | flour 405, sifted"),
            ("Optional: 1/2 bunch cilantro", "½ bunch | cilantro (Optional)"),
            ("(optional) 2 tbsp rum", "2 tbsp | rum (optional)"),
            ("Scant 2 cups broth", "2 cups | broth (Scant)"),
            ("Toffees (400g, two bags)", "400 g | Toffees (two bags)"),
            ("(250 g chicken)", "250 g | (chicken)"),
            ("Thyme (dried, 2tsp)", "2 tsp | Thyme (dried)"),
            ("Thighs x2 (or breasts)", "2 | Thighs (or breasts)"), ("6, apples", "6 | apples"),
            ("Sift 2 cups flour", "2 cups | flour (Sift)"), ("8/10 apples", "8–10 | apples"),
        ])
    func places(line: String, expected: String) throws {
        #expect(try said(line) == expected)
    }

    @Test(
        "What belongs to an amount is read with it, and no word is dropped",
        arguments: [
            ("390g or 3.25 cups flour", "390 g | flour (or 3.25 cups)"),
            ("1 (6-oz) cup chocolate chips", "1 cup | chocolate chips (6-oz)"),
            ("300 g + some flour", "300 g | flour (+ some)"),
            ("3 + ¼ cup flour", "3¼ cups | flour"), ("1/4th cup butter", "¼ cup | butter"),
            ("one third cup vinegar", "⅓ cup | vinegar"), ("1# pasta", "1 lb | pasta"),
            ("2 or more peppers", "2 | peppers (or more)"), ("1.5- 2 lb beef", "1½–2 lb | beef"),
            ("A knob of butter", "1 | knob of butter"), ("1 x 400 g lentils", "400 g | lentils"),
            ("garlic 1 clove (5 g)", "1 clove | garlic"), ("eggs (3 eggs)", "3 | eggs"),
        ])
    func parts(line: String, expected: String) throws {
        #expect(try said(line) == expected)
    }

    @Test(
        "A count is told from the size behind it, and a fraction from a range",
        arguments: [
            ("2-16 oz can beans", "2 cans | beans (16 oz)"), ("1-2 lb beef", "1–2 lb | beef"),
            ("4-8 oz packages cream cheese", "4 packages | cream cheese (8 oz)"),
            ("2 can tomatoes", "2 cans | tomatoes"), ("1, 15 oz can corn", "1 can | corn (15 oz)"),
            ("2 * 8 oz cans soup", "2 cans | soup (8 oz)"),
            ("One 3-inch cinnamon stick", "1 | cinnamon stick (3-inch)"),
            ("1 - 1/2 cups milk", "1½ cups | milk"), ("3/2 cups milk", "1½ cups | milk"),
            ("11/4 cups milk", "1¼ cups | milk"), ("1.333 cups milk", "1⅓ cups | milk"),
            ("limes (1-2)", "1–2 | limes"), ("oil (quarter cup)", "¼ cup | oil"),
            ("Handful of mint", "1 handful | mint"),
        ])
    func counts(line: String, expected: String) throws {
        #expect(try said(line) == expected)
    }

    @Test(
        "Other languages have their own spellings",
        arguments: [
            ("fr", "1 demi-cuillère à soupe de levure", "½ tbsp | levure"),
            ("fr", "1 tasse et demi de lait", "1½ cups | lait"),
            ("it", "Vino bianco: mezzo bicchiere", "½ | bicchiere Vino bianco"),
            (
                "es", "sal, unos más según él esté aquí o allá",
                "none | sal, unos más según él esté aquí o allá"
            ),
            ("pl", "płaska łyżka majeranku", "1 tbsp | majeranku (płaska)"),
            ("de", "Bei Bedarf noch 2 EL Rum", "2 EL | Rum (Bei Bedarf noch)"),
            ("fr", "1 oignon et demi", "1½ | oignon"),
            ("fr", "1 litre 1/2 de lait", "1.5 l | lait"),
            ("es", "kilo y medio de tomates", "1.5 kg | tomates"),
            ("de", "2 m.-große Kartoffel(n)", "2 | mittelgroße Kartoffel(n)"),
            ("es", "Pechuga de pollo 2", "2 | Pechuga de pollo"),
            ("pl", "ok.950ml wody", "950 ml | wody"), ("de", "2 P. Hefe", "2 Pck | Hefe"),
        ])
    func languages(language: String, line: String, expected: String) throws {
        #expect(try said(line, in: language) == expected)
    }

    @Test("A food behind an apostrophe is recognised")
    func elision() throws {
        #expect(try said("un peu d'huile d'olive", in: "fr") == "none | un peu d'huile d'olive")
    }

    @Test(
        "A size, a kind or a part of the amount is not taken for the amount",
        arguments: [
            "rice paper (22cm)", "shrimp (2 per roll)", "flour 405", "a good amount of butter",
            "1 1/ 2 15- 15-ounce corn", "water to 500 g", "cream 30 %", "7x5-inch pastry",
            "cups of rice",
        ])
    func noAmount(line: String) throws {
        #expect(try said(line) == "none | " + line)
    }

    @Test(
        "Any mixture of numbers, signs and accented words is read, and can be scaled",
        arguments: SeededRandom.some(20))
    func mixtures(seed: SeededRandom) throws {
        var random = seed
        let language = try #require(["en", "es", "fr", "de"].randomElement(using: &random))
        let words = """
            1 2 400 000 1/2 ½ 1,5 0.333 2-3 99999999999999999999 x g cup ( ) , : + ~ / or half \
            about unos environ ca. serves für de juice éééééééé crème azúcar süß İ ’ 🍏 egg
            """.split(separator: " ")
        let lines = (0..<100).map { _ in
            let count = Int.random(in: 1...7, using: &random)
            return (0..<count).compactMap { _ in words.randomElement(using: &random) }
                .joined(separator: " ")
        }
        let list = try #require(file(lines.joined(separator: "\n- "), in: language).lists.first)
        var recipe = Recipe(name: nil)
        recipe.ingredients = list.drafts
        // Among such lines, the last ingredient may be taken for text, but it is kept.
        let kept = list.drafts.map(\.name) + [list.settings.note ?? ""]
        #expect(kept.contains { $0.contains("leek") })
        #expect(recipe.ingredients(for: 7).count == list.drafts.count)
    }

    @Test(
        "A part of one unit or package is no range",
        arguments: [
            ("½ a 400g tin tomatoes", "en", "½ tin | tomatoes (400g)"),
            ("1/2 of a 14 oz can beans", "en", "½ can | beans (14 oz)"),
            ("1/3 de una cucharada de sal", "es", "⅓ tbsp | sal"),
        ])
    func partOfOne(line: String, language: String, expected: String) throws {
        #expect(try said(line, in: language) == expected)
    }

    @Test(
        "A small spoon is a teaspoon, and brackets may touch a unit",
        arguments: [
            ("1 cucharada pequeña de comino", "es", "1 tsp | comino"),
            ("1 cucchiaio piccolo di sale", "it", "1 tsp | sale"),
            ("2 cuillières à soupe de sucre", "fr", "2 tbsp | sucre"),
            ("1 colher(sopa) de manteiga", "pt", "1 colher de sopa | manteiga"),
        ])
    func spoons(line: String, language: String, expected: String) throws {
        #expect(try said(line, in: language) == expected)
    }

    @Test(
        "Neither the pieces into which something is cut nor a plural is its amount",
        arguments: [
            ("Lemon, cut into 4", "en", "none | Lemon, cut into 4"),
            (
                "1 4- to 5-pound chicken, cut into 8 pieces", "en",
                "1 | 4 to 5-pound chicken, cut into 8 pieces"
            ),
            ("tranches de pain", "fr", "none | tranches de pain"),
        ])
    func noAmount(line: String, language: String, expected: String) throws {
        #expect(try said(line, in: language) == expected)
    }
}
