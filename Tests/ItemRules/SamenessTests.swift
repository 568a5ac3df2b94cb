import Foundation
import ItemRules
import PlainText
import Testing

@Suite("Which names are one thing")
struct SamenessTests {
    private func expect(same: Bool, _ pairs: Text) {
        for pair in pairs.lines.flatMap({ $0.split(";") }) {
            let things = pair.split("/").map(Sameness.thing)
            #expect((things[0] == things[1]) == same, "\(pair.string)")
        }
    }

    @Test("A letter is the same in either case, and with its accents apart")
    func letters() {
        expect(
            same: true, "mąka/ma\u{328}ka;Șuncă/șuncă;şuncă/șuncă;PHỞ/phở;Ґава/ґава;ΈΛΑΙΟΣ/έλαιος")
        expect(same: false, "mąka/maka;мой/мои")
        let ranges = [
            0xC0...0x17F, 0x1A0...0x1A1, 0x1CD...0x21F, 0x386...0x3CE, 0x400...0x4BF,
            0x1E00...0x1EF9,
        ]
        for letter in ranges.joined().compactMap({ Unicode.Scalar($0) }).map(String.init) {
            let apart = letter.decomposedStringWithCanonicalMapping
            guard apart.unicodeScalars.count > 1, letter != "ẛ" else { continue }
            #expect(Text(letter).caseless == Text(apart.lowercased()).caseless, "\(letter)")
        }
    }

    @Test("Singular and plural are one for goods alone, and synonyms never")
    func number() {
        expect(
            same: true,
            """
            egg/Eggs;red onion/red  onions;bell pepper/bell peppers;bin bag 30 l/bin bags 30 l
            Kirschtomate/Kirschtomaten;Batterie/Batterien;cebola roxa/cebolas roxas;date/dates
            apple for Luca/apples for Luca;onions, chopped/onion (sliced);بيض/بيضات
            """)
        expect(
            same: false,
            """
            pepper/peppers;gift for Luca/gift for Lucas;gift for Olive/gift for Olives;screw/screws
            Buch für Olive/Buch für Oliven;check the date/check the dates;courgettes/zucchini
            tomatoes/tomatoes, canned;tomatoes/chopped tomatoes;milk/milk, lactose-free
            """)
    }

    @Test("Every plural is of a word that the catalogue has")
    func known() {
        let words = Language.all.map { language in
            let catalogue = language.catalogue
            return (catalogue, Set(catalogue.names.flatMap { catalogue.key($0.shown).words }))
        }
        for (plural, one) in Array(Plurals.goods.anywhere) + Array(Plurals.goods.alone) {
            let isKnown = words.contains { catalogue, words in
                [plural, one].contains {
                    words.contains(catalogue.key($0)) || catalogue.find(whole: $0) != nil
                }
            }
            #expect(isKnown, "\(plural.string)")
            #expect(Sameness.thing(plural) == Sameness.thing(one), "\(plural.string)")
        }
    }

    @Test("No two goods of the catalogue are one thing", arguments: Language.all)
    func apart(language: Language) {
        var goods: [Text: Int] = [:]
        for name in language.catalogue.names {
            let other = goods.updateValue(name.good, forKey: Sameness.thing(name.shown))
            #expect(other == nil || other == name.good, "\(name.shown.string)")
        }
    }

    @Test("A name loses its preparation, and nothing else")
    func bare() {
        // Each is cut at its bar, if it has one.
        let names: Text = """
            Onions|, finely chopped;onions|, peeled, and cut into rings;onions| (peeled, diced)
            garlic|, minced;beans (14 oz)|, drained;tomatoes, canned|, drained;salt|, to taste
            Zwiebeln|, fein gewürfelt;cebolas|, cortadas em rodelas;sal| (q.b.);بصلة|، مقشرة ومفرومة
            beef, minced;carne (picada);coffee, ground;cream, thin;onions,;, chopped;(sliced);)
            onions (red, chopped);onions (red, chopped;ham, sliced by Ana
            """
        for name in names.lines.flatMap({ $0.split(";") }) {
            #expect(
                Sameness.bare(name.replacing("|", with: "")).string == name.split("|")[0].string)
        }
    }

    @Test("Spoons convert")
    func spoons() {
        let lines: [Text] = ["1 tbsp oil", "1 tsp oil", "1 EL Senf", "½ TL Senf"]
        let rows = ItemRow.all(lines.map { Wish(ItemDraft(line: $0)) }, today: monday)
        #expect(rows.map(\.words.string) == ["4 tsp oil", "3½ TL Senf"])
    }

    @Test("Kitchen measures are those by which no shop sells")
    func kitchenMeasures() {
        for unit in Text("tbsp TL cups Prise cloves colheres Msp كوب drops").words {
            #expect(ItemUnit(stored: unit).isKitchenMeasure, "\(unit.string)")
        }
        for unit in Text("dozen dúzia pints quart gallon Pfund kg ml cans crates").words + [""] {
            #expect(!ItemUnit(stored: unit).isKitchenMeasure, "\(unit.string)")
        }
    }
}
