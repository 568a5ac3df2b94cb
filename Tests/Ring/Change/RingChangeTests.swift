import ListCRDT
import Ring
import TestSupport
import Testing

func servers(_ names: String...) -> [ServerID] { names.compactMap { ServerID($0) } }

@Suite("Changing the placement in stages")
struct RingChangeTests {
    let founded: PlacementTable
    let six = servers("z1", "z2", "z3", "z1/b", "z2/b", "z3/b")

    init() throws {
        let three = servers("z1", "z2", "z3")
        founded = try Balancer.founding(
            (0..<6).map { Shard(id: try #require(ShardID("s\($0 + 1)")), server: three[$0 % 3]) })
    }

    private func tables(from first: PlacementTable) -> [PlacementTable] {
        Array(sequence(first: first) { $0.change == nil ? nil : $0.advanced() })
    }

    private func homes(_ table: PlacementTable) -> [[ShardID]] { Partition.all.map(table.home) }

    @Test("A table is fitted to other servers with the same homes, each zone to a zone of its own")
    func fitting() throws {
        let grown = try founded.grown(by: 6, on: six)
        #expect(grown.fitted(to: six + servers("z4")) == grown)
        for others in [servers("z1", "z2", "z3"), servers("a", "b", "b/c", "z2")] {
            let fitted = grown.fitted(to: others)
            #expect(Set(fitted.shards.map(\.server)) == Set(others))
            #expect(homes(fitted) == homes(grown) && fitted.epoch == grown.epoch)
            let pairs = zip(grown.shards, fitted.shards).map { [$0.zone, $1.zone] }
            #expect(Set(pairs).count == 3 && Set(fitted.shards.map(\.zone)).count == 3)
        }
        #expect(grown.listedShards.map(\.id.name) == (1...12).map { "s\($0)" })
    }

    @Test(
        "3, 6, 4, 3 servers: one replica at a time, never two in a zone, no more moves than needed")
    func stages() throws {
        var table = founded
        let resizings: [(PlacementTable) throws -> PlacementTable] = [
            { try $0.grown(by: 6, on: six) }, { try $0.drained(of: servers("z1", "z2/b")) },
            { try $0.drained(of: servers("z3")) },
        ]
        for resize in resizings {
            let target = try resize(table)
            let first = try #require(table.beginning(target))
            let minimum = PlacementReport(target, since: table).minimumMoves
            #expect(first.plannedMoves.count == minimum && first.progress == (0, minimum))
            for next in tables(from: first) {
                #expect(next.epoch == table.epoch + 1 && PlacementReport(next).violations == 0)
                #expect(try PlacementTable(decoding: next.encoded()) == next)
                #expect(zip(homes(table), homes(next)).allSatisfy { Set($0 + $1).count <= 4 })
                table = next
            }
            #expect(table.shards == target.shards && homes(table) == homes(target))
        }
        #expect(Set(table.shards.map(\.server.name)) == ["z1/b", "z2", "z3/b"])
    }

    @Test("New shards go to the servers with the fewest, and never get a drained shard's name")
    func names() throws {
        let grown = try founded.grown(by: 6, on: six)
        for server in six {
            let shards = grown.shards.filter { $0.server == server }
            #expect(shards.flatMap { grown.partitions(of: $0.id) }.count == 128)
        }
        let back = try grown.drained(of: servers("z1/b", "z2/b", "z3/b"))
        let first = try #require(grown.beginning(back))
        let ended = try #require(tables(from: first).last)
        let stored = try PlacementTable(decoding: ended.encoded())
        let added = try stored.grown(by: 1, on: six).shards.filter { !stored.shards.contains($0) }
        #expect(added.map(\.id.name) == ["s13"])
    }

    @Test("Cancelled at any stage, it ends as it began, and no read asks a shard that lacks writes")
    func cancelled() throws {
        let first = try #require(
            founded.beginning(try founded.grown(by: 3, on: six), groupSize: 200))
        for table in tables(from: first).dropLast() {
            let back = tables(from: table.cancelled())
            #expect(back.last?.shards == founded.shards && back.last.map(homes) == homes(founded))
            for partition in Partition.all {
                #expect(Set(back[0].holders(of: partition)) == Set(table.holders(of: partition)))
                let isFilling = table.change?.stage == .writeBoth
                #expect(!isFilling || back[0].home(of: partition) == table.home(of: partition))
            }
        }
    }

    @Test("What would break the zone rule, or cannot be, is refused with the reason")
    func refusals() throws {
        let zone = try #require(Zone("z2"))
        #expect(throws: ResizingError.tooFewZones(emptied: [zone])) {
            try founded.drained(of: servers("z2"))
        }
        #expect(throws: ResizingError.noShards(six[3])) { try founded.drained(of: [six[3]]) }
        #expect(throws: ResizingError.balancer(.tooManyShards(have: 256, limit: 255))) {
            try founded.grown(by: 250, on: six)
        }
        let changing = try #require(founded.beginning(try founded.grown(by: 1, on: six)))
        #expect(throws: ResizingError.changing) { try changing.grown(by: 1, on: six) }
    }

