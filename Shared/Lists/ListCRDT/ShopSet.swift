/// The shops for which an item is meant. Its text, as in `Field.shops`, is their ids with spaces
/// between them. A shop may have been removed since; an item that has none left is for every shop.
package struct ShopSet: Hashable, Sendable {
    /// As many as fit into a value.
    package static var countMax: Int { ListLimits.valueBytes / 33 }

    /// At least one. Writers sort them, so that equal sets have equal texts.
    package let ids: [EntryID]

    /// Nil for none.
    package init?(_ ids: [EntryID]) {
        guard !ids.isEmpty else { return nil }
        var sorted: [EntryID] = []
        for id in ids where !sorted.contains(id) {
            sorted.insert(id, at: sorted.firstIndex { id < $0 } ?? sorted.count)
        }
        self.ids = sorted
    }

    /// Nil if the text is anything else.
    package init?(_ text: String) {
        let bytes = Array(text.utf8)
        guard bytes.count % 33 == 32 else { return nil }
        var ids: [EntryID] = []
        for start in stride(from: 0, to: bytes.count, by: 33) {
            let digits = String(decoding: Array(bytes[start..<start + 32]), as: UTF8.self)
            guard let id = EntryID(hex: digits), start == 0 || bytes[start - 1] == 0x20 else {
                return nil
            }
            ids.append(id)
        }
        self.ids = ids
    }

    package var text: String {
        var text = ""
        for id in ids { text += (text.isEmpty ? "" : " ") + id.hex }
        return text
    }
}

extension ListView {
    /// With the usual shop, which every list has, also before anything is stored about it.
    package var allShops: [ShopView] {
        shops.first?.id == .zero ? shops : [ShopView(id: .zero, name: nil, aisles: [])] + shops
    }

    /// Those of these shops that the list still has.
    package func shops(in set: ShopSet?) -> [ShopView] {
        guard let set else { return [] }
        return allShops.filter { set.ids.contains($0.id) }
    }

    /// “Aldi, Market”. Nil if the item is for every shop.
    package func names(of set: ShopSet?) -> String? {
        let names = shops(in: set).map { $0.title }
        return names.isEmpty ? nil : names.joined(separator: ", ")
    }
}

extension ShopView {
    package var title: String { name ?? "usual shop" }
}
