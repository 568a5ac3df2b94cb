package import ListCRDT

/// A column of the table of permissions: somebody who asks for something on a list.
package enum Party: CaseIterable, Sendable {
    case owner, editor, viewer
    case editingGuest, viewingGuest
    /// A personal token. It needs the permission in this column and in that of its account.
    case token, readOnlyToken
    /// Also anybody who never was a member.
    case formerMember

    package init(_ role: Role?, isGuest: Bool = false) {
        switch role {
        case nil: self = .formerMember
        case .viewer: self = isGuest ? .viewingGuest : .viewer
        case .editor: self = isGuest ? .editingGuest : .editor
        case .owner: self = isGuest ? .editingGuest : .owner
        }
    }

    package init(_ scope: TokenScope) { self = scope.isReadOnly ? .readOnlyToken : .token }

    package func may(_ permission: Permission) -> Bool { permission.holders.contains(self) }
}

/// Who may read and do what with a list. The manual has the same table in `use/sharing.md`, and a
/// test compares the two.
package enum Permission: CaseIterable, Sendable {
    /// The list as it is, its members, and what happens to it.
    case read
    /// What had left the list before the reader came. `GuestView` leaves it out for the others.
    case readPast
    /// Items, shops, products and photos.
    case editItems
    /// The fields of `Field.ofEditors`, such as the name.
    case editSettings
    /// Members, invitations, links, the trash, and reverting.
    case manage
    /// Nobody can undo that, so it takes a session.
    case deleteForGood
    case getNotifications
    /// After a restore, without anybody's consent.
    case returnEdits
    /// After a restore, for an owner to accept.
    case offerCopy

    fileprivate var holders: [Party] {
        switch self {
        case .read:
            [.owner, .editor, .viewer, .editingGuest, .viewingGuest, .token, .readOnlyToken]
        case .readPast: [.owner, .editor, .viewer, .token, .readOnlyToken]
        case .editItems: [.owner, .editor, .editingGuest, .token]
        case .editSettings: [.owner, .editor, .token]
        case .manage: [.owner, .token]
        case .deleteForGood: [.owner]
        case .getNotifications: [.owner, .editor, .viewer]
        case .returnEdits: [.owner, .editor, .token]
        case .offerCopy: [.owner, .editor, .viewer, .token, .formerMember]
        }
    }
}
