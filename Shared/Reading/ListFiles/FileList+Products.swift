internal import ItemRules
internal import ListCRDT
package import PlainText

/// The products and photos of a list in JSON.
extension FileList {
    package var productsJSON: JSON {
        products.isEmpty ? .null : .array(products.map { JSON($0.product, aliases: $0.aliases) })
    }

    package var photosJSON: JSON {
        photos.isEmpty ? .null : .object(photos.map { (Text($0.id.hex), .string($0.base64)) })
    }

    /// The reverse of both, for a list that has them under `products` and `photos`.
    package mutating func takeProducts(of list: JSON) {
        photos = (list["photos"].members ?? []).compactMap { id, content in
            guard let id = Identifier(hex: id.string), let text = content.text else { return nil }
            return (id, text)
        }
        products = (list["products"].elements ?? []).compactMap { $0.fileProduct }
    }
}

extension FileReader {
    mutating func read(productsOf value: JSON, into list: inout FileList) throws(Unreadable) {
        guard value["products"].elements?.count ?? 0 <= 2 * Products.countMax else {
            throw Remark(.tooComplex)
        }
        list.takeProducts(of: value)
        guard list.products.reduce(0, { $0 + $1.aliases.count }) <= 2 * Products.countMax else {
            throw Remark(.tooComplex)
        }
        // They have the limits of items.
        for (index, (product, aliases)) in list.products.enumerated() {
            for draft in [product.details] + aliases.map({ ItemDraft(name: $0) }) {
                _ = try wish(draft, row: index + 1)
            }
        }
    }
}
