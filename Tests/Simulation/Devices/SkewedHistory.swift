internal import MemoryStorage
package import Chaos
internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol
internal import TestSupport

/// The devices and the checker of a chaos round over the simulated server, while one device's clock
/// jumps an hour ahead and back. On real servers, edits seldom meet within such a jump.
package final class SkewedHistory {
    private struct Device {
        var replica: Replica
        var machine = SyncMachine(SyncLimits(), seed: 1)
        var flight: (exchange: Exchange, response: SyncResponse?)?
        var skewMilliseconds: UInt64 = 0
    }

    package private(set) var violations: [Violation] = []
    private let world = World(SyncLimits(), isTold: false)
    private var devices: [Device] = []

    package init(seed: UInt64) throws {
        var random = SeededRandom(seed: seed)
        var editor = RandomEditor(seed: random.next())
        try world.found()
        let list = world.lists[0]
        var history = ListHistory(name: "the list", beginning: world.server.shard.document(list))
        devices = world.phones.map { Device(replica: Replica($0.store)) }
        for turn in 0..<600 {
            devices[0].skewMilliseconds = turn / 40 % 2 == 1 ? 3_600_000 : 0
            let number = random.below(devices.count)
            world.server.shard.now += 10
            editor.edit(0, of: &devices[number].replica, now: wallClock(number), at: turn)
            try step(random.below(devices.count))
        }
        for _ in 0..<30 { for number in devices.indices { try step(number) } }
        guard devices.allSatisfy(\.replica.isSettled) else { throw Broken("not settled") }
        for device in devices { history.add(device.replica.acknowledged[0]) }
        violations = Checker(history).violations(
            of: devices.indices.map {
                Copy(.device($0), devices[$0].replica.store.lists[0].document)
            })
    }

    private func wallClock(_ number: Int) -> UInt64 { world.now + devices[number].skewMilliseconds }

    /// Packs a request, brings it to the server, or stores its answer.
    private func step(_ number: Int) throws {
        var device = devices[number]
        defer { devices[number] = device }
        switch device.flight {
        case nil:
            device.machine.want([world.lists[0]], now: world.now)
            guard case .exchange(let planned) = device.machine.next(now: world.now) else { return }
            let exchange = device.replica.store.pack(planned, wallClock: wallClock(number))
            if device.machine.packed(exchange) { device.flight = (exchange, nil) }
        case (let exchange, nil)?:
            let user = device.replica.store.user
            device.flight = (exchange, try world.server.answer(exchange.request, of: user))
        case (var exchange, let response?)?:
            _ = device.replica.take(response, to: &exchange, wallClock: wallClock(number), at: 1)
            device.machine.stored(exchange, now: world.now)
            device.flight = nil
        }
    }
}
