import ItemRules
import ListCRDT
import PlainText

/// The calls about the products of a list. `src/core/products.ts` describes them.
func productAnswer(to request: JSON, by hand: Hand) -> JSON? {
    let today = hand.today
    var (products, edits): (Products, [EntryEdit]) = (request.products, [])
    let (name, wishes) = (request["name"].text ?? "", request["wishes"].wishes)
    switch request["call"].text ?? "" {
    case "products": return .array(products.all.map(JSON.init(product:aliases:entries:)))
    case "restore":
        return JSON(
            edits: Product.undoing(
                before: request["before"].product, after: request["after"].product,
                now: request["now"].product))
    case "learn": products.learn(from: wishes, today: today)
    case "correct":
        let fields: [Field] = [.category, .note, .shops, .photo]
        let details = fields.compactMap { field in
            request["patch"][Text(field.word)].text.map {
                FieldChange.set(field, $0.isEmpty ? .null : .string($0.string))
            }
        }
        for row in request["rows"].all.compactMap({ ItemRow(seen: $0.wishes) }) {
            products.note(.change(name: name.nonEmpty, details: details), on: row, today: today)
        }
    case "editProduct":
        var draft = request["draft"].draft
        draft.category = request["draft"]["category"].text?.string
        edits = products.edit(name, to: draft, listed: wishes)
        products.change(name) { $0.isHidden = request["draft"]["hidden"].isTrue }
        if Text(draft.name) != name {
            edits += products.rename(name, to: Text(draft.name), listed: wishes, by: hand)
        }
    case "hide": products.change(name) { $0.isHidden = request["hidden"].isTrue }
    case "forgetProduct": products.forget(name)
    case "adopt":
        for (product, aliases) in request["adopted"].all.compactMap({ $0.fileProduct }) {
            products.adopt(product, aliases: aliases)
        }
    default: return nil
    }
    return JSON(edits: edits + products.edits)
}

extension JSON {
    var products: Products { Products(self["products"].all.compactMap { $0.product }) }

    /// An entry's id, and its values by the numbers of their fields.
    fileprivate var product: Product? {
        Product(self["id"].identifier ?? .zero) { field in
            let value = self[Text(number: Int64(field.rawValue))]
            return value.text.map { .string($0.string) } ?? value.integer.map { .int($0) }
                ?? .bool(value.isTrue)
        }
    }

    fileprivate init(product: Product, aliases: [String], entries: [EntryID]) {
        self = .object(
            (JSON(product, aliases: aliases).members ?? [])
                + [("entries", .array(entries.map { JSON($0.hex) }))])
    }
}
