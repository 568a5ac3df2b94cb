internal import Accounts
internal import Bus
internal import ListCRDT
internal import Logging
internal import Redis
internal import Ring
internal import TestStack
internal import TestSupport

/// The documents of many accounts and their directory. Registering them would hash passwords for
/// hours.
struct Population {
    private static let replica = ReplicaID(rawValue: 1 << 63)
    private static let syllables = "an be cla da el fi go ha is jo ka li ma no pe ro sa ti ul vi"
        .split(separator: " ")
    private static let writesAtOnce = 1_000

    private(set) var names: [String] = []
    private var documents: [DocumentID: Document] = [:]
    private var rootWeight = 0
    private var namesInNodes: [String: Int] = [:]

    init(_ count: Int) throws {
        var random = SeededRandom(seed: 1)
        let verifier = PasswordVerifier.matchingNothing()
        for number in 0..<count {
            let syllables = (0..<3).compactMap { _ in Self.syllables.randomElement(using: &random) }
            let name = try Username(syllables.joined() + "\(number)")
            let account = AccountRecord(
                username: name, user: .newUser(), verifier: verifier, createdMilliseconds: 1)
            names.append(name.text)
            edit(.accountDocument(name), .head, account.changes)
            enter(account)
        }
    }

    private mutating func enter(_ account: AccountRecord) {
        let key = DirectoryLayout.key(of: account.user)
        guard rootWeight >= DirectoryLayout.rootWeightMax else {
            return rootWeight += edit(.directory, key, account.listing).weight
        }
        edit(.directoryEntries(of: account.user), key, account.listing)
        var prefix = ""
        for character in account.username.utf8 {
            if namesInNodes[prefix, default: 0] < DirectoryLayout.namesInNode { break }
            let child = String(account.username.prefix(prefix.count + 1))
            if namesInNodes[child] == nil {
                edit(
                    .directoryNames(prefix), DirectoryLayout.key(ofChild: character),
                    [.set(.name, .string(child))])
            }
            prefix = child
        }
        namesInNodes[prefix, default: 0] += 1
        edit(.directoryNames(prefix), key, [.set(.username, .string(account.username))])
    }

    @discardableResult
    private mutating func edit(_ id: DocumentID, _ key: EntryKey, _ changes: [FieldChange]) -> Delta
    {
        let counter = (documents[id]?.context.dotCount ?? 0) + 1
        return documents[id, default: Document(kind: .account)].edit(
            key, changes, dot: Dot(Self.replica, counter),
            stamp: Stamp(time: counter << 16, replica: Self.replica))
    }

    /// Writes to the ring as a gateway does.
    func store(in stack: Stack) async throws {
        let (name, logger) = ("gateway-bench", Logger(label: "bench"))
        let redis = RedisClient(
            try RedisConfiguration(url: stack.redisURL(of: "gateway")), name: name, logger: logger)
        let sender = BusSender(redis: redis, instance: name, logger: logger)
        let client = RequestClient(redis: redis, sender: sender, logger: logger)
        try await withThrowingTaskGroup { tasks in
            tasks.addTask { try await redis.run() }
            tasks.addTask { await sender.run() }
            tasks.addTask { await client.run() }
            defer { tasks.cancelAll() }
            var rest = Array(documents)[...]
            while !rest.isEmpty {
                let batch = Array(rest.prefix(Self.writesAtOnce))
                try await eventually(within: .seconds(60), "accounts are stored") {
                    await Self.write(batch, client)
                }
                rest = rest.dropFirst(batch.count)
            }
        }
    }

    private static func write(
        _ batch: [(key: DocumentID, value: Document)], _ client: RequestClient
    )
        async -> Bool
    {
        let deadline = currentMilliseconds() + 10_000
        let answers = await withCheckedContinuation { done in
            client.ask(batch.count, deadlineMilliseconds: deadline) { ids in
                let parts = zip(batch, ids).map { document, id in
                    let state = document.value.asDelta
                    return MessagePart(
                        id: id, document: document.key, trace: 0, deadlineMilliseconds: deadline,
                        payload: WritePayload(kind: .account, operations: [], state: state).encoded)
                }
                return client.sender.post(.write, parts, to: Keys.ring)
            } then: {
                done.resume(returning: $0)
            }
        }
        return answers.allSatisfy {
            $0.flatMap { try? WriteResult(decoding: $0) }?.status == .committed
        }
    }
}
