import Accounts
import ArgumentParser
import Foundation
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore

extension Role: ExpressibleByArgument {
    package init?(argument: String) {
        guard let role = Role.allCases.first(where: { $0.word == argument }) else { return nil }
        self = role
    }

    package static var allValueStrings: [String] { allCases.map(\.word) }
}

struct ShareCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "share",
        abstract: "Invite somebody to a list, or make a link that needs no account.")
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The list.") var list: String
    // The parser would print a default as its number.
    @Option(help: "What they may do. (default: editor)") var role: Role?
    @Flag(help: "Make a link with which anyone can use the list, without an account.")
    var link = false
    @Option(help: "For how many days the link works. (default: until it is revoked)") var days: Int?

    func validate() throws {
        guard link || days == nil else { throw ValidationError("--days needs --link.") }
        guard (1...3_650).contains(days ?? 1) else {
            throw ValidationError("--days is a number from 1 to 3650.")
        }
        guard !link || role != .owner else {
            throw ValidationError("A link makes editors or viewers.")
        }
    }

    func run() async throws {
        let copy = try await LocalCopy(device, pulling: .named([list]))
        let (store, id) = (copy.store, try await copy.list(named: list))
        try await store.deliver()
        let role = role ?? .editor
        if link {
            let made = try await store.makeLink(to: id, as: role, seconds: days.map { $0 * 86_400 })
            return try device.write(
                made,
                """
                \(made.url ?? "")
                \(Terminal.dim("Anyone with this link can \(made.words). It cannot be shown again."))
                \(Terminal.dim("To see or revoke links: larder links LIST"))
                """)
        }
        let invitation = try await store.invite(to: id, as: role)
        try device.write(
            invitation,
            """
            \(invitation.token)
            \(Terminal.dim("They become \(role.word) with: larder join \(invitation.token)"))
            \(Terminal.dim("Who has no account yet: larder register NAME --invitation \(invitation.token)"))
            """)
    }
}

struct JoinCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join", abstract: "Accept an invitation to a list, or use a list by its link.",
        discussion:
            "A link for anyone needs no account: who is not logged in becomes a guest. A data folder is the guest of one list at a time; use --data for another."
    )
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The token, or the address that it came in.") var token: String
    @Option(help: "What others see of you as a guest. (default: it is asked for, or Somebody)")
    var name: String?

    /// Moves an invitation token that begins with a dash behind `--`, so that it is not taken for
    /// an option. One token in 64 begins so.
    static func shielding(_ words: [String]) -> [String] {
        guard words.first == "join", !words.contains("--"),
            let place = words.lastIndex(where: { $0.hasPrefix("-") && $0.utf8.count == 43 })
        else { return words }
        var others = words
        let token = others.remove(at: place)
        return others + ["--", token]
    }

    func run() async throws {
        let link = ServerLink(
            token.trimmingCharacters(in: CharacterSet(charactersIn: " \n.,;:!?()<>")))
        let (store, id): (ReplicaStore, DocumentID)
        if link.isForAnyone {
            (store, id) = try await GuestVisit(folder: device.folder()).follow(link, name: name)
        } else {
            store = try await device.open()
            id = try await store.join(token: token)
        }
        _ = try await store.sync(
            .only([Shelf.document(of: store.user), id]), patience: .seconds(3),
            limit: .seconds(10))
        guard let view = try await store.document(id)?.list else { return }
        try device.write(FileList(id, view).json, ListPicture.draw(view))
    }
}

struct MembersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "members", abstract: "Show who shares a list, or change what they may do.")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Option(help: "The member to change, by name.") var member: String?
    @Option(help: "What they may do from now on.") var role: Role?
    @Flag(help: "They are no longer a member.") var remove = false

    func validate() throws {
        let changes = (role == nil ? 0 : 1) + (remove ? 1 : 0)
        guard changes == (member == nil ? 0 : 1) else {
            throw ValidationError(
                "To change a member: --member NAME and either --role or --remove.")
        }
        if options.offline, member != nil {
            throw ValidationError("Only the server can change a member. Leave out --offline.")
        }
    }

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        let id = try await copy.list(named: list, to: remove ? .remove : .use)
        if let member { try await change(member, of: id, copy) }
        let members = try await copy.store.document(id)?.list.members ?? []
        let rows = members.map { FileWriter.json(FileList.Member($0)) }
        let lines: [TerminalText] = members.map { "\($0.name)  \(Terminal.dim($0.role.word))" }
        try await copy.write(["members": rows], lines.joined(separator: "\n"))
    }

    private func change(_ member: String, of list: DocumentID, _ copy: LocalCopy) async throws {
        let store = copy.store
        let user = try await copy.find(in: [self.list]) {
            let members = try await store.document(list)?.list.members ?? []
            return try NameChoice.choose(
                member, "member",
                from: members.map { NameChoice.Candidate(id: $0.user, name: $0.name) },
                to: remove ? .remove : .destroy, exactly: copy.exact)
        }
        try await store.deliver()
        let before = try await store.document(list)?.links ?? []
        try await store.set(remove ? nil : role, of: user, in: list)
        try await copy.pullAgain([list])
        guard let after = try await store.document(list), after.role(of: store.user) == .owner
        else { return }
        for link in after.links where link.isClosed && !before.contains(link) {
            try await offerReplacement(of: link, to: list, store)
        }
    }

    /// Writes to standard error, so that the output stays the table of members.
    private func offerReplacement(of link: ListLink, to list: DocumentID, _ store: ReplicaStore)
        async throws
    {
        Terminal.err(
            """
            The link \(link.id.hex.prefix(8)) admits nobody new from now on. \
            Those who are in stay until you revoke it, also guests without a name.
            """
        )
        guard Terminal.canAsk, !options.device.json, Terminal.asks("Make a new link like it?")
        else {
            return Terminal.err("For a new one: larder share LIST --link --role \(link.role.word)")
        }
        let seconds = link.expiresMilliseconds.map { end in
            max(1, Int(end / 1_000) - Int(Date().timeIntervalSince1970))
        }
        let made = try await store.makeLink(to: list, as: link.role, seconds: seconds)
        Terminal.err("\(made.url ?? "")")
        Terminal.err("Anyone with this link can \(made.words). It cannot be shown again.")
    }
}

extension ReplicaStore {
    /// Sends all waiting operations, because the server has to know a list before it can share it.
    func deliver() async throws {
        try await sync(.pending, patience: .seconds(3), limit: .seconds(15)).outcome.check()
    }
}
