import ListCRDT
import Ring
import RingRouter
import Testing

@Suite("A survey of the ring")
struct SurveyTests {
    private let bench: Bench
    private let partition: Partition
    private let dots = Context(Dot(ReplicaID(rawValue: 1), 1))

    init() throws {
        bench = try Bench()
        partition = Partition(of: bench.document)
    }

    /// Answers the latest question of the survey to each of these shards.
    private func tell(_ shards: [ShardID], now: UInt64, _ result: (ShardID) -> SurveyResult) throws
    {
        for shard in shards {
            let question = try #require(bench.asked(shard, .survey))
            let answer = question.with(payload: result(shard).encoded)
            bench.feed(.answer(.surveyed, answer), now: now)
        }
    }

    /// The sums of a shard that has one document, or none.
    private func sums(of shard: ShardID, has context: Context, isBehind: Bool = false)
        -> SurveyResult
    {
        var sums = Array(repeating: 0 as UInt64, count: Partition.count)
        if bench.home.contains(shard) {
            sums[Int(partition.number)] = DocumentMark.hash(bench.document, context)
        }
        return .sums(ShardSums(owner: 7, sums: sums, behind: isBehind ? [partition] : []))
    }

    private var everybody: [ShardID] { bench.table.shards.map(\.id) }

    @Test("Where all sums are equal it ends at once, and a shard that was behind is told so")
    func alike() throws {
        bench.feed(.survey, now: 0)
        let returned = bench.home[1]
        try tell(everybody, now: 1) { sums(of: $0, has: dots, isBehind: $0 == returned) }
        try tell(everybody, now: 2) { _ in .takesReturns(true) }
        #expect(bench.reports.map(\.isWhole) == [true])
        #expect(try said(to: returned) == [.sums, .whole([partition], owner: 7), .takesReturns])
        #expect(bench.core.operationCount == 0)
    }

    private func said(to shard: ShardID) throws -> [SurveyPayload] {
        try bench.sent.filter { $0.0 == .survey && $0.2 == .shard(shard) }.map {
            try SurveyPayload(decoding: $0.1.payload)
        }
    }

