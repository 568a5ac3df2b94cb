internal import Observability
internal import Synchronization

/// The polls of a client that wait to be sent, and what each has last returned.
final class RepeatedReads: Sendable {
    fileprivate struct Poll: Sendable {
        /// The body of a Lua function whose parameter is `ARGV`.
        let source: String
        let arguments: [RedisArgument]
        let answer = OneShot<RedisValue>()
    }

    fileprivate struct Known {
        /// A hash of the value, so it holds for any server and at any time.
        var tag = ""
        var value = RedisValue.null
    }

    /// More of them than this are a sign of sources that come and go.
    private static let countMax = 64

    fileprivate let waiting = Mutex<[Poll]>([])
    private let knownBySource = Mutex<[String: Known]>([:])
    private let scripts = Mutex<[[String]: RedisScript]>([:])

    fileprivate func known(_ source: String) -> Known {
        knownBySource.withLock { $0[source] } ?? Known()
    }

    fileprivate func keep(_ known: Known, for source: String) {
        knownBySource.withLock { all in
            if all.count >= Self.countMax { all = [:] }
            all[source] = known
        }
    }

    fileprivate func script(for sources: [String]) -> RedisScript {
        scripts.withLock { all in
            if let known = all[sources] { return known }
            if all.count >= Self.countMax { all = [:] }
            let script = Self.script(sources)
            all[sources] = script
            return script
        }
    }

    private static func script(_ sources: [String]) -> RedisScript {
        let functions = sources.map { "function(ARGV) \($0) end" }.joined(separator: ",\n")
        return RedisScript(
            "poll",
            source: """
                -- For each function, ARGV has the number of its arguments followed by the tag that the
                -- client knows, and then those arguments. Answers for each 0, {tag, value} or an error.
                local answers, place = {}, 1
                for index, poll in ipairs({\(functions)}) do
                    local count, known = string.match(ARGV[place], '(%d+) (.*)')
                    local isDone, found = pcall(poll, {unpack(ARGV, place + 1, place + count)})
                    place = place + count + 1
                    if isDone then
                        local tag = string.sub(redis.sha1hex(cmsgpack.pack(found)), 1, 12)
                        answers[index] = tag == known and 0 or {tag, found}
                    else
                        answers[index] = {err = type(found) == 'table' and found.err or tostring(found)}
                    end
                end
                return answers
                """)
    }
}

/// Asking again and again for what seldom changes. Hosted servers charge for traffic and for commands.
/// So an unchanged value is not sent again, and polls that are made together become one command.
extension RedisClient {
    /// Loops that wake together make their polls within this time.
    private static let gatheringTime = Duration.milliseconds(2)

    /// - Parameter body: Lua that returns the value. If it writes, a full server may accept the writes of
    ///   the polls that follow it.
    /// - Parameter keys: its `KEYS`. A cluster needs them with each call. For another server they
    ///   become part of the script, which saves traffic, and the right to write them.
    /// - Parameter arguments: its `ARGV`, for whatever differs between instances. The server keeps
    ///   every script that it has been given.
    package func poll(lua body: String, keys: [String], arguments: [RedisArgument] = [])
        async throws(RedisError) -> RedisValue
    {
        let names = keys.map { RedisArgument.string($0).lua }.joined(separator: ",")
        let source = isCluster ? "-- \(names)\n\(body)" : "local KEYS = {\(names)} \(body)"
        var poll = RepeatedReads.Poll(source: source, arguments: arguments)
        if isCluster { await send([poll], keys: keys) } else { poll = gather(poll) }
        do { return try await poll.answer.value() } catch {
            throw error as? RedisError ?? .indefinite("the caller was cancelled")
        }
    }

    /// Returns the poll whose answer counts: an equal one that waits already, or this.
    private func gather(_ poll: RepeatedReads.Poll) -> RepeatedReads.Poll {
        repeatedReads.waiting.withLock { waiting in
            let equal = waiting.first { $0.source == poll.source && $0.arguments == poll.arguments }
            if let equal { return equal }
            if waiting.isEmpty {
                _ = ServiceThread.shared.schedule(after: Self.gatheringTime, sendGathered)
            }
            waiting.append(poll)
            return poll
        }
    }

    @Sendable private func sendGathered() {
        let polls = repeatedReads.waiting.withLock { waiting in
            defer { waiting = [] }
            // In one order, since each sequence of sources is another script on the server.
            return waiting.sorted { $0.source < $1.source }
        }
        Task(executorPreference: ServiceThread.shared) { await self.send(polls, keys: []) }
    }

    private func send(_ polls: [RepeatedReads.Poll], keys: [String]) async {
        let known = polls.map { repeatedReads.known($0.source) }
        let arguments = zip(polls, known).flatMap { poll, known in
            [RedisArgument.string("\(poll.arguments.count) \(known.tag)")] + poll.arguments
        }
        let script = repeatedReads.script(for: polls.map(\.source))
        do throws(RedisError) {
            let replies = try await run(script, keys: keys, arguments: arguments).array ?? []
            guard replies.count == polls.count else { throw .server("ERR a poll has no answer") }
            for (index, reply) in replies.enumerated() {
                settle(polls[index], with: reply, known[index])
            }
        } catch {
            for poll in polls { poll.answer.settle(.failure(error)) }
        }
    }

    private func settle(
        _ poll: RepeatedReads.Poll, with reply: RedisValue, _ known: RepeatedReads.Known
    ) {
        if let failure = reply.failure { return poll.answer.settle(.failure(failure)) }
        guard let news = reply.array, news.count == 2, let tag = news[0].string else {
            return poll.answer.settle(.success(known.value))
        }
        repeatedReads.keep(RepeatedReads.Known(tag: tag, value: news[1]), for: poll.source)
        poll.answer.settle(.success(news[1]))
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
