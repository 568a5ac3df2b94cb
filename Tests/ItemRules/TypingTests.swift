import Foundation
import TestSupport
import ItemRules
import ListCRDT
import PlainText
import Testing
import TextReading

let monday = CivilDate(daysSince1970: 20_514)  // 2026-03-02

@Suite("How a typed line is read")
struct TypingTests {
    private static let folder = Checkout.file("Tests/ItemRules")

    private func said(_ line: String) -> String {
        let (name, amount) = ItemDraft(line: Text(line)).said
        return amount.map { "\($0.words.string) | \(name.string)" } ?? name.string
    }

    @Test("Amounts and units are stored as earlier releases store them")
    func stored() throws {
        let text = try String(
            contentsOf: Self.folder.appending(path: "typed.json"), encoding: .utf8)
        let claims = try #require(try JSON(parsing: Text(text)).members)
        #expect(claims.count > 5)
        for row in claims.flatMap({ $0.1.elements ?? [] }).compactMap(\.elements) {
            let wanted = ItemDraft(
                name: row[1].string ?? "", target: row[2].integer, unit: row[3].string)
            #expect(ItemDraft(line: row[0].text ?? "") == wanted, "\(row[0].string ?? "")")
        }
    }

    @Test(
        "The lines of Tests/Imports have their names and amounts",
        arguments: [("", 61), ("handmade/", 8)])
    func samples(folder: String, count: Int) throws {
        let text = try String(
            contentsOf: Self.folder.appending(path: "../Imports/\(folder)typed.tsv"),
            encoding: .utf8)
        let rows = Text(text).lines.dropFirst().map { $0.split("\t") }
        #expect(rows.count == count)
        for row in rows {
            let draft = ItemDraft(typed: row[0], today: monday)
            if !folder.isEmpty, row[4] == "may stay", draft == ItemDraft(name: row[0].string) {
                continue
            }
            #expect(draft.said.name == (row[1] == "*" ? row[0] : row[1]), "\(row[0].string)")
            // The sum of two equal amounts is twice one of them, whatever their units.
            var expected = ItemDraft(name: "")
            expected.say(draft.said.name, Amount(field: row[2], unit: row[3]))
            let sums = [[expected, draft], [expected, expected]].map { drafts in
                ItemRow.all(drafts.map { Wish($0) }, today: monday).map(\.words.string)
            }
            #expect(sums[0] == sums[1], "\(row[0].string)")
        }
    }

