import ItemRules
import ListCRDT
import PlainText
import Testing
import TextReading

extension Language: CustomTestStringConvertible {
    package var testDescription: String { code.string }

    static let (portuguese, german, arabic) = (builtIn[1], builtIn[2], builtIn[3])
}

@Suite("Typing in a language that is not built in")
struct LanguageTests {
    /// A Saturday.
    private let today = CivilDate(daysSince1970: 20_820)

    private func read(_ code: Text, _ line: Text, _ kind: ListKind) throws -> PastedItems {
        let language = try #require(Language.named(code))
        return Language.typing(in: language) {
            LineReader(kind, today: today).items(line)
        }
    }

    @Test("Amounts are stored in units that every release knows")
    func amounts() throws {
        let cases: Text = """
            fr|2 c. à soupe de sucre|2 tbsp|sucre
            fr|1/2 cuillère à café de sel|½ tsp|sel
            fr|3 gousses d’ail|3 cloves|ail
            fr|2 à 3 carottes|2–3|carottes
            fr|2 verres de lait|2 verres|lait
            fr|½ verre de lait|½|verre de lait
            fr|2 boîtes de pêches|2 cans|pêches (en conserve)
            fr|4 épices||4 épices
            fr|2 EL Zucker|2 EL|Zucker
            es|media taza de leche|½ cup|leche
            es|dos huevos|2|huevos
            es|bolsas de basura 30 l||bolsas de basura 30 l
            it|500 g di farina|500 g|farina
            it|2 etti di prosciutto|200 g|prosciutto
            it|1 cucchiaio raso di sale|1 tbsp|sale (raso)
            it|Farina 00||Farina 00
            nl|2 el olijfolie|2 tbsp|olijfolie
            nl|een pond gehakt|500 g|gehakt
            pl|20 dag sera|200 g|sera
            pl|2 lyzki cukru|2 tbsp|cukru
            pl|mąka - 1,5 szklanki|1½ cups|mąka
            """
        for row in cases.lines.map({ $0.split("|") }) {
            let said = try read(row[0], row[1], .shopping).drafts[0].said
            #expect([said.amount?.words.string ?? "", said.name.string] == row[2...].map(\.string))
        }
    }

    @Test("Tasks lose their dates, and keep their other words")
    func dates() throws {
        let cases: Text = """
            fr|sortir le chien tous les mardis à 19h|sortir le chien 2027-01-05 19:00 P1W
            fr|dentiste le 9 juin à 16 h 30|dentiste 2027-06-09 16:30
            fr|photos de lundi|photos de lundi
            fr|appeler Léa après-demain|appeler Léa 2027-01-04
            es|basura cada martes a las 19:00|basura 2027-01-05 19:00 P1W
            es|ir a la tienda mañana a las 5 de la tarde|ir a la tienda 2027-01-03 17:00
            es|cita mañana a las 5 y media|cita mañana a las 5 y media
            it|veterinario venerdì alle 16:00|veterinario 2027-01-08 16:00
            it|pagare il gas tra 3 giorni|pagare il gas 2027-01-05
            nl|vuilnis elke dinsdag om 19 uur|vuilnis 2027-01-05 19:00 P1W
            nl|planten om de twee weken|planten 2027-01-02 P2W
            pl|śmieci co wtorek o 19:00|śmieci 2027-01-05 19:00 P1W
            pl|zadzwonić do banku w środę|zadzwonić do banku 2027-01-06
            """
        for row in cases.lines.map({ $0.split("|") }) {
            let task = try read(row[0], row[1], .tasks).drafts[0]
            let parts = [task.name, task.due?.text, task.time?.text, task.repetition?.text]
            #expect(parts.compactMap(\.self).joined(separator: " ") == row[2].string)
        }
    }

    @Test("A pasted recipe has its servings, and no water to buy")
    func recipe() throws {
        let items = try read(
            "fr", "Crêpes\nPour 4 personnes\n250 g de farine\n10 cl d'eau tiède", .shopping)
        #expect(items.recipe?.servings == 4 && items.drafts.map(\.name) == ["farine"])
    }

    @Test("Rows, sums and products do not depend on the typist's language", arguments: Language.all)
    func stored(language: Language) {
        let names = [
            "½ tasse de lait", "1/2 kg di mele", "2 à 3 pommes", "pół cytryny", "½ el zout",
            "jajek", "jajka",
        ]
        let drafts =
            names.map { ItemDraft(name: $0) }
            + ["dag", "g", "c", "cup", "tbsp", "łyżki", "ons"].map {
                ItemDraft(name: "x", target: 2, unit: $0)
            }
        let wishes = drafts.enumerated().map {
            Wish(id: Identifier(high: 1, low: UInt64($0.offset)), $0.element)
        }
        func meaning() -> [[Text]] {
            [drafts.map(\.thing)]
                + ItemRow.all(wishes, today: today, kind: .shopping).map {
                    [$0.name] + $0.amounts.map(\.words)
                }
        }
        #expect(Language.typing(in: language, meaning) == meaning())
    }

    @Test("Other languages' forms join rows, and change no name of a built-in language")
    func forms() {
        #expect(Sameness.thing("Jajek") == Sameness.thing("jajko"))
        #expect(Sameness.thing("pommes de terre") == Sameness.thing("pomme de terre"))
        let plurals = Array(Plurals.goods.anywhere) + Array(Plurals.goods.alone)
        let names =
            Language.builtIn.flatMap { $0.catalogue.names.map(\.shown.caseless) }
            + plurals.flatMap { [$0.key, $0.value] }
        #expect(names.filter { Plurals.forms[$0] ?? $0 != $0 }.map(\.string) == [])
    }

    @Test("An item's own language decides its aisle, and the list's headings stay")
    func aisles() {
        func sort(_ name: String, _ language: String?, beside: [ItemDraft] = []) -> ItemDraft {
            var draft = ItemDraft(name: name)
            draft.language = language
            return Aisles.sorting([draft], beside: beside.map { Wish($0) }, kind: .shopping)[0]
        }
        let (milk, lait) = (sort("milk", nil), sort("lait", "fr"))
        #expect(sort("raisins", "fr", beside: [milk]).category == "Fruit & vegetables")
        #expect(sort("raisins", nil, beside: [milk]).category != "Fruit & vegetables")
        #expect(
            lait.category != milk.category
                && sort("butter", nil, beside: [lait]).category == lait.category)
        #expect(sort("beurre", nil, beside: [milk]).category == nil)
        #expect(sort("beurre", nil, beside: [lait]).language == "fr")
        #expect(sort("crème à 30 %", "fr").category == lait.category)
        #expect(ListKind(proposedFor: [lait, sort("beurre", "fr")], named: "") == .shopping)
        #expect(sort("Milch", nil, beside: [milk]).language == "de")
    }
}
