internal import ListCRDT

extension Delta {
    /// Splits an edit of `replica` into deltas of which each fits into one push. Nearly every edit is one.
    ///
    /// An entry's operations stay together, and entries keep the order in which they were written. So if a
    /// push fails, what has arrived is the beginning of the edit, as with a device's outbox.
    func pushes(of replica: ReplicaID) -> [Delta] {
        let countMax = UInt64(ListLimits.operationsInPush)
        guard operationCount(of: replica) > countMax else { return [self] }
        let inOrder = entries.sorted {
            $0.value.covered.highest(of: replica) < $1.value.covered.highest(of: replica)
        }
        var parts: [[(key: EntryKey, value: EntryDelta)]] = []
        var room: UInt64 = 0
        for entry in inOrder {
            let count = entry.value.covered.dotCount
            if parts.isEmpty || count > room {
                parts.append([])
                room = countMax
            }
            parts[parts.count - 1].append(entry)
            room -= min(count, room)
        }
        return parts.map { Delta(kind: kind, entries: $0) }
    }
}
