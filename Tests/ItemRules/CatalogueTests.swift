import ItemRules
import PlainText
import Testing

@Suite("What the catalogue recognises")
struct CatalogueTests {
    private func aisles(_ language: Language, _ names: Text) -> [String?] {
        let headings = Aisles.headings(language)
        return names.split(";").map {
            language.catalogue.find($0).map { headings[$0.aisle].string }
        }
    }

    @Test(
        "Every name means one good, in the aisle under which it stands",
        arguments: Language.all)
    func names(language: Language) {
        var seen: Set<Text> = []
        let file = language.groceries
        for (aisle, (key, goods)) in Catalogue.aisles.enumerated() {
            let lines =
                (goods.members ?? []).map { file["goods"][$0.0] }
                + (file["localGoods"][key].elements ?? [])
            for signed in lines.flatMap(\.names) {
                let name = signed.trimming { !$0.isLetter || $0.value >= 0x2000 }
                #expect(seen.insert(name.caseless).inserted, "\(name.string) is there twice")
                #expect(language.catalogue.find(name)?.aisle == aisle, "\(name.string)")
            }
        }
    }

    @Test("What people write is recognised by the word that says what it is")
    func recognised() {
        let cases: [(Language, String, Text)] = [
            (
                .english, "Fruit & vegetables",
                "tomato;Cherry Tomatoes;fresh basil;apples/pears;🍎 apples"
            ),
            (.english, "Dairy & eggs", "oat milk"), (.english, "Tins & jars", "tuna in oil"),
            (.english, "Household", "bin bags 30 l;bin bags 30l;60 l bin liners"),
            (.german, "Haushalt", "Müllbeutel 35 l"), (.english, "Frozen", "frozen peas"),
            (.english, "Sweets & snacks", "cookie"),
            (.german, "Milchprodukte & Eier", "Bio-Milch;Milch 3,5 %"),
            (.german, "Obst & Gemüse", "Kirschtomate;Tomaten für Pizza;Apfel"),
            (.german, "Tiefkühlkost", "TK-Himbeeren"), (.german, "Brot & Gebäck", "Dinkelbrot"),
            (.portuguese, "Fruta e legumes", "limão"), (.portuguese, "Pão e pastelaria", "pães"),
            (.portuguese, "Laticínios e ovos", "leite meio gordo;ovos biológicos"),
            (.arabic, "فواكه وخضروات", "الطماطم;تفاحة"), (.arabic, "خبز ومعجنات", "خبز أسمر"),
        ]
        for (language, aisle, names) in cases {
            #expect(Set(aisles(language, names)) == [aisle], "\(names.string)")
        }
    }

    @Test("What only looks like groceries is not taken for any")
    func others() {
        let cases: [(Language, Text)] = [
            (.english, "eggplant parm recipe;coffee machine;rice cooker;wifi code;oil change"),
            (.english, "water the plants;bread and milk;part 3;;and;(,/"),
            (.german, "Küche;Ausweis;Dokumente;Katze füttern;Zentrum;Reisepass;Video"),
            (.portuguese, "mães;carta de condução;passaporte"), (.arabic, "جواز السفر;هاتف"),
        ]
        for (language, names) in cases {
            #expect(Set(aisles(language, names)) == [nil], "\(names.string)")
        }
    }

    @Test("Typing suggests the commonest good first, by the name that was begun")
    func suggestions() {
        let english = Language.english.catalogue
        #expect(english.suggestions(for: "tom").first == "tomatoes")
        #expect(english.suggestions(for: "courg").contains("courgettes"))
        #expect(english.suggestions(for: "zucc").contains("zucchini"))
        #expect(english.suggestions(for: " ").isEmpty)
    }
}