    @Test("A request counts once, and only for its own change")
    func requests() throws {
        let first = try #require(founded.beginning(try founded.grown(by: 1, on: six)))
        #expect(ChangeRequest.begin(first).applied(to: founded) == first)
        #expect(
            ChangeRequest.begin(first).applied(to: try #require(tables(from: first).last)) == nil)
        for request in [ChangeRequest.pause, ChangeRequest.cancel] {
            let next = try #require(request(first.epoch).applied(to: first))
            #expect(
                request(first.epoch).applied(to: next) == nil
                    && request(9).applied(to: first) == nil)
            #expect(
                try ChangeRequest(decoding: request(first.epoch).encoded) == request(first.epoch))
        }
    }

    @Test("A shard refuses older epochs and others' partitions, and believes newer epochs")
    func admission() throws {
        let document = DocumentID(high: 1, low: 2)
        let home = founded.home(of: Partition(of: document))
        let other = try #require(founded.shards.first { !home.contains($0.id) }).id
        let all = [(0, home[0]), (1, home[0]), (1, other), (2, other)].map {
            Admission(of: document, epoch: $0, at: $1, founded)
        }
        #expect(all == [.stale, .admitted, .foreign, .admitted])
    }

    @Test("A ring that never changed keeps version 1; damaged tables of version 2 never trap")
    func coding() throws {
        #expect(founded.encoded().first == 1)
        let first = try #require(founded.beginning(try founded.grown(by: 2, on: six)))
        let bytes = first.advanced().encoded()
        var refused = 0
        for place in bytes.indices where place < 120 || place > bytes.count - 120 {
            for value: UInt8 in [0, 3, 7, 8, 255] {
                var damaged = bytes
                damaged[place] = value
                guard let table = try? PlacementTable(decoding: damaged) else {
                    refused += 1
                    continue
                }
                for next in [table.advanced(), table.cancelled()] {
                    #expect(try PlacementTable(decoding: next.encoded()) == next)
                }
            }
        }
        #expect(refused > 500)
    }
}

@Suite("Quorums while a replica moves")
struct TwoHomesTests {
    let shards = ["old", "a", "b", "new"].compactMap { ShardID($0) }
    var home: [ShardID] { Array(shards[..<3]) }
    var second: [ShardID] { Array(shards[1...]) }

    @Test("A write needs two commits in each home", arguments: 0..<16)
    func write(committing bits: Int) {
        var quorum = WriteQuorum(home: home, second: second, required: 2)
        let outcomes = shards.enumerated().compactMap {
            quorum.handle(bits >> $0 & 1 == 1 ? .committed($1) : .failed($1))
        }
        let isEnough = (bits & 7).nonzeroBitCount >= 2 && (bits >> 1).nonzeroBitCount >= 2
        #expect(outcomes.first == (isEnough ? .confirmed : .unconfirmed))
    }

    @Test("A read asks the shards that stay; without one, the newcomer has to hold the answer too")
    func read() {
        let (dot, empty) = (Context(Dot(ReplicaID(rawValue: 1), 1)), Delta(kind: .list))
        var quorum = ReadQuorum(home: home, second: second, required: 2)
        #expect(quorum.begin() == [.fetch(shards[1]), .fetchContext(shards[2])])
        #expect(
            quorum.handle(.failed(shards[2])) == [
                .fetchContext(shards[0]), .fetchContext(shards[3]),
            ])
        #expect(quorum.handle(.answered(shards[1], context: dot, delta: empty)) == [])
        #expect(quorum.handle(.context(shards[0], dot)) == [])
        var whole = quorum
        #expect(whole.handle(.context(shards[3], dot)) == [.answer(context: dot, delta: empty)])
        #expect(
            quorum.handle(.context(shards[3], Context())) == [
                .fetchMissing(from: shards[1], since: Context())
            ])
    }
}
