import Bus
import ListCRDT
import Postgres
import Redis
import Ring
import ShardStore
import StorageReplica
import TestSupport
import Testing

@Suite("A shard's owner and its requests", .timeLimit(.minutes(1)))
struct ShardHandlerTests {
    @Test("A document that cannot be read spoils neither the writes nor the reads beside it")
    func corruptDocument() async throws {
        try await ShardBench.run { bench in
            _ = try await bench.pool.query(
                Statement(
                    "corrupt",
                    """
                    INSERT INTO document (id, kind, partition, context, weight)
                    VALUES ($1, 0, 0, '\\xff', 0)
                    """), .bytes(ShardBench.document(3).bytes))
            let owner = try await bench.own(as: "one")
            try await bench.ask(.apply, 1...5)
            let written = try await bench.answers(atLeast: 5)
            #expect(written.map(\.id) == [1, 2, 3, 4, 5])
            #expect(
                try written.map { try WriteResult(decoding: $0.payload).status } == [
                    .committed, .committed, .refused, .committed, .committed,
                ])
            try await bench.ask(.fetch, 1...5)
            let read = try await bench.answers(atLeast: 10).suffix(5)
            #expect(read.map(\.id) == [1, 2, 3, 4, 5])
            #expect(
                try read.map { try ReadResult(decoding: $0.payload).status } == [
                    .found, .found, .unreachable, .found, .found,
                ])
            try await owner.stop()
        }
    }

    @Test("A heavy read lets the light ones behind it pass, and is answered too")
    func heavyRead() async throws {
        try await ShardBench.run { bench in
            let owner = try await bench.own(as: "one")
            try await bench.ask(.apply, 1...3)
            _ = try await bench.answers(atLeast: 3)
            _ = try await bench.pool.query(
                Statement("weigh", "UPDATE document SET weight = 9000000 WHERE id = $1"),
                .bytes(ShardBench.document(1).bytes))
            try await bench.ask(.fetch, 1...3, payload: ReadPayload(.list, .whole).encoded)
            let read = try await bench.answers(atLeast: 6).suffix(3)
            #expect(read.map(\.id) == [2, 3, 1])
            #expect(
                try read.map { try ReadResult(decoding: $0.payload).delta?.entries.count } == [
                    1, 1, 1,
                ])
            try await owner.stop()
        }
    }

    @Test("While commits hang and their queue is full, reads are answered and writes turned away")
    func fullInbox() async throws {
        try await ShardBench.run { bench in
            let owner = try await bench.own(as: "one")
            try await bench.pool.withConnection { holder in
                _ = try await holder.pipeline([
                    (ShardStatements.begin, []),
                    (Statement("wait", "SET LOCAL idle_in_transaction_session_timeout = 0"), []),
                    (Statement("lock", "SELECT FROM owner FOR UPDATE"), []),
                ])
                try await bench.ask(.apply, 1...1)
                for id in 2...30 as ClosedRange<UInt64> {
                    try await bench.ask(
                        .apply, id...id, payload: Array(repeating: 9, count: 1 << 20))
                }
                try await bench.ask(.fetch, 31...31)
                var answers: [MessagePart] = []
                while !answers.contains(where: { $0.id == 31 }) {
                    answers = try await bench.answers(atLeast: answers.count + 1)
                    try Task.checkCancellation()
                }
                #expect(!answers.contains { $0.id == 1 })
                let writes = try answers.filter { $0.id < 31 }.map {
                    try WriteResult(decoding: $0.payload)
                }
                #expect(writes.contains { $0.status == .unconfirmed })
                _ = try await holder.pipeline([(ShardStatements.commit, [])])
            }
            let first = try #require(try await bench.answers(atLeast: 31).first { $0.id == 1 })
            #expect(try WriteResult(decoding: first.payload).status == .committed)
            try await owner.stop()
        }
    }

    @Test("Upkeep finds the lists in the trash, on whichever page they are")
    func trash() async throws {
        try await ShardBench.run { bench in
            let owner = try await bench.own(as: "one")
            let last = UInt64(TrashFinder.listsMax) + 5
            var list = Document(kind: .list)
            let start = Dot(ReplicaID(rawValue: 1_000), 1)
            let founding = list.edit(
                EntryKey(.members, UserID(high: 1, low: 1)),
                [.set(.role, .int(Role.owner.rawValue)), .set(.memberName, .string("ada"))],
                dot: start, stamp: Stamp(time: 1 << 16, replica: start.replica))
            try await bench.ask(
                .apply, 1...last,
                payload: WritePayload(kind: .list, operations: [], state: founding).encoded)
            let dot = Dot(start.replica, 2)
            let delta = list.edit(
                .head, [.set(.trashed, .bool(true))], dot: dot,
                stamp: Stamp(time: 1 << 16, replica: dot.replica))
            for id in [3, last] {
                try await bench.ask(
                    .apply, id...id,
                    payload: WritePayload(kind: .list, operations: [], state: delta).encoded)
            }
            _ = try await bench.answers(atLeast: Int(last) + 2)
            let finder = TrashFinder(pool: bench.pool)
            let first = try await finder.trashed(after: .zero)
            let second = try await finder.trashed(after: try #require(first.last))
            #expect(first.lists == [ShardBench.document(3)])
            #expect(second.lists == [ShardBench.document(last)] && second.last == nil)
            try await owner.stop()
        }
    }

    enum Loss: CaseIterable { case ofLease, ofSchema }

    @Test(
        "An owner that lost its shard answers nothing more; the next takes up what is left, in order",
        arguments: Loss.allCases)
    func handOver(loss: Loss) async throws {
        try await ShardBench.run { bench in
            let first = try await bench.own(as: "one")
            try await bench.ask(.apply, 1...1)
            #expect(try await bench.answers(atLeast: 1).map(\.id) == [1])
            switch loss {
            case .ofLease: try await bench.giveLease(of: first, to: "two")
            case .ofSchema: _ = try await ShardOwner.takeOver(bench.pool, instance: "two")
            }
            for id in 2...4 as ClosedRange<UInt64> { try await bench.ask(.apply, id...id) }
            await #expect(throws: ShardFailure.self) { try await first.serving.value }
            #expect(try await bench.answers(atLeast: 1).map(\.id) == [1])
            try await first.stop()

            let second = try await bench.own(as: "two")
            try await bench.ask(.apply, 5...5)
            let answers = try await bench.answers(atLeast: 5)
            #expect(answers.map(\.id) == [1, 2, 3, 4, 5])
            #expect(
                try answers.allSatisfy {
                    try WriteResult(decoding: $0.payload).status == .committed
                })
            try await second.stop()
        }
    }

    @Test("A read that ends after the lease was lost is answered by the next owner alone")
    func lateRead() async throws {
        try await ShardBench.run { bench in
            let first = try await bench.own(as: "one")
            let blocker = PostgresConnection(
                try PostgresConfiguration(url: bench.postgres.url), logger: quiet)
            let table = "\(ShardSchema(bench.shard.id).name).document"
            try await blocker.execute("BEGIN; LOCK TABLE \(table)")
            try await bench.ask(.fetch, 1...1)
            let waiting = Statement(
                "waiting", "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'")
            try await eventually("the read waits") {
                try await bench.pool.query(waiting).rows[0][0].int() > 0
            }
            try await bench.giveLease(of: first, to: "two")
            try await blocker.execute("COMMIT")
            await #expect(throws: ShardFailure.self) { try await first.serving.value }
            await bench.sender.waitUntilSent()
            let answers = RedisCommand("XLEN", .string(Keys.reply("router")))
            #expect(try await bench.redis.send(answers).int == 0)
            try await first.stop()

            let second = try await bench.own(as: "two")
            #expect(try await bench.answers(atLeast: 1).map(\.id) == [1])
            try await second.stop()
        }
    }
}