    @Test(
        "Recipes have fractions, ranges, kitchen units and sizes of packages",
        arguments: [
            ("½ cucumber", "½ | cucumber"), ("half a lemon", "½ | lemon"),
            ("2-3 carrots", "2–3 | carrots"),
            ("1-1/2 cups milk", "1½ cups | milk"), ("2 to 3 tbsp. oil", "2–3 tbsp | oil"),
            ("1 (14 oz) can of beans", "1 can | beans (14 oz)"),
            ("100g/3½oz sugar", "100 g | sugar"),
            ("1 cup (240 ml) milk", "1 cup | milk"),
            ("2 x 400g tins tomatoes", "2 tins | tomatoes (400g)"),
            ("2 large cloves garlic", "2 cloves | garlic (large)"),
            ("a pinch of salt", "1 pinch | salt"),
            ("1 l avocado oil", "1 l | avocado oil"), ("1 Prise(n) Salz", "1 Prise | Salz"),
            ("3 Dosen Mais", "3 Dosen | Mais"),
            ("2 colheres (sopa) de azeite", "2 colheres de sopa | azeite"),
            ("⅓ de xícara de arroz", "⅓ xícara | arroz"),
            ("٢ ملعقة كبيرة سكر", "2 ملعقة كبيرة | سكر"),
            ("1 can opener", "1 | can opener"), ("2 cup holders", "2 | cup holders"),
            ("25g cake flour", "25 g | cake flour"), ("2 cups bone broth", "2 cups | bone broth"),
            ("flour 1½ cups", "1½ cups | flour"), ("0.3 cups rice", "0.3 cup | rice"),
            ("300 ml pot cream", "300 ml | pot cream"), ("tea bags 250 g", "250 g | tea bags"),
            ("50 ml oil for the pan", "50 ml | oil for the pan"),
            ("2 bin bags 30 l", "2 | bin bags 30 l"), ("bin bags 30 l x2", "2 | bin bags 30 l"),
        ])
    func recipes(line: String, wanted: String) { #expect(said(line) == wanted) }

    @Test(
        "In doubt the words stay as they were typed",
        arguments: [
            "call mum at 5", "box 2", "Psalms 23", "Windows 11", "2027 calendar", "10 am dentist",
            "14 March party",
            "1 lb 4 oz beef", "1 cup plus 2 tbsp flour", "2 x 4 lumber", "HDMI cable 2 m",
            "ibuprofen 400 mg",
            "pay Tom 20 pounds", "Three Musketeers", "a lamp", "1/2 inch screws", "5/12 dentist",
            "1,000 g rice",
            "99999999999999999999 eggs", "1/0 cake", "10 Downing Street", "6 pack beer",
            "bin bags 30 l", "60 l bin liners", "Müllbeutel 35l", "sacos do lixo 50 l",
            "backpack (40 l)", "kettlebell 12 kg", "cola 6x 330 ml",
        ])
    func doubt(line: String) { #expect(said(line) == line) }

    @Test(
        "A date at the end of a line is understood in every language",
        arguments: [
            ("water plants tomorrow", "water plants 2026-03-03"),
            ("2 kg apples for today", "apples 2026-03-02"),
            ("call Ana on Friday", "call Ana 2026-03-06"),
            ("bins every Tuesday", "bins 2026-03-03 P1W"),
            ("bins every monday", "bins 2026-03-02 P1W"),
            ("sheets every 2 weeks", "sheets 2026-03-02 P2W"),
            ("Blumen gießen morgen", "Blumen gießen 2026-03-03"),
            ("Müll jeden Dienstag", "Müll 2026-03-03 P1W"),
            ("Filter alle 3 Monate", "Filter 2026-03-02 P3M"),
            ("lixo todas as terças", "lixo 2026-03-03 P1W"),
            ("renda todos os meses", "renda 2026-03-02 P1M"),
            ("pizza na sexta-feira", "pizza 2026-03-06"),
            ("سقي غدًا", "سقي 2026-03-03"), ("غسل كل أسبوعين", "غسل 2026-03-02 P2W"),
            ("الفلتر كل ٣ أشهر", "الفلتر 2026-03-02 P3M"), ("USA Today", "USA Today"),
            ("tomorrow", "tomorrow"),
            ("cream for every day", "cream for every day"),
            ("Kaffee jeden morgen", "Kaffee jeden morgen"),
            ("Black Friday", "Black Friday"), ("", ""),
        ])
    func plans(line: String, wanted: String) {
        let draft = ItemDraft(typed: Text(line), today: monday)
        #expect(
            [draft.name, draft.due?.text, draft.repetition?.text].compactMap(\.self).joined(
                separator: " ") == wanted)
    }

    @Test("A pasted recipe loses its bullets and headings")
    func pasted() {
        let text: Text =
            "Ingredients\r\n## Dough\n• 200 g flour\r1. 2 eggs\n\nFor the sauce:\n---\n- [x] salt\n▢1 cup milk"
        let drafts = LineReader(.unspecified, today: monday).items(text, isRecipe: false).drafts
        #expect(drafts.map(\.name) == ["flour", "eggs", "salt", "milk"])
        #expect(
            drafts.map(\.target) == [200, 2, nil, 1]
                && drafts.map(\.checked) == [false, false, true, false])
    }

    @Test("Plus and minus go to round numbers")
    func steps() {
        let steps: [(Int64, String?, Bool, String)] = [
            (2, nil, true, "3"), (1, nil, false, "0"), (1, "kg", true, "1.5 kg"),
            (1, "kg", false, "900 g"), (2500, "mg", true, "3 g"),
            (120, "g", true, "150 g"), (1, "l", false, "750 ml"), (1, "cup", true, "2 cups"),
        ]
        for (target, unit, up, wanted) in steps {
            let next = Counted(target, unit).stepped(up: up)
            #expect(Amount(next.target, next.unit).words.string == wanted)
        }
    }

    @Test("A program's number alone may mean litres, but never grams for milligrams")
    func numberAlone() {
        #expect(Counted(2500, "ml").count(taking: 1) == 1000)
        #expect(Counted(2500, "mg").count(taking: 1) == 1)
        #expect(Amount(2500, "ml").unit(ofTarget: 3) == "l")
        #expect(Amount(2500, "mg").unit(ofTarget: 3) == "mg")
    }

    @Test("Singular and plural are one thing; other endings and accents are not")
    func sameness() {
        let same: Text = """
            banana/Bananas berry/berries cookie/cookies tomato/tomatoes peach/peaches quiche/quiches loaf/loaves
            Tomate/Tomaten Apfel/Äpfel Ei/Eier Zwiebel/Zwiebeln limão/limões pão/pães ovo/ovos بيضة/بيضات
            Käse/Ka\u{308}se chicken/chickens
            """
        let different: Text = "Ei/Eis Reis/Rei glass/glasses avô/avó Kuchen/Küche pan/pane Mais/Mai"
        for (pairs, isSame) in [(same, true), (different, false)] {
            for pair in pairs.words {
                let things = pair.split("/").map(Sameness.thing)
                #expect((things[0] == things[1]) == isSame, "\(pair.string)")
            }
        }
    }
}
