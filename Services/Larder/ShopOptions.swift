import ArgumentParser
import ListCRDT
import ReplicaStore

/// The option that says in which shops an item is to be bought.
struct ShopOptions: ParsableArguments {
    @Option(help: "One of the list's shops, where to buy it. Can be repeated. Empty: every shop.")
    var shop: [String] = []

    func chosen(in list: DocumentID, _ writer: ReplicaWriter) throws -> ShopSet? {
        try writer.shops(named: shop.filter { !$0.isEmpty }, in: list)
    }

    /// What the option changes in an item that is there already.
    func changes(in list: DocumentID, _ writer: ReplicaWriter) throws -> [FieldChange] {
        guard !shop.isEmpty else { return [] }
        return [.set(.shops, try chosen(in: list, writer).map { .string($0.text) } ?? .null)]
    }
}
