import ListCRDT
import Ring
import RingRouter
import Testing

@Suite("Reading a history")
struct HistoryReadTests {
    private static let all = [3, 2, 1].map { (counter: UInt64) in
        let dot = Dot(ReplicaID(rawValue: 1), counter)
        return LoggedOperation(
            dot: dot, key: .head, author: .zero, atMilliseconds: counter,
            delta: EntryDelta(covered: Context(dot), versions: []))
    }

    /// The counters that a reader gets from two shards with the same state and these logs.
    private func history(logs: [[UInt64]], limit: Int = 10) throws -> [UInt64] {
        let bench = try Bench()
        let context = WritePayload(kind: .list, operations: Self.all).dots
        let question = ReadPayload(.list, .history(limit: limit)).encoded
        bench.feed(.request(.read, from: "asker", bench.part(question)), now: 0)
        for (shard, log) in zip(bench.home, logs) {
            let isAsked = bench.asked(shard, .fetch)?.payload == question
            let logged = Self.all.filter { isAsked && log.contains($0.dot.counter) }
            try bench.fetched(shard, ReadResult(.found, context: context, operations: logged))
        }
        let answer = try #require(bench.replies.first)
        return try ReadResult(decoding: answer.payload).operations.map(\.dot.counter)
    }

    @Test(
        "It has what either shard has logged, once, the newest first",
        arguments: [[[1], [1, 2, 3]], [[1, 2, 3], [1]], [[1, 3], [1, 2]], [[], [1, 2, 3]]]
            as [[[UInt64]]])
    func eitherLog(logs: [[UInt64]]) throws {
        #expect(try history(logs: logs) == [3, 2, 1])
    }

    @Test("Together the logs give no more than was asked for")
    func limited() throws {
        #expect(try history(logs: [[1, 2], [2, 3]], limit: 2) == [3, 2])
    }
}
