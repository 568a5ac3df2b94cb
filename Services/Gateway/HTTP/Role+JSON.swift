package import ListCRDT

extension Role {
    package var name: String {
        switch self {
        case .owner: "owner"
        case .editor: "editor"
        case .viewer: "viewer"
        }
    }

    /// Parses the field `role` of a request.
    package init(named name: String) throws {
        guard let role = Role.allCases.first(where: { $0.name == name }) else {
            throw APIError(.invalidField, "The field `role` is one of owner, editor and viewer.")
        }
        self = role
    }
}
