internal import Synchronization

/// What a client has last read with each script of `RedisClient.poll`.
final class RepeatedReads: Sendable {
    fileprivate struct Known {
        let script: RedisScript
        /// A hash of the value, so it holds for any server and at any time.
        var tag = ""
        var value = RedisValue.null
    }

    /// More scripts than this are a sign of sources that come and go.
    private static let countMax = 64

    private let bySource = Mutex<[String: Known]>([:])

    fileprivate func known(_ body: String) -> Known {
        bySource.withLock { $0[body] } ?? Known(script: Self.script(body))
    }

    fileprivate func keep(_ known: Known, for body: String) {
        bySource.withLock { all in
            if all.count >= Self.countMax { all = [:] }
            all[body] = known
        }
    }

    private static func script(_ body: String) -> RedisScript {
        RedisScript(
            "poll",
            source: """
                local found = (function() \(body) end)()
                local tag = string.sub(redis.sha1hex(cmsgpack.pack(found)), 1, 12)
                if tag == ARGV[1] then return 0 end
                return {tag, found}
                """)
    }
}

/// Reading what seldom changes, again and again. While it is the same, question and answer take a
/// hundred bytes together, whatever its size. Hosted servers charge for traffic.
extension RedisClient {
    /// - Parameter body: Lua that returns the value, and has no arguments.
    /// - Parameter keys: its `KEYS`. A cluster needs them with each call. For another server they
    ///   become part of the script, which saves traffic, and the right to write them.
    package func poll(lua body: String, keys: [String]) async throws(RedisError) -> RedisValue {
        let names = keys.map { RedisArgument.string($0).lua }.joined(separator: ",")
        let source = isCluster ? "-- \(names)\n\(body)" : "local KEYS = {\(names)} \(body)"
        var known = repeatedReads.known(source)
        let reply = try await run(
            known.script, keys: isCluster ? keys : [], arguments: [.string(known.tag)])
        if let news = reply.array, news.count == 2, let tag = news[0].string {
            (known.tag, known.value) = (tag, news[1])
            repeatedReads.keep(known, for: source)
        }
        return known.value
    }

    /// Like `pipeline`: error replies stand among the others. In a cluster all keys must share a
    /// slot.
    package func poll(_ commands: [RedisCommand]) async throws(RedisError) -> [RedisValue] {
        var keys: [String] = []
        let calls = commands.map { command in
            let places = command.keyPlaces
            let words = command.arguments.enumerated().map { place, argument in
                guard places.contains(place), case .string(let key) = argument else {
                    return argument.lua
                }
                keys.append(key)
                return "KEYS[\(keys.count)]"
            }
            let name = RedisArgument.string(command.name).lua
            return "redis.pcall(\(([name] + words).joined(separator: ",")))"
        }
        let body = "return {\(calls.joined(separator: ","))}"
        return try await poll(lua: body, keys: keys).array ?? []
    }
}

extension RedisArgument {
    /// A Lua string, in which no byte can end the string.
    fileprivate var lua: String { "'\(bytes.map { "\\\($0)" }.joined())'" }
}
