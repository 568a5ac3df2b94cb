import LarderKit

private func describe(_ kind: LarderStore.List.Kind?) -> String {
    switch kind {
    case .shopping, .tasks, .packing, .recipe: kind?.rawValue ?? ""
    case nil: "none"
    }
}

private func line(_ parts: [String?]) -> String { parts.compactMap { $0 }.joined(separator: " ") }

/// Edits kinds, recipes, rows and products in new lists, and prints what it reads after each step.
struct ListTour {
    let store: LarderStore

    func run() async throws(LarderError) {
        try await kinds()
        try await recipes()
        try await rows()
        try await products()
    }

    func show(_ step: String, _ list: LarderStore.List.ID) async throws(LarderError) {
        let rows = try await store.rows(of: list).map { row in
            let recipes: [String] = row.recipes
            return line([row.amount, row.name, row.note, row.time] + recipes)
        }
        print("\(step): \(rows.joined(separator: ", "))")
    }

    func kinds() async throws(LarderError) {
        let list = try await store.makeList(named: "Errands", kind: .tasks)
        try await store.add("vet tomorrow at 4pm", to: list)
        try await show("task", list)
        for kind in [LarderStore.List.Kind(rawValue: "packing"), nil] {
            try await store.setKind(kind, of: list)
            print("kind:", describe(try await store.lists().first { $0.id == list }?.kind))
        }
    }

    func recipes() async throws(LarderError) {
        let soup = try await store.makeList(named: "Soup", kind: .recipe)
        let week = try await store.makeList(named: "Week", kind: .shopping)
        try await store.add("2 leeks", to: soup)
        try await store.addIngredients(of: soup, to: week)
        try await store.addIngredients(of: soup, servings: 3, to: week)
        try await show("ingredients", week)
    }

    func rows() async throws(LarderError) {
        let market = try await store.makeList(named: "Market", kind: .shopping)
        let deli = try await store.makeList(named: "Deli", kind: .shopping)
        try await store.add("1 kg rice", to: market)
        try await store.setAmount("2", of: store.rows(of: market)[0])
        try await store.setNote("brown", of: store.rows(of: market)[0])
        try await show("edited", market)
        try await show("undone \(try await store.undo() as Bool)", market)
        try await show("redone \(try await store.redo() as Bool)", market)
        try await store.setNote(nil, of: store.rows(of: market)[0])
        try await store.copy(store.rows(of: market)[0], to: deli)
        try await store.move(store.rows(of: market)[0], to: deli)
        try await show("copied and moved", deli)
        try await store.setAmount(nil, of: store.rows(of: deli)[0])
        try await show("no amount", deli)
    }

    func products() async throws(LarderError) {
        let list = try await store.makeList(named: "Stall", kind: .shopping)
        try await store.add("3 apples", to: list)
        try await store.check(store.rows(of: list)[0])
        try await store.clearChecked(in: list)
        try await store.rename(store.products(of: list)[0], to: "pears")
        let product: LarderStore.Product = try await store.products(of: list)[0]
        let aliases: [String] = product.aliases
        let details = line(
            [product.amount, product.name, product.note, product.category] + aliases)
        print("bought \(product.uses as Int): \(details)")
        try await store.forget(product)
        print("products:", try await store.products(of: product.list).count)
    }
}
