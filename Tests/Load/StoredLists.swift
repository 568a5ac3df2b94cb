internal import Foundation
internal import ListCRDT
internal import Ring

extension StoredRows {
    /// Lists of one item.
    ///
    /// - Parameter areEmpty: whether it was removed, so that nothing but their context is left.
    static func lists(_ count: Int, areEmpty: Bool) throws -> StoredRows {
        let replica = ReplicaID(rawValue: 5)
        var list = Document(kind: .list)
        let key = EntryKey(.items, EntryID(dot: Dot(replica, 1)))
        let delta = list.edit(
            key, [.set(.name, .string("milk"))], dot: Dot(replica, 1),
            stamp: Stamp(time: 1 << 16, replica: replica))
        let operation = LoggedOperation.operations(
            of: replica, in: delta, author: .zero, atMilliseconds: 1)[0]
        // If they were old, workers would remove them from the log.
        let now = UInt64(Date.now.timeIntervalSince1970 * 1_000)
        let logged = [
            "5", "1", "\(key.collection.rawValue)", bytes(key.id.bytes), "65536",
            bytes(UserID.zero.bytes), "\(now)", bytes(operation.encodedDelta),
        ]
        if areEmpty { _ = list.remove(key, dot: Dot(replica, 2)) }
        let rows = try StoredRows()
        for number in 1...count {
            let id = DocumentID(high: UInt64(number), low: 1)
            try rows.add(list, as: id)
            if !areEmpty { try rows.add([bytes(id.bytes)] + logged, to: .operation) }
        }
        return rows
    }
}