    @Test(
        "A refilled shard stops taking returns only if all other homes say that they take none",
        arguments: [false, true, nil] as [Bool?])
    func refilled(otherTakesReturns: Bool?) throws {
        bench.feed(.survey, now: 0)
        let (returned, other) = (bench.home[1], bench.home[2])
        try tell(everybody, now: 1) { sums(of: $0, has: dots, isBehind: $0 == returned) }
        try tell(everybody.filter { $0 != other }, now: 2) { .takesReturns($0 == returned) }
        if let otherTakesReturns {
            try tell([other], now: 3) { _ in .takesReturns(otherTakesReturns) }
        }
        bench.feed(.tick, now: 3_000)
        #expect(bench.reports.map(\.isWhole) == [true])
        #expect(
            try said(to: returned).contains(.refilled(owner: 7)) == (otherTakesReturns == false))
    }

    @Test("A refilled shard is told in each survey, until it says that it takes no returns")
    func toldAgain() throws {
        let returned = bench.home[1]
        for (round, takesReturns) in [true, true, false].enumerated() {
            let now = UInt64(round) * 10
            bench.feed(.survey, now: now)
            try tell(everybody, now: now + 1) {
                sums(of: $0, has: dots, isBehind: round == 0 && $0 == returned)
            }
            try tell(everybody, now: now + 2) { .takesReturns(takesReturns && $0 == returned) }
        }
        bench.feed(.survey, now: 30)
        try tell(everybody, now: 31) { sums(of: $0, has: dots) }
        #expect(bench.reports.map(\.isWhole) == [true, true, true, true])
        #expect(try said(to: returned).count { $0 == .refilled(owner: 7) } == 2)
    }

    @Test("It is due when a shard has an owner again, also if that happens during another one")
    func returned() throws {
        bench.feed(.absent([bench.home[0], bench.home[1]]), now: 0)
        #expect(!bench.isSurveyDue)
        bench.feed(.absent([bench.home[1]]), now: 1)
        #expect(bench.isSurveyDue)
        bench.feed(.survey, now: 2)
        #expect(!bench.isSurveyDue)
        bench.feed(.absent([]), now: 3)
        try tell(everybody.filter { $0 != bench.home[1] }, now: 4) { sums(of: $0, has: dots) }
        #expect(bench.reports.last?.isOver == true)
        #expect(bench.isSurveyDue)
    }

    @Test("Sums that are equal at the second look differed because of a write on its way")
    func onItsWay() throws {
        bench.feed(.survey, now: 0)
        try tell(everybody, now: 1) { sums(of: $0, has: $0 == bench.home[0] ? dots : Context()) }
        #expect(bench.reports.isEmpty)
        bench.feed(.tick, now: 400)
        try tell(everybody, now: 401) { sums(of: $0, has: dots) }
        #expect(bench.reports.map(\.isWhole) == [true])
    }

    /// Two looks at the ring, at both of which one home lacks the document.
    private func lookTwice(lacking: ShardID) throws {
        bench.feed(.survey, now: 0)
        for time in [1, 401] as [UInt64] {
            try tell(everybody, now: time) { sums(of: $0, has: $0 == lacking ? Context() : dots) }
            bench.feed(.tick, now: 400)
        }
        #expect(bench.reports.last?.partitionsLeft == 1)
    }

    @Test("A home that lacks a document at both looks is sent it, and then all is well")
    func apart() throws {
        let lacking = bench.home[2]
        try lookTwice(lacking: lacking)
        try tell(bench.home, now: 402) { shard in
            let marks = shard == lacking ? [] : [DocumentMark(bench.document, .list, dots)]
            return .marks(marks, isEnd: true)
        }
        var held = Dictionary(uniqueKeysWithValues: bench.home.map { ($0, dots) })
        held[lacking] = Context()
        var next = 0
        while next < bench.sent.count {
            let (kind, part, receiver) = bench.sent[next]
            next += 1
            guard case .shard(let shard) = receiver, let context = held[shard] else { continue }
            if kind == .fetch {
                let question = try ReadPayload(decoding: part.payload)
                var answer = ReadResult(.found, context: context)
                if case .operations = question.what { answer.operations = Bench.write().operations }
                bench.feed(.answer(.fetched, part.with(payload: answer.encoded)), now: 403)
            } else if kind == .mend {
                #expect(shard == lacking)
                #expect(try WritePayload(decoding: part.payload) == Bench.write())
                held[shard] = dots
                let result = WriteResult(.committed, context: dots)
                // Meanwhile the clock was put back.
                bench.feed(.answer(.applied, part.with(payload: result.encoded)), now: 399)
            }
        }
        #expect(held[lacking] == dots)
        let report = try #require(bench.reports.last)
        #expect(report.documentsMended == 1 && !report.isOver, "it tells that before it rests")
        bench.feed(.tick, now: 1_000)  // it rests after each few documents
        #expect(bench.reports.last?.isWhole == true)
        #expect(bench.reports.last?.documentsMended == 1)
    }

    @Test("Documents are compared page by page, up to the end of the shortest page")
    func pages() throws {
        try lookTwice(lacking: bench.home[2])
        let marks = (1...3).map { DocumentMark(DocumentID(high: 0, low: $0), .list, dots) }
        try tell(bench.home, now: 402) { shard in
            let isShort = shard == bench.home[0]
            return .marks(isShort ? Array(marks[..<2]) : marks, isEnd: !isShort)
        }
        let next = try #require(bench.asked(bench.home[0], .survey))
        #expect(
            try SurveyPayload(decoding: next.payload) == .marks(partition, after: marks[1].document)
        )
        #expect(bench.asked(bench.home[0], .fetch) == nil, "all that was compared is alike")
        try tell(bench.home, now: 403) { _ in .marks([marks[2]], isEnd: true) }
        #expect(bench.reports.last?.isWhole == true)
    }

    @Test("A partition that a home does not list is not called whole")
    func unlisted() throws {
        try lookTwice(lacking: bench.home[2])
        try tell(bench.home, now: 402) { _ in .unknown }
        let report = try #require(bench.reports.last)
        #expect(report.isOver && !report.isWhole)
        #expect(report.partitionsLeft == 1)
    }

    @Test("A shard that does not answer is reported, and the others are compared all the same")
    func silentShard() throws {
        let silent = bench.home[0]
        bench.feed(.survey, now: 0)
        try tell(everybody.filter { $0 != silent }, now: 1) { sums(of: $0, has: dots) }
        bench.feed(.tick, now: 2_000)
        #expect(bench.reports.map(\.shardsUnseen) == [[silent]])
        #expect(bench.reports.first?.isWhole == false)
    }
}
