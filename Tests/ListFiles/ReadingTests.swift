import Foundation
import TestSupport
import ItemRules
import Larder
import ListCRDT
import ListFiles
import PlainText
import Testing
import TextReading

let today = CivilDate(daysSince1970: 20_813)  // 2026-12-26
let samples = Checkout.file("Tests/Imports")

func sample(_ name: String) throws -> [UInt8] {
    [UInt8](try Data(contentsOf: samples.appending(path: name)))
}

func read(_ bytes: [UInt8], _ name: String, _ choose: (inout FileOptions) -> Void = { _ in })
    -> FileReader
{
    var options = FileOptions(today: today)
    choose(&options)
    return .converting(bytes, named: name, options: options, from: nil, language: options.language)
}

/// The items in one line, then the notices; or the problem.
func told(
    _ text: String, _ name: String, _ choose: (inout FileOptions) -> Void = { _ in }
) -> String {
    let reader = read(Array(text.utf8), name, choose)
    if let problem = reader.problem { return "\(problem.code.rawValue) \(problem.row ?? 0)" }
    let lists = reader.lists.map { list in
        let items = list.drafts.map {
            ($0.checked ? "✓" : "") + ItemLine.words($0, assignee: nil).string
        }
        return (list.name.map { "\($0): " } ?? "") + items.joined(separator: "; ")
    }
    return lists.joined(separator: " / ")
        + reader.notices.map { " !\($0.code.rawValue)" }.joined()
}

