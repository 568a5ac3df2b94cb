/// How far a scan of the keys has come.
package struct ScanCursor: Sendable {
    fileprivate var primary = 0
    fileprivate var position = "0"

    package init() {}
}

/// What concerns every primary, and not the one of some key.
extension RedisClient {
    package var isCluster: Bool { configuration.isCluster }

    /// The name that a key has on the server, as replies and scripts see it. Commands take either.
    package func storedName(of key: String) -> String {
        isCluster ? configuration.nameInCluster(key) : key
    }

    /// Sends a command without a key to each primary.
    package func sendToEach(_ command: RedisCommand) async throws(RedisError) -> [RedisValue] {
        var replies: [RedisValue] = []
        for primary in try await primaries() {
            replies.append(try await send(command, to: primary))
        }
        return replies
    }

    /// One step of `SCAN`, through one primary after the other. Pattern and result are stored names.
    /// A failover meanwhile may hide keys.
    ///
    /// - Parameter count: about how many keys the server examines.
    /// - Returns: no cursor after the last step.
    package func scan(from cursor: ScanCursor, matching pattern: String, count: Int, type: String?)
        async throws(RedisError) -> (keys: [String], next: ScanCursor?)
    {
        let primaries = try await primaries()
        guard cursor.primary < primaries.count else { return ([], nil) }
        let arguments: [RedisArgument] =
            [.string(cursor.position), "MATCH", .string(pattern), "COUNT", .int(Int64(count))]
            + (type.map { ["TYPE", .string($0)] } ?? [])
        let command = RedisCommand("SCAN", arguments: arguments)
        let page = try await send(command, to: primaries[cursor.primary]).array ?? []
        var next = cursor
        next.position = page.first?.string ?? "0"
        if next.position == "0" { next.primary += 1 }
        let keys = (page.last?.array ?? []).compactMap(\.string)
        return (keys, next.primary < primaries.count ? next : nil)
    }

    /// Waits for the map as any command does.
    func map(_ finder: NodeFinder) async throws(RedisError) -> NodeMap {
        if finder.map == nil { _ = try await send(RedisCommand("PING")) }
        guard let map = finder.map else { throw .notSent("no primary is known") }
        return map
    }

    private func primaries() async throws(RedisError) -> [RedisEndpoint] {
        guard let finder else { return configuration.seeds }
        return try await map(finder).primaries
    }

    private func send(_ command: RedisCommand, to primary: RedisEndpoint) async throws(RedisError)
        -> RedisValue
    {
        let answerMax = configuration.limits.answerMax
        let answer = await shared.perform(.one(command), at: primary, answerMax: answerMax)
        if answer == .failure(.closed), !shared.isStopped {
            throw .notSent("\(primary) is a primary no more")
        }
        return try answer.get()
    }
}
