import Bus
import ListCRDT
import Ring
import SyncBatcher
import TestSupport
import Testing

@Suite("What waits at a sync-batcher")
struct BulkLineTests {
    private func request(
        _ id: UInt64, by account: String, to document: UInt64, until: UInt64 = 100,
        _ payload: [UInt8]? = nil
    ) -> BulkLine.Request {
        let part = MessagePart(
            id: id, document: DocumentID(high: 1, low: document), trace: 0,
            deadlineMilliseconds: until, payload: payload ?? write(id).encoded)
        return BulkLine.Request(account: account, part: part, patienceMilliseconds: 1) { _ in }
    }

    private func write(_ id: UInt64, _ kind: DocumentKind = .list) -> WritePayload {
        let dot = Dot(ReplicaID(rawValue: id), 1)
        var document = Document(kind: kind)
        let delta = document.edit(
            EntryKey(.items, EntryID(dot: dot)), [.set(.name, .string("milk"))], dot: dot,
            stamp: Stamp(time: 1 << 16, replica: dot.replica))
        return WritePayload(
            kind: kind,
            operations: LoggedOperation.operations(
                of: dot.replica, in: delta, author: UserID(high: 7, low: id), atMilliseconds: 1))
    }

    private func ids(_ slice: [BulkLine.Question]) -> [[UInt64]] {
        slice.map { $0.requests.map(\.part.id) }
    }

    @Test("Accounts take turns, however much one of them has queued first")
    func turns() {
        var line = BulkLine(.write)
        line.add((1...4).map { request($0, by: "ana", to: $0) })
        line.add([request(5, by: "bob", to: 5), request(6, by: "bob", to: 6)])
        #expect(ids(line.take(bytesMax: 1, now: 0).slice) == [[1]])
        line.add([request(7, by: "eve", to: 7)])
        #expect(ids(line.take(bytesMax: .max, now: 0).slice) == [[5], [2], [7], [6], [3], [4]])
        #expect(line.earliestDeadline == nil)
    }

    @Test("Operations on one document leave as one write, each with its author; nothing else joins")
    func joinsWrites() throws {
        var (returned, alone) = (write(3), request(5, by: "eve", to: 1))
        (returned.state, alone.isAlone) = (Delta(kind: .list), true)
        var line = BulkLine(.write)
        line.add([
            request(1, by: "ana", to: 1), request(2, by: "bob", to: 1),
            request(3, by: "bob", to: 1, returned.encoded),
            request(4, by: "bob", to: 1, write(4, .shelf).encoded), alone,
            request(6, by: "eve", to: 1, [0xFF]),
        ])
        let slice = line.take(bytesMax: .max, now: 0).slice
        #expect(ids(slice) == [[1, 2], [3], [5], [4], [6]])
        let joined = try WritePayload(decoding: slice[0].payload)
        #expect(joined.operations == write(1).operations + write(2).operations)
    }

    @Test("Only the same question about the same document is asked once")
    func joinsReads() {
        let (access, whole) = (ReadPayload(.list, .access), ReadPayload(.list, .whole))
        var line = BulkLine(.read)
        line.add([
            request(1, by: "ana", to: 1, access.encoded),
            request(2, by: "bob", to: 1, whole.encoded),
            request(3, by: "eve", to: 1, access.encoded),
            request(4, by: "eve", to: 2, access.encoded),
        ])
        #expect(ids(line.take(bytesMax: .max, now: 0).slice) == [[1, 3], [2], [4]])
    }

    @Test("Every request leaves exactly once, and none for the ring after its deadline")
    func once() {
        var dice = SeededRandom(seed: 37)
        var (line, left, now) = (BulkLine(.write), [UInt64](), UInt64(0))
        var (joined, late) = (0, 0)
        func take() {
            let taken = line.take(bytesMax: .random(in: 1...1_000, using: &dice), now: now)
            let sent = taken.slice.flatMap(\.requests)
            #expect(sent.allSatisfy { !$0.part.isLate(now: now) })
            #expect(taken.late.allSatisfy { $0.part.isLate(now: now) })
            left += (sent + taken.late).map(\.part.id)
            (joined, late) = (joined + sent.count - taken.slice.count, late + taken.late.count)
        }
        for id in 1...1_000 as ClosedRange<UInt64> {
            now += 1
            line.add([
                request(
                    id, by: "\(Int.random(in: 1...5, using: &dice))",
                    to: .random(in: 1...30, using: &dice),
                    until: now + .random(in: 1...50, using: &dice))
            ])
            if Int.random(in: 1...5, using: &dice) == 1 { take() }
        }
        while line.earliestDeadline != nil { take() }
        #expect(left.sorted() == Array(1...1_000) && joined > 0 && late > 0)
    }

    @Test("Bulk yields while people edit, and less as its time runs out")
    func pace() {
        func pace(lastEdit: UInt64?, waited: UInt64, accounts: Int = 1) -> BulkPace {
            .pace(
                lastEdit: lastEdit, deadline: 10_000 + BulkJob.waitMilliseconds - waited,
                accounts: accounts,
                now: 10_000)
        }
        #expect(
            pace(lastEdit: nil, waited: 0) == .full && pace(lastEdit: 4_000, waited: 0) == .full)
        #expect(pace(lastEdit: 9_700, waited: 0) == .attentive)
        #expect(BulkPace.attentive.rest(after: .milliseconds(100)) == .zero)
        let rests = [0, 6_000, 8_000].map {
            pace(lastEdit: 9_900, waited: $0).rest(after: .milliseconds(10))
        }
        #expect(rests.map { ($0 / .milliseconds(1)).rounded() } == [50, 50, 25])
        let slices = [1, 5, 1_000].map {
            pace(lastEdit: 9_900, waited: 9_900, accounts: $0).sliceBytes
        }
        #expect(slices == [4 << 10, 20 << 10, 256 << 10])
        #expect(pace(lastEdit: 9_900, waited: 10_100) == .full)
        #expect(BulkPace.full.rest(after: .milliseconds(100)) == .zero)
        #expect(BulkPace.full.rest(after: .milliseconds(300)) == .milliseconds(50))
        #expect(pace(lastEdit: 9_900, waited: 0).rest(after: .seconds(1)) == .milliseconds(100))
    }
}
