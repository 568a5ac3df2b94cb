import Bridge
import Foundation
import ListCRDT
import Ring
import Testing

@Suite("What subscribers are told of an item that leaves its list", .timeLimit(.minutes(1)))
struct LeavingItemTests {
    private static let list = DocumentID(high: 1, low: 1)
    private static let key = EntryKey(.items, EntryID(high: 3, low: 3))
    private static let away = FieldChange.set(.list, .string(DocumentID(high: 2, low: 2).hex))
    private static let note = FieldChange.set(.note, .string("brown"))

    /// What the shards have: Ana's list with 6 eggs, and its log.
    private struct Shards {
        private(set) var document = Document(kind: .list)
        private var log: [Delta] = []

        init() {
            let role = FieldChange.set(.role, .int(Role.owner.rawValue))
            edit([role], of: EntryKey(.members, QuietBridge.ana))
            edit([.set(.name, .string("eggs")), .setTarget(.quantity, 6)])
        }

        /// Each operation has a replica of its own.
        ///
        /// - Parameter earlier: the copy of a device that has missed what happened since.
        @discardableResult
        mutating func edit(
            _ changes: [FieldChange], of key: EntryKey = key, on earlier: Document? = nil
        )
            -> Delta
        {
            var copy = earlier ?? document
            let stamp = Stamp(time: nextDot.replica.rawValue << 16, replica: nextDot.replica)
            return commit(copy.editCounting(key, changes, dot: nextDot, stamp: stamp))
        }

        mutating func delete() -> Delta {
            var copy = document
            return commit(copy.remove(key, dot: nextDot))
        }

        private var nextDot: Dot { Dot(ReplicaID(rawValue: UInt64(log.count) + 1), 1) }

        private mutating func commit(_ delta: Delta) -> Delta {
            document.merge(delta)
            log.append(delta)
            return delta
        }

        func read(_ question: ReadPayload) -> ReadResult {
            var delta = document.asDelta
            if case .missing(let since) = question.what, !since.isEmpty {
                let missing = log.filter { !$0.context.isSubset(of: since) }
                delta = missing.reduce(into: Delta(kind: .list)) { $0.merge($1) }
            }
            return ReadResult(.found, context: document.context, delta: delta)
        }
    }

    private struct Items: Decodable {
        struct Item: Decodable {
            let name: String
            let note: String?
            let quantity: [String: Int]?
        }

        struct Placed: Decodable { let item: Item }

        let reset: Bool
        let removed: [String]
        let set: [Placed]

        var words: [String] {
            removed.map { $0 == key.id.hex ? "removed" : $0 }
                + set.map(\.item).map {
                    "\($0.quantity?["target"] ?? 0) \($0.name)\($0.note.map { ", \($0)" } ?? "")"
                }
        }
    }

    private var shards = Shards()

    /// The first `items` for a subscriber whose copy has this version.
    private func items(since version: Context) async throws -> Items {
        let bridge = try QuietBridge { [shards] _, question in shards.read(question) }
        let context = version.isEmpty ? "" : Data(version.encoded()).base64EncodedString()
        var text = ""
        try await bridge.connectAna(await bridge.session()) { device in
            device.say(
                #"{"follow":[{"list":"\#(Self.list.hex)","items":true,"context":"\#(context)"}]}"#)
            #expect(await device.next().hasPrefix(#"{"following""#))
            text = await device.next()
        }
        return try #require(
            try JSONDecoder().decode([String: Items].self, from: Data(text.utf8))["items"])
    }

