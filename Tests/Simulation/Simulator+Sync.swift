internal import MemoryStorage
internal import Chaos
internal import ListCRDT
internal import ReplicaCore
internal import Ring
internal import SyncProtocol

/// How devices sync through gateways. They do so in histories in which all servers lose data:
/// gateways then decide who may give it back.
extension Simulator {
    private static let pauseMillisecondsMax: UInt64 = 5_000

    /// The first one has founded all lists, and the others may edit them.
    static let people = (1...UInt64(Schedule.deviceCount)).map { UserID(high: $0 << 32, low: 0) }
    private static let founder = ReplicaID(rawValue: 9)

    /// A list before anybody has added an item.
    static let foundedList: Document = {
        var (list, clock) = (Document(kind: .list), HybridClock(replica: founder))
        func set(_ key: EntryKey, _ changes: [FieldChange]) {
            let dot = Dot(founder, list.context.dotCount + 1)
            _ = list.edit(key, changes, dot: dot, stamp: clock.next(now: Simulator.start))
        }
        set(.head, [.set(.name, .string("Groceries"))])
        for (number, user) in people.enumerated() {
            let role = number == 0 ? Role.owner : .editor
            set(
                EntryKey(.members, user),
                [.set(.role, .int(role.rawValue)), .set(.memberName, .string(user.hex))])
        }
        return list
    }()

    /// Writes the lists to their homes.
    func foundLists() {
        let payload = WritePayload(
            kind: .list,
            operations: LoggedOperation.operations(
                of: Self.founder, in: beginning.asDelta, author: Self.people[0],
                atMilliseconds: now))
        for (list, id) in ring.lists.enumerated() {
            let part = MessagePart(
                id: 0, document: id, trace: 0, deadlineMilliseconds: 0, payload: payload.encoded)
            for home in ring.homes[list] {
                guard let owner = shards[home].owner else { continue }
                owner.batch = [
                    Message(from: .router(0), to: .shard(home), kind: .apply, part: part)
                ]
                _ = try? shards[home].commit(owner, now: now)
                shards[home].reportedBatch = owner.store.lastBatch
            }
        }
    }

    // MARK: - Asking

    /// Exchanges a list with the device's gateway, unless that is under way.
    func sync(_ device: Int, _ list: Int, step: Int? = nil) {
        guard devices[device][list].sync == nil else { return }
        devices[device][list].machine.want([ring.lists[list]], now: now)
        goOn(device, list, step: step, beganAt: now)
    }

    /// Does what the machine says next.
    private func goOn(_ device: Int, _ list: Int, step: Int? = nil, beganAt: UInt64) {
        let next = devices[device][list].machine.next(now: now)
        let copy = devices[device][list]
        let again = Event.sync(device: device, list: list, after: copy.syncCount)
        switch next {
        case .exchange(let planned):
            let exchange = copy.copy.store.pack(planned, wallClock: now)
            guard devices[device][list].machine.packed(exchange) else { return }
            tell("device \(device + 1) \(exchange.request.documents[0].words) of list \(list + 1)")
            devices[device][list].sync = .init(exchange: exchange, beganAt: now, floor: known[list])
            devices[device][list].syncCount += 1
            let step = step ?? copy.operations.last?.madeAt ?? 0
            gateways[device].take(
                exchange.request, trace: UInt64(step) << 16 | UInt64(copy.syncCount + 1), now: now)
            serve(device)
        case .finish(.complete, _):
            if beganAt >= healedAt, copy.isSettled { return }
            // Its person syncs now and then.
            devices[device][list].troubleCount += 1
            let pause = Self.retryMilliseconds << UInt64(min(copy.troubleCount, 6))
            plan(again, in: min(pause, Self.pauseMillisecondsMax))
        case .finish(_, let time), .wait(let time): plan(again, in: time - now)
        }
    }

    /// Passes an answer of the ring to the device's gateway. Nil if there was none in time.
    func answer(_ payload: [UInt8]?, to question: UInt64, of device: Int) {
        gateways[device].hear(payload, to: question, now: now)
        serve(device)
    }

    /// Sends what the gateway asks the ring, and gives its answers to the device.
    private func serve(_ device: Int) {
        for (id, question) in gateways[device].askNext({ takeID() }) {
            guard let list = ring.lists.firstIndex(of: question.document) else { continue }
            if question.kind == .write {
                let payload = try? WritePayload(decoding: question.payload)
                pushed[id] = payload?.dots.union(payload?.state?.context ?? Context())
            }
            ask(question.kind, question.payload, id: id, trace: question.trace, device, list)
            plan(.expire(device: device, question: id), in: Self.patienceMilliseconds + 100)
        }
        for answer in gateways[device].takeAnswers() { hear(answer, at: device) }
    }

    // MARK: - Answers

    private func hear(_ response: SyncResponse, at device: Int) {
        guard let answer = response.documents.first,
            let list = ring.lists.firstIndex(of: answer.id),
            var sync = devices[device][list].sync.take()
        else { return }
        let name = "device \(device + 1)"
        tell("\(name) hears \(answer.status.name): the servers have \(words(answer.context))")
        devices[device][list].copy.hasRestoredServers = haveLostData
        let writes = devices[device][list].copy.take(
            response, to: &sync.exchange, wallClock: now, at: 1)
        devices[device][list].machine.stored(sync.exchange, now: now)
        guard writes.documents.allSatisfy(\.setAside.isEmpty) else {
            return report(.refused("edits of \(name) are taken away from it"))
        }
        if answer.status == .ok, devices[device][list].standing.replay == nil {
            devices[device][list].answerCount += 1
            if sync.exchange.request.documents[0].delta == nil {
                check(answer.context, since: haveLostData ? Context() : sync.floor, device, list)
            }
            known[list].formUnion(answer.context)
        }
        goOn(device, list, beganAt: sync.beganAt)
    }

    // MARK: - Healing

    /// The devices come back one after the other. Routers survey the ring as they always do, every
    /// few seconds: if all homes of a list are behind, it cannot be read before that.
    func comeBack() {
        healedAt = now
        for turn in 0..<4 {
            plan(.survey(router: turn % routers.count), in: 1_000 + 3_000 * UInt64(turn))
        }
        for device in devices.indices {
            let turn = (schedule.seed &+ UInt64(device)) % UInt64(devices.count)
            for list in ring.lists.indices {
                devices[device][list].troubleCount = 0
                let count = devices[device][list].syncCount
                plan(.sync(device: device, list: list, after: count), in: 1 + 700 * turn)
            }
        }
    }

    /// What the servers have lost and do not take back from a device, for people.
    var untaken: String? {
        for (device, copies) in devices.enumerated() {
            for (list, copy) in copies.enumerated() {
                guard let trouble = copy.standing.trouble else { continue }
                let held = ring.homes[list].map {
                    shards[$0].schema.tables.context(of: ring.lists[list])
                }
                let lost = held.reduce(copy.document.context) { $0.subtracting($1) }
                return "the servers lack \(words(lost)) of list \(list + 1), which device "
                    + "\(device + 1) has, and answer \(trouble.name)"
            }
        }
        return nil
    }
}

extension SyncRequest.Part {
    /// What the device does, for people.
    var words: String {
        guard let delta else { return context.isEmpty ? "asks for all" : "asks for news" }
        if !isReturn { return "pushes \(Simulation.words(delta.context))" }
        return delta.isEmpty
            ? "offers what the servers lack" : "returns \(Simulation.words(delta.context))"
    }
}
