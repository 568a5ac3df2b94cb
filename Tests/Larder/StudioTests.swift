import Bus
import Larder
import ListCRDT
import Redis
import Ring
import Testing

@Suite("What the studio makes of streams and rows")
struct StudioTests {
    private static let replica = ReplicaID(rawValue: 5)
    private static let list = DocumentID(high: 1, low: 2)
    private static let done = WriteResult(.committed).encoded

    private func edited(_ kind: DocumentKind, _ changes: [FieldChange]) -> (Document, Delta) {
        var document = Document(kind: kind)
        let delta = document.edit(
            .head, changes, dot: Dot(Self.replica, 1),
            stamp: Stamp(time: 1 << 16, replica: Self.replica))
        return (document, delta)
    }

    private func write(operations count: Int = 1) -> [UInt8] {
        let one = LoggedOperation.operations(
            of: Self.replica, in: edited(.list, [.set(.name, .string("milk"))]).1, author: .zero,
            atMilliseconds: 1)
        return WritePayload(kind: .list, operations: (0..<count).flatMap { _ in one }).encoded
    }

    private func entry(at time: UInt64, _ fields: [(String, RedisArgument)]) -> StreamEntry {
        StreamEntry(
            id: "\(time)-0",
            fields: fields.map { name, value in
                switch value {
                case .bytes(let bytes): (name, bytes)
                case .string(let text): (name, Array(text.utf8))
                case .int(let number): (name, Array("\(number)".utf8))
                }
            })
    }

    private func entry(
        at time: UInt64, _ kind: MessageKind, from: String, id: UInt64, _ payload: [UInt8],
        trace: UInt64 = 7
    ) -> StreamEntry {
        let part = MessagePart(
            id: id, document: Self.list, trace: trace, deadlineMilliseconds: 0, payload: payload)
        return entry(at: time, Envelope(kind: kind, from: from, epoch: 1, parts: [part]).fields)
    }

    @Test("Edits are counted since the last point, and their latency is that of their answers")
    func pulse() {
        let requests = [(1_900, 3), (1_500, 2), (900, 1)].map { (time: UInt64, id: UInt64) in
            entry(at: time, .write, from: "g", id: id, write(operations: 5))
        }
        let answers = [(1_907, 3), (1_503, 2), (1_200, 1)].map { (time: UInt64, id: UInt64) in
            entry(at: time, .written, from: "r", id: id, Self.done)
        }
        let point = Pulse(
            requests: requests, answers: ["g": answers], seen: 1_000 << 16, seconds: 2)
        #expect(point.editsPerSecond == 5)
        #expect(point.medianMilliseconds == 7 && point.slowestMilliseconds == 300)

        let idle = Pulse(requests: requests, answers: ["g": answers], seen: 2_000 << 16, seconds: 2)
        #expect(idle.editsPerSecond == 0 && idle.medianMilliseconds == nil)
    }

    @Test("Under load the rate is that of the newest entries, and a late answer still counts")
    func busyPulse() {
        let requests = (1...UInt64(Pulse.entriesMax)).reversed().map {
            entry(at: 5_000 + 10 * $0, .write, from: "g", id: $0, write(operations: 20))
        }
        let late = entry(at: 5_310, .written, from: "r", id: 999, Self.done)
        let point = Pulse(requests: requests, answers: ["g": [late]], seen: 0, seconds: 2)
        #expect(point.editsPerSecond == 2_000 && point.slowestMilliseconds == 300)
    }

    @Test(
        "A waterfall pairs requests with answers, and names the slow shard and the silent one",
        arguments: [Keys.ring, Keys.ringParts[3]])
    func waterfall(ring: String) {
        let waterfall = Waterfall(
            7,
            [
                (ring, entry(at: 100, .write, from: "g", id: 1, write())),
                (ring, entry(at: 100, .write, from: "g", id: 2, write(), trace: 8)),
                ("larder:shard:s1", entry(at: 101, .apply, from: "r", id: 1, write())),
                ("larder:shard:s2", entry(at: 101, .apply, from: "r", id: 2, write())),
                ("larder:shard:s3", entry(at: 101, .apply, from: "r", id: 3, write())),
                (Keys.reply("r"), entry(at: 105, .applied, from: "w1", id: 1, Self.done)),
                (Keys.reply("r"), entry(at: 301, .applied, from: "w2", id: 2, Self.done)),
                (Keys.reply("g"), entry(at: 302, .written, from: "r", id: 1, Self.done)),
            ])
        #expect(waterfall.spans.map(\.who) == ["g", "r", "shard s1", "shard s2", "shard s3"])
        #expect(waterfall.spans.map(\.end) == [302, 302, 105, 301, nil])
        #expect(waterfall.spans.map(\.isSlow) == [false, false, false, true, true])
        #expect(
            waterfall.findings == [
                "The shard s2 on w2 took 200 ms; the fastest took 4 ms.",
                "No answer of the shard s3 was found.",
            ])
    }

    @Test("Secrets and unknown fields of an account are hidden, also if its kind is not known")
    func secrets() {
        let fields: [Field] = [.passwordVerifier, .usedToken, .issuedTokens, Field(rawValue: 999)]
        let changes = fields.map { FieldChange.set($0, .string("secret")) }
        let (account, _) = edited(.account, [.set(.username, .string("ana"))] + changes)
        for kind in [DocumentKind.account, nil] {
            let words = EntryWords(state: account.entries[.head]?.encoded() ?? [], kind: kind)
            #expect(words.title == "ana")
            #expect(words.fields.count { $0.value == "(hidden)" } == fields.count)
            #expect(!words.fields.contains { $0.value.contains("secret") })
        }
        #expect(EntryWords(state: [255, 255], kind: .list).fields.map(\.name) == ["damaged"])
    }
}
