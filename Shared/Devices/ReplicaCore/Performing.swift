package import ListCRDT

extension Document {
    /// Carries out an intent as an operation with a new dot. Returns nil and changes nothing if the
    /// document does not accept it, for example because the item has been removed meanwhile.
    ///
    /// - Parameter stampTime: the time of the stamp from an earlier attempt. Nil makes a new stamp,
    ///   later than all in the entry.
    package mutating func perform(
        _ intent: Intent, on key: EntryKey, dot: Dot, _ clock: inout HybridClock,
        stampTime: UInt64? = nil, now: UInt64
    ) -> (delta: Delta, stamp: Stamp)? {
        if let latest = (entries[key] ?? hidden[key])?.shown.latestStamp { clock.observe(latest) }
        let stamp =
            stampTime.map { Stamp(time: $0, replica: clock.replica) } ?? clock.next(now: now)
        let delta = perform(intent, on: key, dot: dot, stamp: stamp)
        return delta.isEmpty ? nil : (delta, stamp)
    }

    /// The delta is empty if the document does not accept it.
    package mutating func perform(_ intent: Intent, on key: EntryKey, dot: Dot, stamp: Stamp)
        -> Delta
    {
        switch intent {
        case .change(let changes): editCounting(key, changes, dot: dot, stamp: stamp)
        case .remove: remove(key, dot: dot)
        // A replay may have given it other dots and stamps.
        case .removeAsOf(let earlier) where entry(key)?.repeats(earlier, by: dot) == true:
            remove(key, dot: dot)
        case .removeAsOf(let earlier): remove(key, asOf: earlier, dot: dot)
        }
    }
}

extension Entry {
    fileprivate func repeats(_ earlier: Entry, by dot: Dot) -> Bool {
        versions.allSatisfy { $0.dot.replica == dot.replica }
            && shown.asChanges == earlier.shown.asChanges
    }
}
