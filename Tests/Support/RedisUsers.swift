import Foundation

/// Redis users with the same rights as in a deployment: both come from
/// `compose/servers/larder-redis-users`. Every test of all services thereby shows that these rights
/// suffice.
package enum RedisUsers {
    /// The services, the operator's command line, and other people's tools.
    package static let names = [
        "gateway", "ring-router", "storage-replica", "sync-batcher", "bridge", "operator",
        "bull", "streams",
    ]

    package static func password(of user: String) -> String { "password-of-\(user)" }

    /// The variables from which the users are made.
    static var passwords: [String: String] {
        names.reduce(into: [:]) { passwords, name in
            let variable = name.uppercased().replacing("-", with: "_")
            passwords["LARDER_REDIS_\(variable)_PASSWORD"] = password(of: name)
        }
    }

    /// Sends a command to a Redis that has these users, and returns what redis-cli prints, errors
    /// included. Without `user` it runs as the tests' own user, who may do everything.
    package static func ask(_ redis: RedisServer, _ words: [String], as user: String? = nil)
        async throws -> String
    {
        let url = user.map { redis.url(as: $0, password: password(of: $0)) } ?? redis.url
        let answer = try await CommandResult.of(
            "/usr/bin/redis-cli", ["-u", url] + words, environment: [:])
        return answer.output.trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// The users' lines for redis.conf.
    package static func lines() async throws -> [String] {
        let project = Checkout.root
        let users = try await CommandResult.of(
            project.appending(path: "compose/servers/larder-redis-users").path, [],
            environment: passwords)
        guard users.status == 0 else {
            throw TestSupportError("no users for Redis: \(users.errors)")
        }
        return users.output.split(separator: "\n").map(String.init)
    }
}
