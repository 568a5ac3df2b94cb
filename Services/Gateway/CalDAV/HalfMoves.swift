internal import Accounts
internal import CalDAVTasks
internal import GatewayHTTP
internal import ListCRDT
internal import PlainText
internal import Redis

/// A task that a person has added to a list, or deleted from one.
struct HalfMove: Equatable, Sendable {
    /// A PUT that was taken for a late edit, and has followed its item to another list.
    struct Followed: Equatable, Sendable {
        let client, file: Text
        /// That of the task on the other list, before the PUT.
        let etag: String
    }

    let isDeletion: Bool
    let list: DocumentID
    /// The first has the task's name. There is none for a task that has arrived by a move.
    let wishes: [EntryID]
    var followed: Followed?

    func completes(_ other: HalfMove) -> Bool {
        isDeletion != other.isDeletion && list != other.list
    }
}

/// Remembers in Redis, for all gateways, what each person has last done with each UID. Without its
/// note, a move is a new task and a removal, so no request fails for lack of one.
struct HalfMoves: Sendable {
    private static let lifetimeSeconds: Int64 = 3_600

    let redis: RedisClient
    let now: @Sendable () -> UInt64

    /// The earlier half that this one completes.
    func find(completedBy half: HalfMove, uidDigests: [Text], of user: UserID) async -> HalfMove? {
        for digest in uidDigests {
            let reply = try? await redis.send(RedisCommand("GET", Self.key(digest, user)))
            if let other = reply?.bytes.flatMap(HalfMove.init), half.completes(other) {
                return other
            }
        }
        return nil
    }

    /// The same, and notes this one. Call it once that is committed: of two halves that are made at
    /// the same time, exactly one then finds the other.
    func keep(_ half: HalfMove, uidDigests: [Text], of user: UserID) async -> HalfMove? {
        let use = (rule: RateRule.keyedRequests, key: user.hex + ":tasks")
        guard (try? await RateLimiter(redis: redis).admit([use], now: now())) != nil else {
            return nil
        }
        var found: HalfMove?
        for digest in uidDigests {
            let command = RedisCommand(
                "SET", Self.key(digest, user), .bytes(half.bytes), "GET", "EX",
                .int(Self.lifetimeSeconds))
            let other = (try? await redis.send(command))?.bytes.flatMap(HalfMove.init)
            if let other, half.completes(other) { found = found ?? other }
        }
        return found
    }

    /// A client can put any text in the place of a digest, so it is hashed again.
    private static func key(_ uidDigest: Text, _ user: UserID) -> RedisArgument {
        .string("larder:claim:task:\(user.hex):\(uidDigest.shortDigest.string)")
    }
}

extension HalfMove {
    /// Nil if that PUT can only be an edit.
    init?(of result: PutResult, _ todo: Todo, _ put: TaskRequest, in list: DocumentID) {
        if let (wish, etag) = result.followed, put.mayMoveBack(todo) {
            let followed = Followed(client: put.client, file: put.file, etag: etag)
            self.init(isDeletion: false, list: list, wishes: [wish], followed: followed)
        } else if result.isNew {
            self.init(isDeletion: false, list: list, wishes: result.added.map { [$0] } ?? [])
        } else {
            return nil
        }
    }

    fileprivate var bytes: [UInt8] {
        let words = [isDeletion ? "deleted" : "added"] + ([list] + wishes).map(\.hex)
        let rest = followed.map { [$0.client.string, $0.etag, $0.file.string] } ?? []
        return Array(([words.joined(separator: " ")] + rest).joined(separator: "\n").utf8)
    }

    fileprivate init?(_ bytes: [UInt8]) {
        let lines = bytes.split(separator: UInt8(ascii: "\n"), maxSplits: 3).map {
            String(decoding: $0, as: UTF8.self)
        }
        let words = (lines.first ?? "").split(separator: " ")
        let ids = words.dropFirst().compactMap { Identifier(hex: String($0)) }
        guard let list = ids.first else { return nil }
        self.init(isDeletion: words[0] == "deleted", list: list, wishes: Array(ids.dropFirst()))
        guard lines.count == 4 else { return }
        followed = Followed(client: Text(lines[1]), file: Text(lines[3]), etag: lines[2])
    }
}
