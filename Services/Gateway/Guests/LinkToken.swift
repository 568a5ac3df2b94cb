internal import ListCRDT

/// The token of a link: `link_`, then what an invitation's token consists of.
struct LinkToken: Sendable {
    private static let prefix = "link_"

    private let content: InvitationToken

    init(newFor list: DocumentID) { content = InvitationToken(invitingTo: list) }

    init?(text: String) {
        guard text.hasPrefix(Self.prefix),
            let content = InvitationToken(text: String(text.dropFirst(Self.prefix.count)))
        else { return nil }
        self.content = content
    }

    var text: String { Self.prefix + content.text }
    var list: DocumentID { content.list }
    var id: EntryID { content.key.id }
}
