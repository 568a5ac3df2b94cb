internal import Synchronization

/// A Lua script. Make each one once per process, as a `static let`: it remembers the digest by
/// which the server knows it, which the first load returns.
package final class RedisScript: Sendable {
    package let name: String
    package let source: String
    private let digest = Mutex<String?>(nil)

    package init(_ name: String, source: String) {
        self.name = name
        self.source = source
    }

    var knownDigest: String? { digest.withLock { $0 } }

    func learn(_ digest: String) { self.digest.withLock { $0 = digest } }
}

extension RedisClient {
    /// Runs a script in one round trip. It takes a second one to load the script if the server does
    /// not know it, which is so the first time and after a restart. In a cluster all keys must
    /// share a slot.
    package nonisolated(nonsending) func run(
        _ script: RedisScript, keys: [String], arguments: [RedisArgument] = []
    ) async throws(RedisError) -> RedisValue {
        do {
            return try await send(try await command(script, keys, arguments))
        } catch  where error.code == "NOSCRIPT" {
            return try await send(try await commandAfterLoss(of: script, keys, arguments))
        }
    }

    /// The command that runs a script which the server does not know. A cluster gets the source with
    /// it, because only then do both surely reach the same node.
    nonisolated(nonsending) func commandAfterLoss(
        of script: RedisScript, _ keys: [String], _ arguments: [RedisArgument]
    ) async throws(RedisError) -> RedisCommand {
        if isCluster { return .evaluate("EVAL", script.source, keys, arguments) }
        return .evaluate("EVALSHA", try await digest(of: script), keys, arguments)
    }

    /// The command that runs a script. Loads the script first if no server has been given it yet.
    nonisolated(nonsending) func command(
        _ script: RedisScript, _ keys: [String], _ arguments: [RedisArgument]
    ) async throws(RedisError) -> RedisCommand {
        let digest =
            if let known = script.knownDigest { known } else { try await digest(of: script) }
        return .evaluate("EVALSHA", digest, keys, arguments)
    }

    /// Loads scripts in advance, so that their first runs are not slower.
    package func load(_ scripts: [RedisScript]) async throws(RedisError) {
        for script in scripts { _ = try await digest(of: script) }
    }

    private nonisolated(nonsending) func digest(of script: RedisScript) async throws(RedisError)
        -> String
    {
        let reply = try await send(RedisCommand("SCRIPT", "LOAD", .string(script.source)))
        guard let digest = reply.string else {
            throw .server("ERR no digest for the script \(script.name)")
        }
        script.learn(digest)
        return digest
    }
}

extension RedisCommand {
    fileprivate static func evaluate(
        _ name: String, _ script: String, _ keys: [String], _ arguments: [RedisArgument]
    ) -> RedisCommand {
        let head: [RedisArgument] = [.string(script), .int(Int64(keys.count))]
        return RedisCommand(name, arguments: head + keys.map(RedisArgument.string) + arguments)
    }
}
