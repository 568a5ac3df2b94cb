import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing
import TextReading

@Suite("Kinds of lists in files")
struct KindFileTests {
    @Test(
        "Kinds, times and sections are read back", arguments: FileFormat.allCases,
        [FileWriter.Style.app, .commandLine])
    func roundTrip(format: FileFormat, style: FileWriter.Style) throws {
        let cases: [(ListSettings, Text)] = [
            (ListSettings(kind: .tasks), "call\ncall\n3 letters every Friday at 4pm"),
            (ListSettings(kind: .packing), "Adult:\n3 shirts\nChild:\n6 shirts"),
            (
                ListSettings(kind: .recipe, servings: 4, note: "Whisk.\n\n# Fry, then eat."),
                "2 eggs\n200 g flour"
            ),
        ]
        for (settings, typed) in cases {
            let drafts = LineReader(settings.kind, today: today).items(typed).drafts
            var list = FileList(name: "Home", wishes: drafts.map { Wish($0) })
            list.settings = settings
            let text = FileWriter(style, today: today).write([list], as: format).string
            let back = try #require(
                read(Array(text.utf8), format == .csv ? "a.csv" : "a").lists.first, "\(text)")
            #expect(back.drafts.map(\.changes) == drafts.map(\.changes), "\(text)")
            #expect(
                back.settings.kind
                    == (format == .text && settings.kind != .recipe ? .unspecified : settings.kind))
            #expect(back.settings.servings == settings.servings)
            #expect(back.settings.note == (format == .csv ? nil : settings.note))
        }
    }

    @Test("A saved page gives its recipe")
    func page() throws {
        let html = """
            <!DOCTYPE html><script type="application/ld+json">{broken</script>
            <script type="application/ld+json">{"@graph": [{"@type": "WebSite", "name": "Site"}, {"@type": ["Recipe"],
            "name": "Mac &amp; cheese", "recipeYield": ["4", "4 bowls"], "recipeIngredient": ["200 g pasta", "&frac12; cup milk"],
            "recipeInstructions": [{"name": "Sauce", "itemListElement": [{"name": "Stir", "text": "<p>Stir
            well.</p>"}]}]}]}</script>
            """
        let list = try #require(read(Array(html.utf8), "page.html").lists.first)
        #expect(list.name == "Mac & cheese" && list.drafts.map(\.name) == ["pasta", "½ cup milk"])
        let original = try #require(list.settings.original)
        let again = try #require(read(Array(original.utf8), "") { $0.kind = .recipe }.lists.first)
        #expect(again.name == list.name && again.drafts == list.drafts)
        #expect(again.settings.changes == list.settings.changes)
        let settings = ListSettings(
            kind: .recipe, servings: 4, note: "Sauce:\nStir well.", original: original)
        #expect(list.settings.changes == settings.changes)
    }
}
