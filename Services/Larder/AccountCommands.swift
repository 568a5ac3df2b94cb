import Accounts
import ArgumentParser
import Foundation
import ListCRDT
import ReplicaStore

/// The arguments and the work that `register` and `login` have in common.
struct EntryOptions: ParsableArguments {
    static let standardServer = "http://127.0.0.1:8080"
    static var usualServer: String {
        ProcessInfo.processInfo.environment["LARDER_SERVER"] ?? standardServer
    }

    @OptionGroup var device: DeviceOptions

    @Argument(help: "The username.")
    var username: String?

    @Option(help: "The server's address. Environment: LARDER_SERVER. (default: \(standardServer))")
    var server: String?

    private struct Report: Encodable {
        var user: String
        var username: String
        var server: String
    }

    /// - Parameters:
    ///   - newName: for an account that the server has lost, if somebody else has its name.
    ///   - link: an invitation to a list, or a link with which the person chooses a new password.
    ///   - setup: the set-up link of a server that has no administrator.
    func enter(
        registering: Bool, newName: String? = nil, link: ServerLink? = nil, setup: ServerLink? = nil
    ) async throws {
        guard let username else { throw ValidationError("Missing expected argument '<username>'") }
        let folder = try device.folder()
        let visit = GuestVisit(folder: folder)
        let server = address(link ?? setup, orElse: try await visit.server())
        let pass = try await visit.handOver(at: server)
        let lost =
            registering
            ? nil : try await SignIn.lostAccount(of: username, at: server, in: folder)
        if lost != nil {
            Terminal.err(
                """
                The server has lost your account since its backup. \
                Choose a password, and everything on this device comes back.
                """)
        }
        guard let password = Terminal.password(), !password.isEmpty else {
            throw DeviceError(
                .usage, "no_password",
                "A password is needed: type it when asked, or give it in LARDER_PASSWORD or on standard input."
            )
        }
        if let link, !registering {
            try await SignIn.reset(password, with: link.token, at: server)
        }
        let name = lost == nil ? username : newName ?? username
        func signIn(setup: String?) async throws -> ReplicaStore {
            try await SignIn.enter(
                folder, server: server, username: name, password: password,
                registering: registering, bringingBack: lost,
                invitation: registering ? link?.token : nil, setup: setup)
        }
        let store: ReplicaStore
        do {
            if registering, link == nil {
                store = try await register(at: server, setup: setup, by: signIn)
            } else {
                store = try await signIn(setup: nil)
            }
        } catch let error as DeviceError where lost != nil && error.code == "username_taken" {
            throw DeviceError(
                .refused, error.code,
                "\(error.description) Do so with: larder login \(username) --new-name NAME")
        }
        if let link, registering { _ = try await store.join(token: link.token) }
        if let pass { try await visit.takeOver(pass, as: store) }
        try await welcome(store, server, registering: registering)
    }

    /// Without a set-up link, the signing key of a server that has no administrator stands in for it.
    private func register(
        at server: String, setup: ServerLink?, by signIn: (String?) async throws -> ReplicaStore
    ) async throws -> ReplicaStore {
        let token =
            if let setup { setup.token } else { try await SetupToken.atHand(for: server)?.text }
        guard let token else { return try await signIn(nil) }
        do {
            let store = try await signIn(token)
            if !device.json { Terminal.err("\(store.username) is this server's administrator.") }
            return store
        } catch let error as DeviceError where setup == nil && error.code == "setup_expired" {
            // Somebody else was faster.
            return try await signIn(nil)
        }
    }

    func enterWithToken() async throws {
        let given = Terminal.password("Token", variable: "LARDER_TOKEN") ?? ""
        let token = given.trimmingCharacters(in: .whitespacesAndNewlines)
        guard username == nil, !token.isEmpty else {
            throw DeviceError(
                .usage, "no_token",
                "--token takes no argument: type the token when asked, or give it in LARDER_TOKEN or on standard input."
            )
        }
        let store = try await SignIn.enter(device.folder(), server: address(), token: token)
        try await welcome(store, address(), registering: false)
    }

    private func address(_ link: ServerLink? = nil, orElse known: String? = nil) -> String {
        server ?? link?.server ?? known ?? Self.usualServer
    }

    private func welcome(_ store: ReplicaStore, _ server: String, registering: Bool) async throws {
        _ = try await store.sync(.everything, patience: .zero, limit: .seconds(10))
        try device.write(
            Report(user: store.user.hex, username: store.username, server: server),
            """
            \(registering ? "Welcome" : "Welcome back"), \(store.username). \
            This device keeps your lists in \(store.folder.path).
            """
        )
    }
}

struct RegisterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "register", abstract: "Make an account on the server, and log in.")
    @OptionGroup var entry: EntryOptions
    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "An invitation to a list, which you join. Many servers want one.", valueName: "link"))
    var invitation: String?
    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "The set-up link of a new server, which makes you its administrator. Not needed where LARDER_SIGNING_KEY names the server's key.",
            valueName: "link"))
    var setup: String?

    func validate() throws {
        guard invitation == nil || setup == nil else {
            throw ValidationError("Give either --invitation or --setup.")
        }
    }

    func run() async throws {
        try await entry.enter(
            registering: true, link: invitation.map { ServerLink($0) },
            setup: setup.map { ServerLink($0) })
    }
}

struct LoginCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "login", abstract: "Log in on this device.")
    @OptionGroup var entry: EntryOptions
    @Option(
        help:
            "Your new username, if the server has lost your account and somebody else has the name."
    )
    var newName: String?
    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "A link from an administrator, with which you choose a new password.",
            valueName: "link"))
    var reset: String?
    @Flag(
        help:
            "Log in with a personal token instead of name and password. Environment: LARDER_TOKEN.")
    var token = false

    func run() async throws {
        if token { return try await entry.enterWithToken() }
        try await entry.enter(
            registering: false, newName: newName, link: reset.map { ServerLink($0) })
    }
}

struct LogoutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logout",
        abstract: "End the session. The lists stay on this device for the next log-in.",
        discussion: "A guest leaves their list, and cannot log in again.")
    @OptionGroup var device: DeviceOptions
    @Flag(help: "As a guest: leave although edits cannot be sent.") var discard = false

    func run() async throws {
        let store = try await device.open()
        let isGuest = ReplicaStore.isGuest(store.username)
        if isGuest, !discard { try await GuestVisit(folder: store.folder).deliver(store) }
        let pending = try await store.pendingCount()
        let failure = try await store.logOut()
        if isGuest {
            let lost = pending == 0 ? "" : " Never sent: \(counted(pending, "operation"))."
            return try device.write(["pending": pending], "You are a guest no longer.\(lost)")
        }
        if let failure {
            Terminal.err(
                "larder: \(String(describing: failure)) The session may still be open there; `larder sessions` on another device shows it."
            )
        }
        let kept =
            pending == 0
            ? ""
            : " Not on the server yet: \(counted(pending, "operation")). Log in again to send what waits."
        try device.write(["pending": pending], "Logged out.\(kept)")
    }
}
