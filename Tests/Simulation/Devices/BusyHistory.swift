internal import ListCommands
internal import MemoryStorage
internal import ItemRules
internal import ListCRDT
internal import ReplicaCore
internal import TestSupport

/// A history in which people never stop editing, while the gateway's clock goes ahead and is put
/// back. The other histories come to rest, and would not notice a sync that ends only then.
package final class BusyHistory {
    /// The most answers about its list after which an edit was still not confirmed.
    package private(set) var longestWait = 0
    private let world: World
    private var random: SeededRandom

    package init(seed: UInt64) throws {
        random = SeededRandom(seed: seed)
        world = World(random.below(2) == 0 ? .browser : SyncLimits(), isTold: false)
        try world.found()
        var waits = world.phones.map { _ in [Int64: Int]() }
        var added = 0
        for (hours, steps) in [(0, 30), (3, 90), (0, 360)] {
            world.server.shard.gatewayAhead = UInt64(hours) * 3_600_000
            for _ in 0..<steps {
                let phone = random.below(world.phones.count)
                try add(on: phone)
                added += 1
                for sequence in try step(phone) { waits[phone][sequence, default: 0] += 1 }
            }
        }
        longestWait = waits.flatMap(\.values).max() ?? 0
        try world.comeToRest()
        let items = world.lists.flatMap { world.server.shard.document($0).entries }
            .count { $0.key.collection == .items }
        guard items == added else { throw Broken("lost or doubled", "\(items) of \(added)") }
    }

    private func add(on phone: Int) throws {
        world.server.shard.now += 20
        let list = random.below(world.lists.count)
        let editor = world.phones[phone].editor(now: world.now)
        let items = NewItems(literal: [ItemDraft(name: "item \(world.now)")])
        try editor.run(.add(items), on: world.lists[list])
        world.phones[phone].commit(editor)
        world.want(list, on: phone)
    }

    /// Returns the sequence numbers of the edits that an answer about their list has left waiting.
    private func step(_ phone: Int) throws -> [Int64] {
        var answered: [DocumentID] = []
        world.onStored = { answered = $0.writes.documents.map(\.standing.id) }
        try world.step(phone)
        return world.phones[phone].store.lists.filter { answered.contains($0.standing.id) }
            .flatMap(\.outbox).map(\.sequence)
    }
}
