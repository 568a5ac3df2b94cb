internal import Chaos
internal import ListCRDT
internal import Ring
internal import RingRouter

/// Messages on their way, and what routers do with them.
extension Simulator {
    func send(_ message: Message) {
        let mark = message.mark
        trace.digest.add(mark ^ message.part.id)
        trace.digest.add(now)
        let delays = network.delays(of: message, mark: mark, now: now)
        if delays.isEmpty { tell("\(message) is lost") }
        var message = message
        message.sentAt = now
        for delay in delays { plan(.arrival(message), in: delay) }
    }

    func arrive(_ message: Message) {
        guard message.sentAt >= redisEmptiedAt else { return tell("\(message) is lost") }
        tell("\(message)")
        switch (message.to, message.from) {
        case (.router(let router), .device(let device)):
            feed(.request(message.kind, from: "\(device)", message.part), to: router)
        case (.router(let router), _): feed(.answer(message.kind, message.part), to: router)
        case (.shard(let shard), _):
            shards[shard].stream.append(message)
            work(shard)
        case (.device(let device), _): hear(message, at: device)
        }
    }

    /// Feeds a router's core, and carries out what it wants.
    func feed(_ event: RouterCore.Event, to number: Int) {
        let router = routers[number]
        for effect in router.core.handle(event, now: now) { carryOut(effect, of: number) }
        if let next = router.core.nextAlarm, next < router.tickAt {
            router.tickAt = max(next, now)
            plan(.tick(router: number), in: router.tickAt - now)
        }
    }

    private func carryOut(_ effect: RouterCore.Effect, of router: Int) {
        switch effect {
        case .send(let kind, let part, let receiver, let epoch):
            guard let to = node(receiver) else { return }
            check(kind, part)
            send(
                Message(
                    from: .router(router), to: to, kind: kind,
                    part: bug?.altered(kind, part) ?? part, epoch: epoch))
        case .refreshPlacement:
            if let table = changes.published { feed(.placement(table), to: router) }
        case .decided(let table): decide(table)
        case .awaiting(let shards):
            if !shards.isEmpty { tell("\(Node.router(router)) waits for \(shards)") }
        case .surveyed(let report):
            if report.isOver {
                tell("\(Node.router(router)) has surveyed the ring: \(report.words)")
                takeTurn()
            }
        case .mending: break
        }
    }

    /// One router after the other surveys the ring when a shard has an owner again.
    func takeTurn() {
        guard !routers.contains(where: { $0.core.isSurveying }),
            let router = routers.firstIndex(where: { $0.core.isSurveyDue })
        else { return }
        plan(.survey(router: router), in: 0)
    }

    private func node(_ receiver: RouterCore.Receiver) -> Node? {
        switch receiver {
        case .shard(let id): .shard(ring.number(of: id))
        case .instance(let name): Int(name).map(Node.device)
        }
    }

    /// Checks what a router is about to tell a device: what it calls acknowledged, and what it
    /// shows, has to be committed by two home shards. One of them may have lost it since.
    private func check(_ kind: MessageKind, _ part: MessagePart) {
        var told = Context()
        if kind == .written, let result = try? WriteResult(decoding: part.payload) {
            guard result.status == .committed else { return }
            told = result.context.union(pushed[part.id] ?? Context())
        } else if kind == .answer, let result = try? ReadResult(decoding: part.payload) {
            told = result.context
        }
        guard !told.isEmpty, let list = ring.lists.firstIndex(of: part.document) else { return }
        changes.told[list].formUnion(told)
        guard changes.decided.count == 1 else { return checkEveryRead(of: list) }
        let contexts = ring.homes[list].map { shards[$0].committed[part.document] ?? Context() }
        guard contexts.count(where: told.isSubset) < 2 else { return }
        let held = contexts.max { told.intersection($0).dotCount < told.intersection($1).dotCount }
        let lost = contexts.filter { $0 != held }.reduce(told) { $0.subtracting($1) }
        report(.lost(lost, holder: "are on fewer than two homes when a router tells of them"))
    }
}

extension Message: CustomStringConvertible {
    var description: String { "\(from) → \(to)  \(kind)\(content)" }

    /// What the payload says, in few words.
    private var content: String {
        switch kind {
        case .write, .apply, .mend:
            (try? WritePayload(decoding: part.payload)).map { payload in
                payload.operations.map { " " + words($0.delta.covered) }.joined()
            } ?? ""
        case .written, .applied:
            (try? WriteResult(decoding: part.payload)).map {
                " \($0.status), has \(words($0.context))"
            } ?? ""
        case .read, .fetch:
            (try? ReadPayload(decoding: part.payload)).map { question in
                switch question.what {
                case .missing(let since): " what is missing since \(words(since))"
                case .operations(let since): " operations since \(words(since))"
                default: " \(question.what)"
                }
            } ?? ""
        case .answer, .fetched:
            (try? ReadResult(decoding: part.payload)).map {
                " \($0.status), has \(words($0.context))"
            } ?? ""
        case .survey: (try? SurveyPayload(decoding: part.payload)).map { " \($0)" } ?? ""
        case .change:
            (try? ChangePayload(decoding: part.payload)).map {
                " of epoch \($0.table.epoch): \("\($0.order)".prefix { $0 != "(" })"
            } ?? ""
        case .surveyed, .changed, .tend, .tended: ""
        }
    }
}

extension SurveyReport {
    fileprivate var words: String {
        "\(documentsMended) documents mended, \(documentsBehind) not, behind are \(shardsBehind)"
    }
}

/// Operations by device and counter: `1:1-4 2:3`.
func words(_ dots: Context) -> String {
    if dots.isEmpty { return "nothing" }
    return dots.ranges.map { replica, range in
        let end = range.count > 1 ? "-\(range.upperBound)" : ""
        // With gateways, the ids of replicas begin with the number of the person.
        let name = replica.rawValue >> 32 > 0 ? replica.rawValue >> 32 : replica.rawValue
        return "\(name):\(range.lowerBound)\(end)"
    }.joined(separator: " ")
}
