internal import ListCRDT
package import PlainText

/// A product as files and the app have it.
extension JSON {
    package init(_ product: Product, aliases: [String]) {
        let details = product.details
        self.init(members: [
            ("name", JSON(details.name)), ("target", JSON(number: details.target)),
            ("unit", JSON(details.unit)), ("category", JSON(details.category)),
            ("note", JSON(details.note)), ("photo", JSON(details.photo?.hex)),
            ("shops", details.shops.map { .array($0.ids.map { JSON($0.hex) }) } ?? .null),
            ("uses", JSON(number: product.uses)), ("lastUsed", JSON(product.lastUsed?.text)),
            ("hidden", JSON(flag: product.isHidden)),
            ("aliases", aliases.isEmpty ? .null : .array(aliases.map { JSON($0) })),
        ])
    }

    /// Nil without a name.
    package var fileProduct: (product: Product, aliases: [String])? {
        guard let name = self["name"].text?.trimmed.nonEmpty else { return nil }
        var product = Product(name: name.string)
        if let target = self["target"].integer, target > 0 {
            (product.details.target, product.details.unit) = (target, self["unit"].string)
        }
        product.details.category = self["category"].text?.string
        product.details.note = self["note"].string
        product.details.photo = Identifier(hex: self["photo"].string ?? "")
        let shops = (self["shops"].elements ?? []).prefix(ShopSet.countMax)
        product.details.shops = ShopSet(shops.compactMap { EntryID(hex: $0.string ?? "") })
        (product.uses, product.isHidden) = (self["uses"].integer ?? 0, self["hidden"].isTrue)
        product.lastUsed = CivilDate(self["lastUsed"].string ?? "")
        let aliases = (self["aliases"].elements ?? []).compactMap { $0.text?.trimmed.nonEmpty }
        return (product, aliases.map { $0.string })
    }
}
