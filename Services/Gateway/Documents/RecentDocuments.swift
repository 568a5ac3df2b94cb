internal import GatewayHTTP
package import ListCRDT
internal import Synchronization

/// The lists that were read as a whole lately. The next reader asks the shards only for what is new
/// since then, as a device does.
///
/// They tell nobody anything by themselves: each read asks the shards, and what they have lost or
/// deleted is not shown.
package final class RecentDocuments: Sendable {
    private struct Kept {
        var document: Document
        var weight: Int
        /// With the weight that the list had then, since it holds on to that state.
        var outline: (value: ListOutline, weight: Int)?
        var lastUse: UInt64 = 0

        /// About the memory that it takes.
        var bytes: Int {
            documentBytes + (outline.map { $0.value.bytes + max(0, $0.weight - weight) } ?? 0)
        }
        var documentBytes: Int { 1 << 10 + weight + 24 * document.context.rangeCount }
    }

    private struct State {
        let bytesMax: Int
        var kept: [DocumentID: Kept] = [:]
        var bytes = 0
        var uses: UInt64 = 0

        mutating func take(_ id: DocumentID) -> Kept? {
            let taken = kept.removeValue(forKey: id)
            bytes -= taken?.bytes ?? 0
            return taken
        }

        /// Keeps a document that is not there. One that would need more than half of the room
        /// is not kept. Half is enough for the heaviest list.
        mutating func put(_ new: Kept, _ id: DocumentID) {
            guard new.documentBytes <= bytesMax / 2 else { return }
            uses += 1
            kept[id] = new
            kept[id]?.lastUse = uses
            bytes += new.bytes
            if bytes > bytesMax { makeRoom() }
        }

        /// Forgets what has not been used for the longest time, until half of the room is free. The newest stays.
        private mutating func makeRoom() {
            for (id, _) in kept.sorted(by: { $0.value.lastUse < $1.value.lastUse }).dropLast()
            where bytes > bytesMax / 2 {
                _ = take(id)
            }
        }
    }

    private let state: Mutex<State>

    package init(bytesMax: Int = GatewayLimits.recentBytesMax) {
        state = Mutex(State(bytesMax: bytesMax))
    }

    package func document(_ id: DocumentID) -> Document? {
        state.withLock { state in
            state.uses += 1
            state.kept[id]?.lastUse = state.uses
            return state.kept[id]?.document
        }
    }

    /// Remembers a document that exists, unless a later state of it is known.
    package func keep(_ document: Document, weight: Int, _ id: DocumentID) {
        state.withLock { state in
            let known = state.kept[id]?.document.context ?? Context()
            guard !document.context.isSubset(of: known) else { return }
            state.put(
                Kept(document: document, weight: weight, outline: state.take(id)?.outline), id)
        }
    }

    /// Adds an edit that was committed, so that it is no news to the next reader.
    package func merge(_ delta: Delta, into id: DocumentID) {
        state.withLock { state in
            guard var known = state.take(id) else { return }
            known.weight += known.document.growth(by: delta, seen: known.document.context)
            known.document.merge(delta)
            state.put(known, id)
        }
    }

    /// The outline of any state of a list. It is made anew unless the list is kept, and without the
    /// lock, which the event loop needs for other lists.
    package func outline(of list: Document, _ id: DocumentID) -> ListOutline {
        var outline = replaceOutline(of: id, by: nil) ?? ListOutline()
        outline.update(to: list)
        _ = replaceOutline(of: id, by: outline)
        return outline
    }

    private func replaceOutline(of id: DocumentID, by new: ListOutline?) -> ListOutline? {
        state.withLock { state in
            guard var known = state.take(id) else { return nil }
            let old = known.outline?.value
            known.outline = new.map { ($0, known.weight) }
            state.put(known, id)
            return old
        }
    }

    func forget(_ id: DocumentID) { state.withLock { _ = $0.take(id) } }
}
