import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Testing

@Suite("Lists that were read lately")
struct RecentDocumentsTests {
    private let recent = RecentDocuments(bytesMax: 40_000)

    /// One of several lists, with an item whose name has so many bytes.
    private func list(_ number: UInt64, bytes: Int = 1) -> (id: DocumentID, document: Document) {
        var document = Document(kind: .list)
        document.merge(item(number, bytes: bytes, counter: 1))
        return (DocumentID(high: 0, low: number), document)
    }

    private func item(_ id: UInt64, bytes: Int, counter: UInt64) -> Delta {
        var document = Document(kind: .list)
        let replica = ReplicaID(rawValue: 1)
        return document.edit(
            EntryKey(.items, EntryID(high: 1, low: id)),
            [.set(.name, .string(String(repeating: "x", count: bytes)))],
            dot: Dot(replica, counter), stamp: Stamp(time: counter, replica: replica))
    }

    private func keep(_ list: (id: DocumentID, document: Document)) {
        let weight = list.document.entries.values.reduce(0) { $0 + $1.weight }
        recent.keep(list.document, weight: weight, list.id)
    }

    @Test("What was used last stays; what takes half of the room is not kept")
    func room() {
        let lists = (1...8 as ClosedRange<UInt64>).map { list($0, bytes: 4_000) }
        for list in lists {
            keep(list)
            #expect(recent.document(lists[0].id) == lists[0].document, "it is used all the time")
        }
        #expect(recent.document(lists[1].id) == nil && recent.document(lists[7].id) != nil)
        let heavy = list(9, bytes: 20_000)
        keep(heavy)
        #expect(recent.document(heavy.id) == nil)
    }

    @Test("A list that grows by edits takes no more room than others")
    func growth() {
        let small = list(1)
        keep(small)
        recent.merge(item(2, bytes: 100, counter: 2), into: small.id)
        #expect(recent.document(small.id)?.entries.keys.count == 2)
        recent.merge(item(3, bytes: 20_000, counter: 3), into: small.id)
        #expect(recent.document(small.id) == nil)
    }

    @Test("A list at the limit of its weight is kept, also after others")
    func heaviest() {
        let recent = RecentDocuments()
        for (id, document) in [list(1), list(2), list(3)] {
            recent.keep(document, weight: GatewayLimits.removalWeightMax, id)
            #expect(recent.document(id) == document)
        }
    }

    @Test("An earlier state does not replace a later one")
    func order() {
        let early = list(1)
        keep(early)
        recent.merge(item(2, bytes: 1, counter: 2), into: early.id)
        keep(early)
        #expect(recent.document(early.id)?.entries.keys.count == 2)
    }
}
