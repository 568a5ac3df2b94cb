internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import ReplicaStore

extension LarderStore {
    /// Makes a list of a kind.
    public func makeList(named name: String, kind: List.Kind) async throws(LarderError) -> List.ID {
        let settings = ListSettings(kind: ListKind(named: kind.rawValue))
        return List.ID(
            try await LarderError.catching { try await newList(named: name, settings: settings) })
    }

    /// Changes what a list is for. Sections do not become aisles, nor guessed aisles sections.
    public func setKind(_ kind: List.Kind?, of list: List.ID) async throws(LarderError) {
        try await edit(list) { try $0.changeHead(of: $1, [.text(.kind, kind?.rawValue)]) }
    }

    /// Adds the ingredients of a recipe, for its own servings or for so many.
    public func addIngredients(of recipe: List.ID, servings: Int? = nil, to list: List.ID)
        async throws(LarderError)
    {
        let items = NewItems(.ingredients(of: recipe.document, servings: servings.map(Int64.init)))
        try await edit(list) { _ = try $0.add(items, to: $1) }
    }
}