@Suite("Reading files")
struct ReadingTests {
    @Test(
        "Each file of Tests/Imports makes its lists, or is refused",
        arguments: [("", 27), ("handmade/", 12), ("outlines/", 12)])
    func imports(folder: String, count: Int) throws {
        let files = try #require(
            try JSON(parsing: Text(bytes: Bytes(try sample(folder + "expected.json")))).members)
        #expect(files.count == count)
        let refused: [Text: FileProblem] = [
            "blank.csv": .noItems, "backup-cut.json": .cutOff, "open-quote.csv": .openQuote,
        ]
        for (name, expected) in files {
            let reader = read(try sample(folder + name.string), name.string)
            let lists = refused[name] == nil ? expected["lists"].elements ?? [] : []
            #expect(
                reader.problem?.code == refused[name] && reader.lists.count == lists.count,
                "\(name.string)")
            for (list, wanted) in zip(reader.lists, lists) {
                #expect(wanted["name"].isNull || list.name == wanted["name"].string)
                let drafts = (wanted["items"].elements ?? []).enumerated().map { index, item in
                    var draft = ItemDraft(
                        name: "", note: item["note"].string, category: item["category"].string)
                    draft.say(
                        item["name"].text ?? "",
                        Amount(field: item["amount"].written(), unit: item["unit"].text ?? ""))
                    (draft.checked, draft.due) = (
                        item["checked"].isTrue, item["due"].string.flatMap { CivilDate($0) }
                    )
                    // These files' labels leave out what is not judged.
                    if folder == "outlines/", let found = list.drafts.dropFirst(index).first {
                        (draft.repetition, draft.language) = (found.repetition, found.language)
                        (draft.category, draft.note) = (
                            draft.category ?? found.category, draft.note ?? found.note
                        )
                    }
                    return draft
                }
                #expect(list.drafts == drafts, "\(name.string)")
                let rows = ItemRow.all(list.wishes, today: today)
                #expect(rows.count == drafts.count, "\(name.string) has a row for each item")
            }
        }
    }

    @Test(
        "Tables are read as people make them, and nothing is guessed or dropped silently",
        arguments: [
            ("Thingy,Quantity\nnails,1\nglue,2", "nails (0 of 1); glue (0 of 2) !columns_guessed"),
            (
                "List;Artikel;Menge;Erledigt\rA;Äpfel;2 kg;ja\rB;Milch;1,5 l;\rA;'=x;;",
                "A: ✓Äpfel (0 of 2 kg); =x / B: Milch (0 of 1500 ml)"
            ),
            ("```csv\nItem,Qty\ntea,2\n```\n", "tea (0 of 2)"),
            ("Foo,Bar\nnails,1", "nails (0 of 1) !columns_guessed !row_left_out"),
            ("Item,Price\ntea,2", "tea !column_left_out"),
            ("Item,Qty\n,3\ntea,\nTotal,3", "tea !row_left_out"),
            ("Item,Qty,Due\nsalt,a pinch,soon", "salt – Qty: a pinch\nDue: soon !kept_in_note"),
            ("Item,Amount (g)\nrice,\"1,500\"\ntea,2.5", "rice (0 of 1500 g); tea (0 of 2500 mg)"),
            ("Item,Qty,Unit\nflour,1.5,cups\nlemon,1/2,", "1½ cups flour; ½ lemon"),
            ("Item;Qty\nrice;1.500", "ambiguous_number 2"),
            ("Item,Due\na,03/04/2027", "ambiguous_date 2"),
            ("Item,Due\na,03/04/2027\nb,3/24/27", "a, due 2027-03-04; b, due 2027-03-24"),
            ("nome;data\na;03/04/2027", "a, due 2027-04-03 !day_first"),
            (
                "Aufgabe;Fällig\na;Mo, 3. Mai 2027\nb;3.4.27 18:00\nc;46400",
                "a, due 2027-05-03; b, due 2027-04-03 18:00; c, due 2027-01-13"
            ),
            ("الاسم؛الكمية؛تم\nخبز؛٣؛نعم", "✓خبز (0 of 3)"),
            (",Item\nTRUE,tea\nFALSE,jam\nFALSE,", "✓tea; jam"),
            ("Item,Qty,Unit\noil,0,5,l", "extra_cells 2"), ("a;b\nc;d", "no_name_column 0"),
            ("Item,Note\na,\"x\nb,\"y\"", "open_quote 2"),
            ("Item,Note\n\"Dune\" book,x", "\"Dune\" book – x"),
            (
                "2 kg apples,bread,Bread\n\n\"jam, red\"",
                "apples (0 of 2 kg); bread / jam, red !list_a_line"
            ),
            ("Item,Note\na," + String(repeating: "x", count: 10_001), "too_long 2"),
        ])
    func tables(text: String, wanted: String) { #expect(told(text, "file.csv") == wanted) }

    @Test(
        "Text far past the limits is refused before its lines are read",
        arguments: ["a.txt", "a.csv"])
    func farTooLarge(name: String) {
        #expect(told("tea\n" + String(repeating: "x ", count: 1 << 20), name) == "too_long 2")
        // The long name would be found first if the lines were read.
        let start = "Item\n" + String(repeating: "x", count: 501)
        #expect(told(start + String(repeating: "\ntea", count: 100_001), name) == "too_many 0")
    }

    @Test("So are indented lines and headings")
    func farTooMany() {
        #expect(told(String(repeating: "  tea\n", count: 100_001), "a.txt") == "too_many 0")
        #expect(told(String(repeating: "# tea\n", count: 100_001), "a.md") == "too_complex 0")
    }

    @Test("Options say what a file leaves open")
    func options() {
        #expect(told("Item;Qty\nrice;1.500", "a.csv") { $0.decimal = .comma } == "rice (0 of 1500)")
        #expect(told("Item,Due\na,03/04/2027", "a.csv") { $0.dates = .dmy } == "a, due 2027-04-03")
        #expect(told("a;b\nc;d", "a.csv") { $0.columns = [.note, .name] } == "b – a; d – c")
        #expect(
            told("tea, green\njam, red", "a.txt") { $0.layout = .lines } == "tea, green; jam, red")
    }

    @Test(
        "Text, calendars and the JSON of other programs are told by their content",
        arguments: [
            (
                "1 onion, diced\n2 carrots, sliced",
                "onion, diced (0 of 1); carrots, sliced (0 of 2)"
            ),
            ("2 kg pears\n[x] tea", "pears (0 of 2 kg); ✓tea"),
            ("milk\n[x] tea\njam", "milk; ✓tea; jam"),
            ("Fruit\n  apples\n  pears", "apples #Fruit; pears #Fruit"),
            (
                "- [ ] fix bug #12 for @mum\n- [ ] butter – 250 g",
                "fix bug #12 for @mum; butter (0 of 250 g)"
            ),
            (
                "(A) Call +work rec:2w due:2027-01-05",
                "Call +work, due 2027-01-05, every 2 weeks after it was done – (A)"
            ),
            (
                "TYPE,CONTENT,DATE\nsection,Fruit,\ntask,2 kg apples,every 15th\nnote,ripe,\ntask,* limes,today at 9",
                "apples (0 of 2 kg) #Fruit, due 2027-01-15, every month – ripe; limes #Fruit, due 2026-12-26 09:00"
            ),
            (
                "BEGIN:VCALENDAR\nBEGIN:VEVENT\nEND:VEVENT\nBEGIN:VTODO\nSUMMARY:bi\n ns\nRRULE:FREQ=WEEKLY;INTERVAL=2\nEND:VTODO\nEND:VCALENDAR",
                "bins, every 2 weeks !row_left_out"
            ),
            (
                "BEGIN:VCALENDAR\nBEGIN:VTODO\nSUMMARY:bins\nRRULE:FREQ=WEEKLY;BYDAY=TH,MO\nEND:VTODO\nBEGIN:VTODO\nSUMMARY:post\nRRULE:FREQ=DAILY;BYDAY=MO,TU,WE,TH,FR\nEND:VTODO\nEND:VCALENDAR",
                "bins, due 2026-12-28, every Monday and Thursday; post, due 2026-12-28, every weekday"
            ),
            (
                "BEGIN:VCALENDAR\nBEGIN:VTODO\nSUMMARY:bins\nRRULE:FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,TH\nEND:VTODO\nEND:VCALENDAR",
                "bins, due 2026-12-28, every 2 weeks on Monday and Thursday"
            ),
            ("BEGIN:VCALENDAR\nBEGIN:VTODO\nSUMMARY:a", "cut_off 0"),
            ("[\"2 eggs\", \"\\ud83c\\udf4e\"]", "eggs (0 of 2); 🍎"),
            (
                #"{"todo.a":{"items":[{"summary":"tea","status":"completed"},{"summary":"jam","status":"needs_action"}]}}"#,
                "✓tea; jam"
            ),
            (
                "todo.shop:\n  items:\n    - summary: 'tea: green'\n      status: completed",
                "shop: ✓tea: green"
            ),
            (
                #"{"name":"M","listItems":[{"quantity":2.0,"food":{"name":"leek"},"label":{"name":"Veg"}}]}"#,
                "M: leek (0 of 2) #Veg"
            ),
            ("{\"a\":\n tru}", "bad_json 2"), ("{\"a\": 1}", "unknown_json 0"),
            ("\u{0}\u{1}\u{2}\u{0}", "not_text 0"),
            (String(repeating: "[", count: 9_000), "too_complex 0"),
        ])
    func others(text: String, wanted: String) { #expect(told(text, "") == wanted) }

    @Test(
        "What Excel and Notepad save is read in the character set of the person's language",
        arguments: [
            ("ar", [0xCE, 0xC8, 0xD2], "خبز"), ("pl", [0x6D, 0xB9, 0x6B, 0x61], "mąka"),
            ("de", [0x4B, 0xE4, 0x73, 0x65], "Käse"), ("fr", [0x9C, 0x75, 0x66], "œuf"),
            ("es", [0x70, 0x69, 0xF1, 0x61], "piña"), ("pt", [0x70, 0xE3, 0x6F], "pão"),
            ("it", [0x74, 0xE8], "tè"), ("nl", [0x70, 0x61, 0x74, 0xE9], "paté"),
            ("en", [0x63, 0x61, 0x66, 0xE9], "café"), ("pl", [0xFE, 0xFF, 0, 0x4B, 0, 0xE4], "Kä"),
            ("ar", [0xFF, 0xFE, 0x4B, 0, 0xE4, 0], "Kä"), ("pl", Array("Käse".utf8), "Käse"),
        ] as [(Text, [UInt8], String)])
    func encodings(language: Text, bytes: [UInt8], name: String) {
        let reader = read(bytes, "a.txt") { $0.language = .named(language) }
        #expect(reader.lists.first?.drafts.map(\.name) == [name])
    }

    @Test("An assumed character set is told, another can be chosen, and damaged Unicode is refused")
    func otherEncodings() {
        let mac: [UInt8] = [0x4B, 0x8A, 0x73, 0x65]
        #expect(read(mac, "a.txt").notices.map(\.value) == ["windows-1252"])
        let chosen = FileReader.converting(
            mac, named: "a.txt", options: FileOptions(today: today), from: "macintosh",
            language: nil)
        #expect(chosen.lists.first?.drafts.map(\.name) == ["Käse"] && chosen.notices.isEmpty)
        let damaged = read(Array("\u{FEFF}Käse\n".utf8) + [0xE4], "a.txt").problem
        #expect(damaged?.code == .badEncoding && damaged?.row == 2)
    }

    @Test("A workbook that is damaged, or too large when unpacked, makes nothing")
    func workbooks() throws {
        let bytes = try sample("week.xlsx")
        var (damaged, inflated) = (bytes, bytes)
        damaged[try #require(Archive.packed(in: bytes).first).range.lowerBound + 20] ^= 1
        for start in bytes.indices where bytes[start...].starts(with: [0x50, 0x4B, 1, 2]) {
            inflated[start + 27] = 0x7F
        }
        #expect(read(damaged, "a.xlsx").problem?.code == .damaged)
        #expect(
            read(inflated, "a.xlsx").problem?.code == .tooLarge
                && Archive.packed(in: inflated).isEmpty)
    }
}

@Suite("The language of a file")
struct FileLanguageTests {
    private func drafts(_ bytes: [UInt8], _ name: String, _ language: Text? = nil) -> [ItemDraft] {
        var options = FileOptions(today: CivilDate(daysSince1970: 20_820))
        options.language = .named(language)
        return FileReader(bytes, named: name, options: options).lists.flatMap(\.wishes).map(\.draft)
    }

    @Test("A table of Polish Excel is recognised by its headings")
    func polish() {
        let bytes = Array("Nazwa;Ilość;Jednostka\nmasło;20;dag\n".utf8)
        var butter = ItemDraft(name: "masło", target: 200, unit: "g")
        butter.language = "pl"
        #expect(drafts(bytes, "a.csv") == [butter])
    }

    @Test("One foreign word tells no language, and a chosen one needs none")
    func chosen() {
        let bytes = Array("2 etti salame\nprosciutto di Parma".utf8)
        #expect(drafts(bytes, "a.txt").map(\.language) == [nil, nil])
        #expect(drafts(bytes, "a.txt", "it").map(\.target) == [200, nil])
    }
}
