import ItemRules
import PlainText
import Testing

@Suite("The categories that items get by themselves")
struct AisleTests {
    /// Items are `name[=category]`, with semicolons between them.
    private func sorted(_ lines: Text, among items: Text = "") -> [String?] {
        let listed: [Aisles.Listed] = items.split(";").filter { !$0.isEmpty }.map {
            ($0.split("=")[0], $0.cut(at: "=")?.tail)
        }
        return Aisles.sorting(lines.split(";").map(ItemDraft.init(line:)), among: listed).map(
            \.category)
    }

    @Test("A listed item of the same thing decides, and a given category stays")
    func listed() {
        let items: Text = "Egg=Cellar;Eggs=Fridge;egg;½ cucumber=Box;Äpfel=Korb"
        #expect(
            sorted("6 eggs;cucumbers;Apfel;milk", among: items) == ["Fridge", "Box", "Korb", nil])
        let given = [
            ItemDraft(name: "milk", category: "Mine"), ItemDraft(name: "tea", category: ""),
        ]
        #expect(Aisles.sorting(given, among: [("milk", "Fridge")]) == given)
    }

    @Test("Without headings, the language is the one that knows the name")
    func languages() {
        let cases: [(Text, String?)] = [
            ("2% milk", "Dairy & eggs"), ("Butter", "Dairy & eggs"),
            ("Dinkelbrot", "Brot & Gebäck"),
            ("leite meio gordo", "Laticínios e ovos"), ("تفاح", "فواكه وخضروات"),
            ("½ onion, chopped", "Fruit & vegetables"), ("passport", nil), ("banana slicer", nil),
            ("", nil),
        ]
        for (name, aisle) in cases { #expect(sorted(name) == [aisle], "\(name.string)") }
        #expect(Set(sorted("Milch;Butter")) == ["Milchprodukte & Eier"])
    }

    @Test("A list has one heading for an aisle, and new ones are in its language")
    func headings() {
        let german = sorted("yoghurt;bread;Paprika", among: "Milch=Milchprodukte & Eier")
        #expect(german == ["Milchprodukte & Eier", "Brot & Gebäck", "Obst & Gemüse"])
        #expect(sorted("rolls;paprika", among: "bread=Bakery") == ["Bakery", "Spices & sauces"])
    }

    @Test("Lists that are not for shopping, or are sorted in another way, are left alone")
    func leftAlone() {
        #expect(sorted("sunscreen", among: "passport;charger;toothbrush;socks;tickets") == [nil])
        #expect(sorted("milk", among: "kombucha;something odd") == ["Dairy & eggs"])
        #expect(sorted("eggs", among: "milk=Monday;bread=Tuesday") == [nil])
    }
}
