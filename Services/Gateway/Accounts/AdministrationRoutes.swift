internal import Accounts
package import Bus
package import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import Logging
internal import Observability

/// The routes below `/v1/admin`, and the one with which a link for a new password is used.
package struct AdministrationRoutes: Sendable {
    package static let path = "/v1/admin"
    static let person = path + "/users/{username}"

    private struct Settings: Encodable {
        var administrator: Bool
        var registration: Registration
        var links: Bool
        /// Only for administrators.
        var backups: Backups?
    }

    private struct Backups: Encodable {
        var lastAt: String?
        var off, overdue, onOwnDiskOnly: Bool

        init(_ status: BackupStatus) {
            lastAt = status.lastMilliseconds.map { timeText($0) }
            off = status.isOff
            overdue = status.isOverdue
            onOwnDiskOnly = status.isOnOwnDiskOnly
        }
    }

    private struct NewSettings: Decodable {
        let registration: Registration?
        let links: Bool?

        enum Key: String, CodingKey { case registration, links }

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: Key.self)
            links = try fields.present(Bool.self, .links)
            let wanted = try fields.present(String.self, .registration)
            registration = wanted.flatMap { Registration(rawValue: $0) }
            guard registration != nil || wanted == nil && links != nil else {
                throw APIError(
                    .invalidField, "The field `registration` is \(Registration.expected).")
            }
        }
    }

    private struct Person: Encodable {
        var id, username, createdAt: String
        var administrator, locked: Bool
        var lists: Int

        init(_ person: AdministrationHandler.Person) {
            let listed = person.listed
            (id, username) = (listed.user.hex, listed.username)
            createdAt = timeText(listed.createdMilliseconds)
            (administrator, locked) = (listed.isAdministrator, listed.isLocked)
            lists = person.listCount
        }
    }

    private struct People: Encodable {
        var users: [Person]
        /// Whether there are more after the last one.
        var more: Bool
    }

    private struct Change: Decodable {
        let change: AdministrationHandler.Change

        enum Key: String, CodingKey { case locked, administrator }

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: Key.self)
            change = .init(
                isLocked: try fields.present(Bool.self, .locked),
                isAdministrator: try fields.present(Bool.self, .administrator))
        }
    }

    private struct Link: Encodable {
        var token, url, expiresAt: String
    }

    private struct Reset: Decodable {
        var token, password: String
    }

    private struct Done: Encodable {
        var username: String
    }

    let handler: AdministrationHandler
    let links: LinkGate
    let log: SecurityLog
    let address: PublicAddress
    let backups: @Sendable () async throws -> BackupStatus?

    package init(
        handler: AdministrationHandler, links: LinkGate, log: SecurityLog, address: PublicAddress,
        backups: @escaping @Sendable () async throws -> BackupStatus?
    ) {
        self.handler = handler
        self.links = links
        self.log = log
        self.address = address
        self.backups = backups
    }

    package var routes: [Route] {
        [
            .signedIn(.get, Self.path) { call, caller in
                try await handler.accounts.admit(.administrationReads, caller.user.hex)
                return try await settings(for: caller)
            },
            .signedIn(.patch, Self.path) { call, caller in
                try await change(call.json(), call, by: caller)
                return try await settings(for: caller)
            },
            .signedIn(.get, Self.path + "/users") { call, caller in
                try await handler.admit(caller, .directoryReads)
                let after = try call.query("after") ?? ""
                let (people, hasMore) = try await handler.people(after: after, by: caller)
                return .json(People(users: people.map(Person.init), more: hasMore))
            },
            .signedIn(.patch, Self.person) { call, caller in
                let change = try await call.json(Change.self).change
                try await handler.admit(caller, .accountChanges)
                let person = try await handler.change(call.username, change, by: caller)
                let facts = [
                    ("locked", change.isLocked), ("administrator", change.isAdministrator),
                ]
                for case (let fact, let value?) in facts {
                    log.note(
                        "account changed", call, caller,
                        ["of": person.listed.username, "to": "\(fact)=\(value)"])
                }
                return .json(Person(person))
            },
            .signedIn(.post, Self.person + "/reset") { call, caller in
                try await handler.admit(caller, .resetLinks)
                try handler.accounts.checkPasswordsAreTaken()
                let reset = try await handler.reset(call.username, by: caller)
                log.note("reset link made", call, caller, ["of": call.username.lowercased()])
                // The operator's command line comes at an address that people may not have.
                let base = caller.user == .operators ? address.fixed() : address.of(call)
                // Browsers send nobody what stands behind the #.
                return .json(
                    Link(
                        token: reset.token, url: "\(base)/reset#\(reset.token)",
                        expiresAt: timeText(reset.expiresMilliseconds)), status: .created)
            },
            .open(.post, "/v1/resets") { call in
                let reset = try await call.json(Reset.self)
                try handler.accounts.checkPasswordsAreTaken()
                let username = try await log.noting("password reset", "reset refused", call) {
                    let name = try await handler.use(
                        reset.token, reset.password, from: $0.holder, trace: call.trace)
                    return (name, name)
                }
                return .json(Done(username: username))
            },
        ]
    }

    private func change(_ wanted: NewSettings, _ call: Call, by caller: Caller) async throws {
        try await handler.admit(caller, .settingsChanges)
        if let registration = wanted.registration?.rawValue {
            try await handler.set(.registration, .string(registration), by: caller)
            log.note("registration changed", call, caller, ["to": registration])
        }
        if let links = wanted.links {
            try await handler.set(.allowsLinks, .bool(links), by: caller)
            log.note(links ? "links allowed" : "links forbidden", call, caller)
        }
    }

    private func settings(for caller: Caller) async throws -> Response {
        let isAdministrator = try await handler.isAdministrator(caller)
        return .json(
            Settings(
                administrator: isAdministrator,
                registration: try await handler.accounts.registration(trace: caller.trace),
                links: try await links.allowsLinks(trace: caller.trace),
                backups: isAdministrator ? try await backups().map(Backups.init) : nil))
    }
}

extension Call {
    /// The name in the path, which need not be one that anybody could have.
    package var username: String { context.parameters.get("username") ?? "" }
}
