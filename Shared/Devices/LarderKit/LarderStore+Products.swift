internal import ItemRules
internal import PlainText
internal import ReplicaStore

extension LarderStore {
    /// What a list remembers of a thing that was bought. Adding its bare name brings that back.
    public struct Product: Hashable, Sendable {
        /// The list that remembers it.
        public let list: List.ID
        /// No other product of the list has it.
        public let name: String
        /// The names that were merged into it.
        public let aliases: [String]
        /// The usual amount, in words.
        public let amount: String?
        /// Free text.
        public let note: String?
        /// The aisle.
        public let category: String?
        /// How often it was bought.
        public let uses: Int
    }

    /// The most often bought first.
    public func products(of list: List.ID) async throws(LarderError) -> [Product] {
        try await LarderError.catching {
            Products(of: try await document(list)).byUse.map { product, aliases in
                let details = product.details
                return Product(
                    list: list, name: details.name, aliases: aliases,
                    amount: details.said.amount?.words.string,
                    note: details.note, category: details.category == "" ? nil : details.category,
                    uses: Int(product.uses))
            }
        }
    }

    /// Renames a product and its rows. If another product has that name, the two become one.
    public func rename(_ product: Product, to name: String) async throws(LarderError) {
        try await edit(product.list) { writer, list in
            writer.takesExactNames = true
            let new = Text(try ReplicaWriter.checked(name, of: "product")).squeezed
            _ = try writer.renameProduct(named: product.name, of: list, to: new)
        }
    }

    /// Removes a product and its aliases. Its rows stay.
    public func forget(_ product: Product) async throws(LarderError) {
        try await edit(product.list) { writer, list in
            writer.takesExactNames = true
            _ = try writer.forgetProduct(named: product.name, of: list)
        }
    }
}
