import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing

@Suite("Outlines, tables side by side, and large exports")
struct OutlineTests {
    @Test(arguments: [
        (
            "a.csv", "Item,unit,weight,qty\nhooks,g,12,6",
            "hooks (0 of 6) !columns_guessed !column_left_out !column_left_out"
        ),
        ("a.org", "* Deck\n- +rope+\n- [-] oar", "Deck: ✓rope; oar"),
        (
            "a.md", "- 2 sets oars\n- fix __MAP__",
            "sets oars (0 of 2); fix MAP"
        ),
        (
            "a.org",
            "#+TITLE: Boat\n* Hull [1/2]\n** DONE sand\n** TODO paint\nDEADLINE: <2027-03-01 Mon>",
            "Boat: ✓sand #Hull; paint #Hull, due 2027-03-01"
        ),
        ("a.org", "* Deck\n- [X] rope\n- [ ] oar", "Deck: ✓rope; oar"),
        (
            "a.taskpaper", "Deck:\n\t- scrub\u{A0}@done(2027-01-02)\n\t- oil @due(2027-03-01)",
            "Deck: ✓scrub; oil, due 2027-03-01"
        ),
        (
            "a.csv", "Item,Qty,,Item,Qty\nrope,2,,oar,4\nmap,1,,,",
            "rope (0 of 2); map (0 of 1); oar (0 of 4)"
        ),
        (
            "a.csv", "Item,qty,weight,unit\nhooks,6,12,gram",
            "hooks (0 of 6) !columns_guessed !column_left_out !column_left_out"
        ),
    ])
    func reading(name: String, text: String, wanted: String) {
        #expect(told(text, name) == wanted)
    }

    @Test(
        "An export beyond the size of one file is cut between its lists",
        arguments: [FileWriter.Style.commandLine, .app])
    func parts(style: FileWriter.Style) throws {
        let lists = ["A", "B"].map { name in
            var list = FileList(
                name: name, wishes: [Wish(ItemDraft(name: "tea", note: "a\n    },"))])
            list.photos = [
                (Identifier(high: 1, low: 1), Text(String(repeating: "A", count: 9 << 20)))
            ]
            return list
        }
        let bytes = Array(FileWriter(style, today: today).write(lists, as: .json).bytes)
        let end = try #require(ExportPart.end(in: bytes))
        let parts: [[UInt8]] = [
            Array(bytes[..<end]) + ExportPart.closing.utf8,
            Array(ExportPart.opening.utf8) + bytes[(end + 1)...],
        ]
        #expect(parts.map { read($0, "a.json").lists.map(\.name) } == [["A"], ["B"]])
    }
}
