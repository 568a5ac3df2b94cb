package import ListCRDT

/// An operation in the outbox: made on this device and not yet acknowledged by the server.
package struct PendingOperation: Hashable, Sendable {
    /// Its place in the outbox.
    package let sequence: Int64
    package let dot: Dot
    package let key: EntryKey
    package let intent: Intent
    package let delta: Delta
    /// The time of the operation's stamp, as in `Stamp.time`.
    package let stampTime: UInt64
    /// When the person made the edit, by the device's clock.
    package let atMilliseconds: UInt64

    package init(
        sequence: Int64, dot: Dot, key: EntryKey, intent: Intent, delta: Delta, stampTime: UInt64,
        atMilliseconds: UInt64
    ) {
        self.sequence = sequence
        self.dot = dot
        self.key = key
        self.intent = intent
        self.delta = delta
        self.stampTime = stampTime
        self.atMilliseconds = atMilliseconds
    }

    /// Nil for a removal.
    var version: Version? { delta.entries.first?.value.versions.first }

    var replaced: Context { delta.entries.first?.value.replaced ?? Context() }

    /// Whether it adds an item, a product or a long text, for which a full list or account has no room.
    var isLarge: Bool {
        !intent.removes
            && (replaced.isEmpty && (key.collection == .items || key.collection == .products)
                || intent.encoded().count > 1 << 10)
    }

    /// Whether this operation created its item. An item's id is made of the dot of the operation
    /// that created it.
    var makesItem: Bool {
        delta.kind == .list && key.collection == .items && key.id == EntryID(dot: dot)
    }

    /// Another id for that item. Two clones that both have the operation choose the same.
    var idApartFromDot: EntryID {
        let fnv = delta.encoded().reduce(0xCBF2_9CE4_8422_2325) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01B3
        }
        return EntryID(high: key.id.high, low: fnv)
    }
}
