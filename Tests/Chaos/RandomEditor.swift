internal import MemoryStorage
internal import ListCRDT
internal import ReplicaCore
internal import TestSupport

/// Edits a list at random, and keeps it at a few dozen items.
package struct RandomEditor {
    private static let few = 15
    private static let many = 50

    private var random: SeededRandom
    private var count = 0

    package init(seed: UInt64) { random = SeededRandom(seed: seed) }

    package mutating func edit(_ list: Int, of replica: inout Replica, now: UInt64, at moment: Int)
    {
        let document = replica.store.lists[list].document
        let items = document.entries.keys.filter { $0.collection == .items }
        count += 1
        let name = "\(replica.store.device.replica.hex.prefix(4)) \(count)"
        guard items.count >= Self.few, let key = items.randomElement(using: &random) else {
            return add(name, to: list, of: &replica, now, moment)
        }
        let (act, fields): (Act, [FieldChange])
        switch Int.random(in: 0..<100, using: &random) {
        case ..<(items.count > Self.many ? 45 : 12):
            (act, fields) = count % 3 == 0 ? (.delete, []) : (.remove, [.removal])
        case ..<55:
            if items.count <= Self.many { return add(name, to: list, of: &replica, now, moment) }
            (act, fields) = (.rename(name), [.set(.name, .string(name))])
        case ..<65: (act, fields) = (.rename(name), [.set(.name, .string(name))])
        case ..<78:
            let isChecked = Bool.random(using: &random)
            (act, fields) = (.check(isChecked), [.set(.checked, .bool(isChecked))])
        case ..<90:
            let amount = Int64.random(in: 1...3, using: &random)
            (act, fields) = (.acquire(amount), [.add(.quantity, amount)])
        default:
            let place = Position.between(
                position(items.randomElement(using: &random), document), nil,
                dot: replica.store.nextDot(list))
            (act, fields) = (.move, [.set(.position, .bytes(place))])
        }
        replica.act(act, on: key, in: list, fields, wallClock: now, at: moment)
    }

    private func position(_ key: EntryKey?, _ document: Document) -> [UInt8]? {
        key.flatMap { document.entries[$0]?.shown[.position]?.data }
    }

    func add(_ name: String, to list: Int, of replica: inout Replica, _ now: UInt64, _ moment: Int)
    {
        let dot = replica.store.nextDot(list)
        replica.act(
            .add(name: name), on: EntryKey(.items, EntryID(dot: dot)), in: list,
            [
                .set(.name, .string(name)), .setTarget(.quantity, 5),
                .set(.position, .bytes(Position.between(nil, nil, dot: dot))),
            ], wallClock: now, at: moment)
    }
}
