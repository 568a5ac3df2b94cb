import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing
import TextReading

@Suite("A recipe that has lost its formatting")
struct RecipeCopyTests {
    private static let cake = """
        # Lemon Cupcakes

        Serves 4

        ## Ingredients

        ### Cupcakes

        - 200 g flour, sifted twice and then left in a warm place for about an hour or more
        - 2 eggs
        - Salt

        ### Bourbon Glaze

        - 100 g sugar
        - 1 lemon

        ## Method

        1. Beat the eggs with the flour until the batter is smooth and has no lumps in it at all.
        2. Fill the cases to two thirds, and put them in the middle of an oven that is very hot.
        3. Bake for 20 minutes, and let them cool on a rack before you pour the glaze over them.
        """

    private static func copied(_ lines: [String]) -> [String] {
        lines.map { $0.replacing(#/^(#+|-) /#, with: "") }
    }

    private static func wrapped(_ line: String) -> [String] {
        guard line.count > 72, let space = line.prefix(73).lastIndex(of: " ") else { return [line] }
        return [String(line[..<space])] + wrapped(String(line[space...].dropFirst()))
    }

    private static var forms: [String] {
        let lines = cake.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let forms = [
            lines, copied(lines), copied(lines).filter { !$0.isEmpty }, lines.flatMap(wrapped),
            copied(lines).flatMap(wrapped),
        ]
        return forms.map { $0.joined(separator: "\n") }
    }

    private func ingredients(_ reader: FileReader) -> [String] {
        reader.lists.flatMap(\.drafts).map {
            [$0.said.amount?.words ?? "", $0.said.name].phrase.string
        }
    }

    @Test(
        "Without its marks or gaps, or with broken lines, it says the same once its groups are labelled",
        arguments: forms)
    func same(text: String) throws {
        let lines = Text(text).lines
        let groups = lines.indices.filter { ["Cupcakes", "Bourbon Glaze"].contains(lines[$0]) }
        let reader = read(Array(text.utf8), "a.txt") {
            $0.corrections = groups.map { LineCorrection($0 + 1, label: .heading) }
        }
        let list = try #require(reader.lists.first)
        #expect(list.name == "Lemon Cupcakes")
        #expect(list.settings.servings == 4)
        #expect(
            ingredients(reader) == [
                "200 g flour, sifted twice and then left in a warm place for about an hour or more",
                "2 eggs", "Salt", "100 g sugar", "1 lemon",
            ])
        #expect(
            list.drafts.map(\.category) == [
                "Cupcakes", "Cupcakes", "Cupcakes", "Bourbon Glaze", "Bourbon Glaze",
            ])
    }

    @Test(
        "An ingredient without an amount is no heading, and no part of the line above",
        arguments: ["Dry mustard", "Tabasco sauce", "Chicken broth", "Gochujang", "parsley"])
    func kept(line: String) {
        let long = "2 leeks, washed very well and cut into rings as thin as you can make them"
        for above in ["", long + "\n"] {
            let text = "Soup\nIngredients\n\(above)\(line)\n2 eggs\n1 onion\nMethod\nBoil it all."
            #expect(ingredients(read(Array(text.utf8), "a.txt")).contains(line))
        }
    }

    @Test(
        "A line that was cut off goes on below",
        arguments: [
            ("1 onion\n, finely chopped", "1 onion, finely chopped"),
            ("1 cup plus\n2 tbsp flour", "1 cup plus 2 tbsp flour"),
            ("2 potatoes, cut into\nbite-sized pieces", "2 potatoes, cut into bite-sized pieces"),
            ("2 cans beans, drained and\nrinsed", "2 cans beans, drained and rinsed"),
            ("2 celery\n sticks, chopped", "2 celery sticks, chopped"),
            ("800\ng\ntomatoes", "800 g tomatoes"),
            ("1 onion\nfinely chopped", "1 onion, finely chopped"),
            ("2 eggs\nMakes 8\" pie", "2 eggs"),
            ("2 eggs\n\nCream\n1. Beat the eggs.", "2 eggs"),
        ])
    func cutOff(lines: String, expected: String) {
        let text = "Pie\nIngredients\n100 g butter\n\(lines)\n\n2. Bake it for 20 minutes."
        #expect(ingredients(read(Array(text.utf8), "a.txt")) == ["100 g butter", expected])
    }

    @Test(
        "A first line that names the dish is the name, and a first ingredient is not",
        arguments: [
            ("Pancakes\n\n2 eggs\n", "a.txt", "Pancakes"),
            ("Pancakes (5 min)\nIngredients\n", "a.txt", "Pancakes (5 min)"),
            ("---\ntitle: \"Pie # 2\"\n---\n", "a.md", "Pie # 2"),
            ("---\ntitle: \"Pie\" # of your recipe\n---\n", "a.md", "Pie"),
            ("flour\n\neggs\n\n", "waffles.txt", nil),
        ] as [(String, String, String?)])
    func name(opening: String, file: String, expected: String?) throws {
        let text = opening + "100 g butter\n1 tsp salt\n\nMethod\nBake it for 20 minutes."
        #expect(try #require(read(Array(text.utf8), file).lists.first).name == expected)
    }

    @Test(
        "A list is no recipe",
        arguments: [
            "milk\n2 leeks\nbread\nwashing powder", "Call the dentist\nCut the hedge\nbuy milk",
            "# Car\n- 2 cones\n- 1 jack\n\n## Advice\n1. Check the tyres for 10 minutes.\n2. Fill the tank.\n3. Cover the load.",
        ])
    func list(text: String) {
        #expect(read(Array(text.utf8), "a.txt").lists.map(\.settings.kind) == [.unspecified])
    }

    @Test(
        "The first and the last ingredients need no amount",
        arguments: [
            (
                "Tortilla\nIngredientes\n6 huevos\n1 cebolla\nSal al gusto\nPara acompañar\nPan\nPimientos\nCómo hacer tortilla de patatas\nBatimos los huevos y cuajamos en la sartén.",
                5
            ),
            (
                "Tiramisù\nIngredienti\nMascarpone 750 g\nZucchero 120 g\nPer decorare\nCacao amaro in polvere q.b.\nPreparazione\nMontate i tuorli con lo zucchero.",
                3
            ),
            (
                "شوربة العدس\nالمكونات\nكوب عدس أحمر\n2 جزر\nطريقة التحضير\nيطبخ لمدة 30 دقيقة ثم يخلط.",
                2
            ),
            (
                "> Chili\n>\n> 2 lb beef\n> 1 tsp cumin\n> sour cream\n>\n> Simmer the beef for 2 hours.",
                3
            ),
            (
                "Soup\n\n2 leeks\n1 tbsp oil\nsalt\n1 cup milk\n In a large pot, fry the leeks until they are soft, and add the milk.",
                4
            ),
        ])
    func ends(text: String, count: Int) throws {
        let list = try #require(read(Array(text.utf8), "a.txt").lists.first)
        #expect(list.drafts.count == count)
        #expect(list.drafts.allSatisfy { $0.note.isNil })
        #expect(list.settings.kind == .recipe)
    }

    @Test("A packing list with a heading and steps is no recipe")
    func packing() {
        let text =
            "Valise\n3 t-shirts\n2 pantalons\nbrosse à dents\ncrème solaire\nPréparation\nArroser les plantes\nFermer le gaz"
        let reader = read(Array(text.utf8), "a.txt")
        #expect(reader.lists.map(\.settings.kind) == [.unspecified])
    }
}
