import ListCRDT
import Ring
import RingRouter
import Testing

@Suite("A read whose answer the router leaves encoded")
struct LongReadTests {
    private func add(_ counter: UInt64, to list: inout Document) -> Delta {
        let dot = Dot(ReplicaID(rawValue: 1), counter)
        return list.edit(
            EntryKey(.items, EntryID(dot: dot)),
            [.set(.name, .string(String(repeating: "x", count: 20_000)))],
            dot: dot, stamp: Stamp(time: counter << 16, replica: dot.replica))
    }

    @Test("It has all that either shard has", arguments: [false, true])
    func whole(isVoterAhead: Bool) throws {
        let (bench, question) = (try Bench(), ReadPayload(.list, .whole).encoded)
        bench.feed(.request(.read, from: "asker", bench.part(question)), now: 0)
        let base = try #require(bench.home.first { bench.asked($0, .fetch)?.payload == question })
        let voter = try #require(bench.home.first { $0 != base && bench.asked($0, .fetch) != nil })
        var list = Document(kind: .list)
        let first = add(1, to: &list)
        try bench.fetched(base, ReadResult(.found, context: list.context, delta: first))
        let second = isVoterAhead ? add(2, to: &list) : nil
        try bench.fetched(voter, ReadResult(.found, context: list.context))
        if let second {
            try bench.fetched(voter, ReadResult(.found, context: list.context, delta: second))
            try bench.applied(base, .committed, list.context, of: .mend)
        }
        let answer = try ReadResult(decoding: #require(bench.replies.first).payload)
        #expect(answer.delta == list.asDelta)
    }
}
