import CLibPQ
import Foundation

/// The address of a database and how long to wait for it.
package struct PostgresConfiguration: Sendable {
    /// How long one attempt to connect may take, not counting the look-up of the host's name.
    package var connectTimeout: Duration = .seconds(2)
    /// How long a call keeps trying to connect, with growing pauses between attempts, before it
    /// fails.
    package var reconnectTimeout: Duration = .seconds(5)
    /// How long one statement may run by the server's clock; the server then refuses it with 57014.
    /// A whole pipeline may take as long by our clock, plus `answerGrace` for the server's answer
    /// to arrive.
    package var statementTimeout: Duration = .seconds(10)
    package var answerGrace: Duration = .milliseconds(500)
    /// The name that `pg_stat_activity` shows.
    package var applicationName = "larder"
    /// Further settings on the server. They override those of the address's `options`.
    package var settings: [(name: String, value: String)] = []

    private let url: String
    /// Whether the address says so. Connections also find it out by themselves.
    let isPooled: Bool
    let hosts: HostOrder
    /// Of several hosts, only a primary will do, unless the address asks for another.
    private let wantsPrimary: Bool
    /// The file that `sslrootcert=system` stands for.
    private let systemRoots: String?
    /// Host, port and database, for messages. It never contains the password.
    package let address: String
    /// What the address says, as variables for Postgres's own programs, such as `PGHOST`. It
    /// contains the password, which must not be among a program's arguments.
    package let environment: [String: String]

    /// - Parameter url: `postgres://user:password@host:port/database?…` or libpq's `key=value`
    ///   form.
    package init(url: String) throws(PostgresError) {
        try self.init(url: url, variables: ProcessInfo.processInfo.environment)
    }

    /// - Parameter variables: those of the environment that say which authorities are trusted.
    package init(url: String, variables: [String: String]) throws(PostgresError) {
        let (url, isPooled) = try PostgresURL.read(url)
        var message: UnsafeMutablePointer<CChar>?
        guard let parsed = PQconninfoParse(url, &message) else {
            defer { PQfreemem(message) }
            let hint = url.contains("://") ? "" : " (expected postgres://user@host:port/database)"
            throw .misuse("the address of the database cannot be read\(hint)")
        }
        defer { PQconninfoFree(parsed) }
        var settings: [String: String] = [:]
        var environment: [String: String] = [:]
        var option = parsed
        while let keyword = option.pointee.keyword {
            if let value = option.pointee.val {
                settings[String(cString: keyword)] = String(cString: value)
                if let variable = option.pointee.envvar {
                    environment[String(cString: variable)] = String(cString: value)
                }
            }
            option += 1
        }
        // Without a host, user:password is read as host:port.
        guard settings["port", default: ""].allSatisfy({ $0.isNumber || $0 == "," }) else {
            throw .misuse("the port in the address of the database is not a number")
        }
        let host = settings["host"] ?? settings["hostaddr"] ?? "local socket"
        self.url = url
        self.address = "\(host):\(settings["port"] ?? "5432")/\(settings["dbname"] ?? "")"
        self.isPooled = isPooled
        hosts = HostOrder(settings)
        wantsPrimary = hosts.count > 1 && settings["target_session_attrs"] == nil
        if wantsPrimary { environment["PGTARGETSESSIONATTRS"] = "read-write" }
        systemRoots = try TrustedRoots.systemFile(for: settings, variables)
        if let systemRoots {
            environment["PGSSLROOTCERT"] = systemRoots
            environment["PGSSLMODE"] = "verify-full"
        }
        self.environment = environment
    }

    /// Keywords and values for `PQconnectStartParams`. Later ones override what the URL says.
    func connectionParameters(firstHost: Int) -> [(keyword: String, value: String)] {
        var parameters: [(keyword: String, value: String)] = [
            ("dbname", url), ("application_name", applicationName), ("client_encoding", "UTF8"),
        ]
        if wantsPrimary { parameters.append(("target_session_attrs", "read-write")) }
        if let systemRoots {
            parameters.append(("sslrootcert", systemRoots))
            parameters.append(("sslmode", "verify-full"))
        }
        return parameters + hosts.parameters(from: firstHost)
    }

    var session: SessionSettings {
        SessionSettings(
            [
                ("statement_timeout", "\(statementTimeout.milliseconds)"),
                ("client_connection_check_interval", "1s"),
            ] + settings)
    }
}

/// However a configuration is printed, it does not show its URL, which may contain a password.
extension PostgresConfiguration: CustomStringConvertible, CustomReflectable {
    package var description: String { "\(address) as \(applicationName)" }
    package var customMirror: Mirror { Mirror(self, children: ["address": address]) }
}

extension Duration {
    /// Whole milliseconds, rounded up, so that a wait never ends before its time.
    var milliseconds: Int64 {
        let (seconds, attoseconds) = components
        return seconds * 1_000 + (attoseconds + 999_999_999_999_999) / 1_000_000_000_000_000
    }
}
