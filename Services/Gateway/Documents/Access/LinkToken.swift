package import ListCRDT

/// The token of a link: `link_`, then what an invitation's token consists of.
package struct LinkToken: Sendable {
    private static let prefix = "link_"

    private let content: InvitationToken

    package init(newFor list: DocumentID) { content = InvitationToken(invitingTo: list) }

    package init?(text: String) {
        guard text.hasPrefix(Self.prefix),
            let content = InvitationToken(text: String(text.dropFirst(Self.prefix.count)))
        else { return nil }
        self.content = content
    }

    package var text: String { Self.prefix + content.text }
    package var list: DocumentID { content.list }
    package var id: EntryID { content.key.id }
}
