/// A moved item has an entry on each list that it has been on. README.md says how they agree.
extension Fields {
    private static let visitedMax = 16

    /// Nil if it is on this list.
    package var movedTo: DocumentID? { self[.list]?.text.flatMap { DocumentID(hex: $0) } }

    /// When it was last moved, or the zero stamp.
    package var moveStamp: Stamp { register(.list)?.stamp ?? .zero }

    /// In the order in which this entry has learnt of them.
    package var visitedLists: [DocumentID] {
        let bytes = self[.visited]?.data ?? []
        return (0..<min(Self.visitedMax, bytes.count / 16)).compactMap {
            DocumentID(bytes: Array(bytes[$0 * 16..<$0 * 16 + 16]))
        }
    }

    /// The value of `Field.visited` with further lists.
    package func visiting(_ lists: [DocumentID]) -> Value {
        var all = visitedLists
        for list in lists where !all.contains(list) { all.append(list) }
        // Task apps know the item by its first list.
        while all.count > Self.visitedMax { all.remove(at: 1) }
        return .bytes(all.flatMap { $0.bytes })
    }

    mutating func uniteVisitedLists(of versions: [Fields]) {
        guard self[.visited] != nil else { return }
        replace(.visited, by: visiting(versions.flatMap { $0.visitedLists }))
    }
}

extension Entry {
    /// Stands for all edits and removals of it, and the withdrawal of its share.
    package var editDigest: Value {
        let withdrawn = shown.register(.withdrawn)?.stamp.time ?? 0
        let numbers = edits.shares.flatMap { [$0.replica.rawValue, $0.added, $0.taken] }
        let digest = numbers.reduce(withdrawn) { ($0 ^ $0 >> 32 ^ $1).scattered }
        return .int(Int64(bitPattern: digest))
    }

    /// Whether it names another list, which may lack some of what was done to it here.
    package var needsCarrying: Bool { shown.movedTo != nil && shown[.carried] != editDigest }

    /// Whether `other`, an entry of the same list, lacks an edit, a removal or a withdrawal of it.
    package func hasNews(for other: Entry) -> Bool {
        var all = other.edits
        _ = all.shares.joinSorted(edits.shares)
        let stamps = [self, other].map { $0.shown.register(.withdrawn)?.stamp ?? .zero }
        return all != other.edits || stamps[0] > stamps[1]
    }

    /// The entry as another list would hold it.
    package func translated(from source: DocumentID, to target: DocumentID) -> Entry {
        // Each list counts its dots by itself. So a replica's edits on another list have a share of
        // their own, whose name does not depend on the way taken.
        let distance = source.distance(to: target)
        return Entry(
            versions: versions.map { version in
                var (fields, edits) = (version.fields, Counter.unset)
                for share in version.edits.shares {
                    let replica = ReplicaID(rawValue: share.replica.rawValue ^ distance)
                    _ = edits.shares.joinSorted([
                        Counter.Share(replica: replica, added: share.added, taken: share.taken)
                    ])
                }
                let home = fields.movedTo ?? source
                fields.replace(.list, by: home == target ? .null : .string(home.hex))
                fields.overwrite(.edits, with: edits)
                fields.overwrite(.carried, with: nil)
                return Version(dot: version.dot, fields: fields)
            })
    }
}

extension FieldChange {
    /// Tells an entry which list has its item, unless it knows of a later move.
    ///
    /// - Parameter other: an entry of that item, translated for the list that is told.
    package init(tellingListOf other: Entry, to entry: Entry) {
        // Alone, the two fields would be a version without an amount.
        var fields = entry.shown
        for field in [Field.list, .visited] {
            fields.overwrite(field, with: other.shown.register(field))
        }
        self = .adopt([fields])
    }
}

extension Identifier {
    /// The id of an item on another list. It does not depend on the way taken, and the half that names
    /// the author stays.
    package func moved(from source: DocumentID, to target: DocumentID) -> EntryID {
        self == .zero ? self : EntryID(high: high, low: low ^ source.distance(to: target))
    }

    fileprivate func distance(to other: DocumentID) -> UInt64 {
        (high.scattered ^ low).scattered ^ (other.high.scattered ^ other.low).scattered
    }
}

extension UInt64 {
    /// Fibonacci hashing: near numbers end far apart.
    package var scattered: UInt64 { self &* 0x9E37_79B9_7F4A_7C15 }
}
