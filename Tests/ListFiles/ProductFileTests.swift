import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing

@Suite("Products, photos and weekdays in files")
struct ProductFileTests {
    @Test("Days are read back from every format", arguments: FileFormat.allCases)
    func weekdays(format: FileFormat) {
        let lines: [Text] = ["bins every Monday, Wednesday and Friday", "post every weekday"]
        let drafts = lines.map { ItemDraft(typed: $0, today: today) }
        for style in [FileWriter.Style.app, .commandLine] {
            let text = FileWriter(style, today: today)
                .write([FileList(name: "Chores", wishes: drafts.map { Wish($0) })], as: format)
            let back = read(Array(text.string.utf8), format == .csv ? "a.csv" : "a").lists.flatMap(
                \.drafts)
            #expect(back == drafts, "\(text.string)")
        }
    }

    @Test("JSON keeps products with their other names, and photos")
    func products() {
        var product = Product(name: "coffee")
        product.details = ItemDraft(
            name: "coffee", target: 500, unit: "g", note: "beans", category: "")
        (product.details.photo, product.details.shops) = (
            Identifier(high: 1, low: 2), ShopSet([.zero])
        )
        (product.uses, product.lastUsed, product.isHidden) = (12, today, true)
        var list = FileList(name: "Shopping")
        (list.products, list.photos) = (
            [(product, ["cofee"])], [(Identifier(high: 1, low: 2), "/9j/")]
        )
        let text = FileWriter(.app, today: today).write([list], as: .json)
        let back = read(Array(text.string.utf8), "a.json").lists
        let known = back.flatMap(\.products).map(\.product)
        #expect(known.map(\.details) == [product.details] && known.map(\.uses) == [12])
        #expect(known.allSatisfy { $0.lastUsed == today && $0.isHidden })
        #expect(back.flatMap(\.products).flatMap(\.aliases) == ["cofee"])
        #expect(
            back.flatMap(\.photos).map(\.base64) == ["/9j/"]
                && back.flatMap(\.productEdits).count == 2)
        let long = String(repeating: "n", count: 501)
        #expect(
            told(#"{"name":"a","items":[],"products":[{"name":"\#(long)"}]}"#, "a.json")
                == "too_long 1")
    }
}

extension FileList {
    fileprivate var productEdits: [EntryEdit] {
        var made = Products([])
        for (product, aliases) in products { made.adopt(product, aliases: aliases) }
        return made.edits
    }
}
