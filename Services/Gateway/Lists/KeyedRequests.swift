internal import Accounts
internal import Crypto
internal import Foundation
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
package import ListCRDT
package import Logging
internal import Observability
package import Redis

/// A request with an `Idempotency-Key`.
package struct KeyedRequest: Sendable {
    static let header = HTTPField.Name("Idempotency-Key")

    /// Names the person and their key.
    fileprivate let name: String
    /// Tells a repeat from another request with the same key.
    let fingerprint: String
    /// Where its receipt is kept, and under which id.
    package let document: DocumentID
    package private(set) var id: EntryID

    init?(_ request: Request, body: some DataProtocol, by caller: Caller) {
        guard let key = Self.header.flatMap({ request.headers[$0] }), !key.isEmpty else {
            return nil
        }
        self.init(
            key: key, content: Array("\(request.method) \(request.uri.path)\n".utf8) + body,
            by: caller)
    }

    package init(key: String, content: [UInt8], by caller: Caller) {
        name = "larder:claim:request:\(caller.user.hex):\(Self.digest(Data(key.utf8)))"
        // The guests of a link share a document.
        document = .requestsDocument(of: caller.rated)
        let own = (caller.guest == nil ? "" : caller.user.hex) + key
        id = EntryID(bytes: Array(SHA256.hash(data: Data(own.utf8)).prefix(16))) ?? .zero
        fingerprint = Self.digest(Data(content))
    }

    /// The same request with another id, under which it can keep a second receipt.
    var companion: KeyedRequest {
        var request = self
        request.id = EntryID(high: id.high, low: ~id.low)
        return request
    }

    /// Throws unless the request that had this key before was the same.
    func requireRepeat(of earlier: String) throws {
        guard earlier == fingerprint else {
            throw APIError(
                .invalidField, "This Idempotency-Key was used for another request. Take a new one.")
        }
    }

    private static func digest(_ data: Data) -> String {
        Data(SHA256.hash(data: data)).base64EncodedString()
    }
}

/// Remembers in Redis, for all gateways, which edit each keyed request has made.
package struct KeyedRequests: Sendable {
    /// The edit of a keyed request.
    package struct Edit: Sendable {
        package let list: DocumentID
        package let key: EntryKey
        /// Its operations, while they are not known to be committed.
        var unconfirmed: (delta: Delta, replica: ReplicaID)?
    }

    /// What an attempt has found out before it edits.
    struct Lookup: Sendable {
        /// What Redis has of an earlier attempt.
        let recalled: Edit?
        let book: KeyedReceipts.Book
        /// Set if the person may make no further keyed edits now. Repeats are answered all the same.
        fileprivate let refusal: RateLimitError?
    }

    private struct Stored: Codable {
        let fingerprint: String
        let list, entry: String
        let collection: UInt8
        let delta: Data?
        let replica: UInt64?
    }

    static let lifetimeSeconds: UInt64 = 3_600

    package let redis: RedisClient
    let receipts: KeyedReceipts
    private let logger: Logger

    package init(redis: RedisClient, receipts: KeyedReceipts, logger: Logger) {
        self.redis = redis
        self.receipts = receipts
        self.logger = logger
    }

    /// Counts the request, and asks Redis and the ring about it, all at the same time.
    func lookUp(_ request: KeyedRequest, by caller: Caller) async throws -> Lookup {
        async let refusal = refusal(of: caller)
        async let book = receipts.book(of: request)
        return try await Lookup(recalled: recall(request), book: book, refusal: refusal)
    }

    private func refusal(of caller: Caller) async -> RateLimitError? {
        do {
            try await RateLimiter(redis: redis).admit(
                [(.keyedRequests, caller.rated.hex)], now: receipts.now())
            return nil
        } catch { return error }
    }

    /// Throws if the key was used for another request.
    func recall(_ request: KeyedRequest) async throws -> Edit? {
        guard let bytes = try await redis.send(RedisCommand("GET", .string(request.name))).bytes
        else { return nil }
        let stored = try JSONDecoder().decode(Stored.self, from: Data(bytes))
        try request.requireRepeat(of: stored.fingerprint)
        guard let list = DocumentID(hex: stored.list), let entry = EntryID(hex: stored.entry) else {
            return nil
        }
        var edit = Edit(
            list: list, key: EntryKey(DocumentCollection(rawValue: stored.collection), entry))
        if let delta = stored.delta, let replica = stored.replica {
            edit.unconfirmed = (try Delta(decoding: [UInt8](delta)), ReplicaID(rawValue: replica))
        }
        return edit
    }

    /// Notes an edit before it is written. False if the key has one already.
    func claim(_ edit: Edit, for request: KeyedRequest, after lookup: Lookup) async throws -> Bool {
        if let refusal = lookup.refusal { throw refusal }
        return try await set(edit, for: request, "NX")
    }

    /// To be called before the operations of an edit are submitted.
    func keepReceipt(
        of edit: Edit, _ delta: Delta, for request: KeyedRequest, in book: KeyedReceipts.Book
    ) async throws {
        let receipt = KeyedReceipts.Receipt(
            fingerprint: request.fingerprint, edit: edit, operations: delta.context)
        try await receipts.keep(receipt, of: request, in: book)
    }

    /// Drops the operations of a committed edit, which take far more room than the rest. The answer
    /// need not wait for that: a repeat that finds them sees that they are committed.
    func confirm(_ edit: Edit, for request: KeyedRequest) {
        Task(executorPreference: ServiceThread.shared) {
            do { _ = try await set(Edit(list: edit.list, key: edit.key), for: request, "XX") } catch
            {
                logger.debug(
                    "a request's operations stay in Redis", metadata: ["error": "\(error)"])
            }
        }
    }

    private func set(_ edit: Edit, for request: KeyedRequest, _ condition: RedisArgument)
        async throws -> Bool
    {
        let stored = Stored(
            fingerprint: request.fingerprint, list: edit.list.hex, entry: edit.key.id.hex,
            collection: edit.key.collection.rawValue,
            delta: edit.unconfirmed.map { Data($0.delta.encoded()) },
            replica: edit.unconfirmed?.replica.rawValue)
        let command = RedisCommand(
            "SET", .string(request.name), .bytes([UInt8](try JSONEncoder().encode(stored))),
            condition, "EX", .int(Int64(Self.lifetimeSeconds)))
        return try await !redis.send(command).isNull
    }
}

extension Call {
    /// Reads the body of a route that honours `Idempotency-Key`.
    func keyedJSON<Body: Decodable>(_ type: Body.Type, by caller: Caller) async throws
        -> (Body, KeyedRequest?)
    {
        let bytes = try await jsonBytes()
        return (
            try JSONBody.decode(type, from: bytes),
            KeyedRequest(request, body: Array(bytes), by: caller)
        )
    }
}
