import ArgumentParser
import ListCRDT
import ReplicaStore
import TimeZones

struct TokensCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tokens", abstract: "Show, make and revoke personal tokens for scripts.",
        discussion: """
            A token is good for your lists, in the API, the bridge, Home Assistant and \
            `larder login --token`. It cannot change your account.
            """,
        subcommands: [ListTokensCommand.self, NewTokenCommand.self, RevokeTokenCommand.self],
        defaultSubcommand: ListTokensCommand.self)
}

struct ListTokensCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "Show your tokens, the newest first.")
    @OptionGroup var device: DeviceOptions

    func run() async throws {
        let tokens = try await device.open().tokens()
        let lines = tokens.map(\.line)
        try device.write(
            ["tokens": tokens],
            lines.isEmpty
                ? "No tokens. Make one with: larder tokens new NAME" : lines.joined(separator: "\n")
        )
    }
}

struct NewTokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "new", abstract: "Make a token, and write it to standard output.")
    @OptionGroup var device: DeviceOptions
    @Argument(help: "What it is for.") var name: String
    @Flag(help: "It may change nothing.") var readOnly = false
    @Option(help: "A list that it is for. May be repeated. (default: all)") var list: [String] = []
    @Option(help: "For how many days it works. (default: until it is revoked)") var days: Int?
    @Option(help: "The zone of its dates and times: Europe/Berlin. (default: this device's)")
    var timeZone: String?

    func validate() throws {
        if let timeZone, SystemTimeZone(named: timeZone) == nil {
            throw ValidationError("--time-zone is a zone such as Europe/Berlin.")
        }
        guard (1...3_650).contains(days ?? 1) else {
            throw ValidationError("--days is a number from 1 to 3650.")
        }
    }

    func run() async throws {
        let copy = try await LocalCopy(device, pulling: .named(list))
        let store = copy.store
        var lists: [DocumentID] = []
        for name in list { lists.append(try await copy.list(named: name)) }
        // The server has to know a list that was made here.
        _ = try await store.sync(.pending, patience: .zero, limit: .seconds(10))
        let zone = timeZone ?? SystemTimeZone.current.name
        let token = try await store.makeToken(
            named: name, isReadOnly: readOnly, lists: lists.isEmpty ? nil : lists,
            seconds: days.map { $0 * 24 * 3_600 }, timeZone: zone)
        try device.write(token, "\(token.token ?? "")")
        if zone == nil {
            Terminal.err(
                "This device's zone has no name, so the token has none. Name one with --time-zone.")
        }
        if !device.json { Terminal.err("Keep it like a password. It is not shown again.") }
    }
}

struct RevokeTokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke", abstract: "End a token at once.")
    @OptionGroup var device: DeviceOptions
    @Argument(help: "Its name, or the beginning of its id.") var token: String

    func run() async throws {
        let store = try await device.open()
        let one = try await store.tokens().one(named: token)
        try await store.revokeToken(one.id)
        try device.write(["revoked": one.id], "“\(one.name)” is revoked.")
    }
}

extension [TokenAnswer] {
    /// The token with this name, or whose id begins so. A part of a name, such as “b” for “backup”, is never
    /// taken for an id.
    func one(named word: String) throws -> TokenAnswer {
        let named = filter { $0.name == word }
        let hint = NameChoice.hint(for: word, among: map(\.name))
        if named.isEmpty, !hint.isEmpty, word.count < TokenAnswer.shownIDDigits {
            throw DeviceError.refused("token_not_found", "You have no such token." + hint)
        }
        let found = named.isEmpty ? filter { !word.isEmpty && $0.id.hasPrefix(word) } : named
        guard let one = found.first, found.count == 1 else {
            throw DeviceError.refused(
                "token_not_found",
                found.isEmpty
                    ? "You have no such token.\(hint) See: larder tokens"
                    : "Several tokens fit. Name one by its id, as `larder tokens` shows it.")
        }
        return one
    }
}

extension TokenAnswer {
    fileprivate static let shownIDDigits = 8

    var line: TerminalText { "\(id.prefix(Self.shownIDDigits))  \(name)  \(Terminal.dim(words))" }

    private var words: String {
        let facts = [
            lists.map { counted($0.count, "list") } ?? "all lists",
            readOnly ? "read-only" : nil,
            expiresAt.map { "until \(Terminal.date($0.milliseconds))" },
            usedAt.map { "used \(Terminal.date($0.milliseconds))" } ?? "never used",
        ]
        return facts.compactMap(\.self).joined(separator: " · ")
    }
}