    /// `what` of the frame for changes that have waited together.
    private func what(_ deltas: Delta...) throws -> [String] {
        var pending = LivePending()
        for delta in deltas {
            let change = LiveChange(
                document: Self.list, author: QuietBridge.ana, username: "ana", atMilliseconds: 1,
                trace: 1, delta: delta)
            pending.add(change, size: 1)
        }
        let frame = try JSONSerialization.jsonObject(with: Data(pending.take().joined().utf8))
        let change = try #require((frame as? [String: [String: Any]])?["change"])
        return try #require(change["what"] as? [[String: Any]]).compactMap {
            $0["field"] as? String
        }
    }

    @Test(
        "It is removed from a copy, and a new copy hears nothing of it",
        arguments: [FieldChange.removal, .replacement, away])
    mutating func leaves(leaving: FieldChange) async throws {
        let before = shards.document.context
        let delta = shards.edit([leaving])
        #expect(try what(delta) == ["removed"])
        #expect(try await items(since: before).words == ["removed"])
        let fresh = try await items(since: Context())
        #expect(fresh.reset && fresh.words == [])
    }

    @Test("A write to an item that has left, and one that comes and goes at once, are no change")
    mutating func noNews() throws {
        shards.edit([Self.away])
        let mark = shards.edit([.set(.carried, .int(1)), .countsNoEdit])
        #expect(try what(mark) == [])
        let tea = EntryKey(.items, EntryID(high: 3, low: 4))
        let added = shards.edit([.set(.name, .string("tea"))], of: tea)
        let removed = shards.edit([.removal], of: tea)
        #expect(try what(added, removed) == [])
    }

    @Test("An unsent removal of an earlier release, which deletes the entry, is a removal")
    mutating func deleted() async throws {
        let before = shards.document.context
        let delta = shards.delete()
        #expect(try what(delta) == ["removed"])
        #expect(try await items(since: before).words == ["removed"])
    }

    @Test("An undo brings the whole item")
    mutating func undo() async throws {
        shards.edit([.removal])
        let before = shards.document.context
        let delta = shards.edit([.restoration])
        #expect(try what(delta) == ["name", "target", "acquired"])
        #expect(try await items(since: before).words == ["6 eggs"])
    }

    @Test("A late edit brings the whole item to a copy, with what the remover had done")
    mutating func lateEdit() async throws {
        let offline = shards.document
        shards.edit([.setTarget(.quantity, 20)])
        shards.edit([.removal])
        let before = shards.document.context
        shards.edit([Self.note], on: offline)
        #expect(try await items(since: before).words == ["20 eggs, brown"])
    }

    @Test("A removal that has not seen an edit leaves the item in a copy")
    mutating func lateRemoval() async throws {
        let offline = shards.document
        shards.edit([Self.note])
        let before = shards.document.context
        shards.edit([.removal], on: offline)
        #expect(try await items(since: before).words == ["6 eggs, brown"])
    }

    @Test(
        "A write whose own version looks listed brings nothing back if the merged entry is not",
        arguments: [
            (FieldChange.removal, [FieldChange.set(.category, .string("Dairy")), .countsNoEdit]),
            (away, [note]),
        ])
    mutating func staysAway(leaving: FieldChange, late: [FieldChange]) async throws {
        let offline = shards.document
        shards.edit([leaving])
        let before = shards.document.context
        shards.edit(late, on: offline)
        #expect(try await items(since: before).set.isEmpty)
        #expect(try await items(since: Context()).words == [])
    }

    @Test("A raise that has not seen its recipe leave reaches a copy without the recipe's share")
    mutating func withdrawnShare() async throws {
        func recording(_ amount: Int64) -> FieldChange {
            let sides = [amount, amount - 6].map {
                ShareAmounts.Side(name: nil, target: $0, unit: nil, isInName: false)
            }
            return ShareAmounts(withShare: sides[0], withoutShare: sides[1], factor: 1).change
        }
        let offline = shards.document
        let delta = shards.edit([recording(6), .set(.withdrawn, .bool(true)), .countsNoEdit])
        #expect(try what(delta) == ["removed"])
        let before = shards.document.context
        shards.edit([.moveTarget(10), recording(10)], on: offline)
        #expect(try await items(since: before).words == ["4 eggs"])
    }
}
