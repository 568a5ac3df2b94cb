import ListCRDT
import Ring
import ShardStore
import Testing

@Suite("The rows that a written state needs")
struct JoinedStateTests {
    @Test("Only loose dots make a shard read the whole document")
    func rows() {
        let (id, replica) = (DocumentID(high: 1, low: 1), ReplicaID(rawValue: 1))
        let keys = [1, 2].map { EntryKey(.items, EntryID(high: 0, low: $0)) }
        var document = Document(kind: .account)
        let edits = keys.map { key in
            document.edit(
                key, [.set(.name, .string("x"))], dot: Dot(replica, key.id.low),
                stamp: Stamp(time: 1, replica: replica))
        }
        _ = document.remove(keys[0], dot: Dot(replica, 3))
        func requests(_ state: Delta) -> [ApplyRequest] {
            [
                ApplyRequest(
                    document: id, payload: .init(kind: .account, operations: [], state: state))
            ]
        }
        #expect(ApplyPlan.joined(in: requests(edits[1])).isEmpty)
        #expect(ApplyPlan.places(of: requests(edits[1])) == [.init(id, keys[1])])
        #expect(ApplyPlan.joined(in: requests(document.asDelta)) == [id])
    }
}
