internal import HeapModule
internal import ListCRDT
package import Ring

/// Carries out what the coordinator of a change wants.
extension RouterCore {
    /// What a router knows of its turn to coordinate.
    struct Lead {
        var isLeading = false
        var request: ChangeRequest?
        /// The last one that this router has used. None may be used twice.
        var ballot = Ballot()
        /// The epoch of a table that this router has decided, until a shard has it.
        var unannounced: UInt64?
        /// Since when each shard has missed every barrier.
        var silentSince: [ShardID: UInt64] = [:]
        /// After this time a change goes on without a silent shard, where it can.
        var patienceMilliseconds: UInt64 = 0
    }

    /// Whether a router has to coordinate: for a change that may go on, or for this request.
    package func needsCoordinator(for request: ChangeRequest?) -> Bool {
        guard let placement else { return false }
        return placement.change?.isPaused == false || lead.unannounced == epoch
            || request?.applied(to: placement) != nil
    }

    /// The shards that a change does not wait for any more.
    func lost(at now: UInt64) -> Set<ShardID> {
        Set(lead.silentSince.filter { now - min(now, $1) >= lead.patienceMilliseconds }.keys)
    }

    mutating func takeLead(
        _ isLeading: Bool, _ request: ChangeRequest?, _ now: UInt64, _ effects: inout [Effect]
    ) {
        (lead.isLeading, lead.request) = (isLeading, request)
        coordinate(now, &effects)
    }

    private var coordinator: Coordinator? {
        guard case .change(let coordinator) = coordinatorID.flatMap({ operations[$0] })?.course
        else { return nil }
        return coordinator
    }

    /// Sees to it that there is a coordinator for the present table and request, if one is needed.
    mutating func coordinate(_ now: UInt64, _ effects: inout [Effect]) {
        guard let placement, lead.isLeading, needsCoordinator(for: lead.request) else {
            lead.silentSince = [:]
            return dismissCoordinator()
        }
        let requested = lead.request?.applied(to: placement)
        if let coordinator, coordinator.table.epoch == epoch, coordinator.requested == requested {
            return
        }
        dismissCoordinator()
        let next = Coordinator(
            placement, requested: requested, ballot: lead.ballot, configuration: configuration,
            successor: successor)
        coordinatorID = open(.change(next))
        advanceChange(.alarm, now, &effects)
    }

    private mutating func dismissCoordinator() {
        if let coordinator { lead.ballot = coordinator.ballot }
        for id in [coordinatorID, fillID] { if let id { forget(id) } }
        (coordinatorID, fillID) = (nil, nil)
    }

    mutating func changed(
        _ ask: Ask, _ result: ChangeResult, _ now: UInt64, _ effects: inout [Effect]
    ) {
        switch result {
        case .newer(let table): adopt(table, now, &effects)
        case .done(let standing): advanceChange(.answered(ask.shard, standing), now, &effects)
        }
    }

    mutating func wakeCoordinator(_ alarm: Alarm, _ now: UInt64, _ effects: inout [Effect]) {
        if coordinator?.wakesAt == alarm.at { advanceChange(.alarm, now, &effects) }
    }

    mutating func advanceChange(
        _ event: Coordinator.Event, _ now: UInt64, _ effects: inout [Effect]
    ) {
        guard let id = coordinatorID, let coordinator else { return }
        for effect in coordinator.handle(event, absent: absent, lost: lost(at: now)) {
            switch effect {
            case .ask(let orders):
                forgetQuestions(of: id)
                for (shard, order) in orders {
                    let payload = ChangePayload(coordinator.table, order).encoded
                    ask(shard, .change, .change, payload, of: id, now, &effects)
                }
            case .fill(let scope): beginFill(scope, now, &effects)
            case .wait(let milliseconds):
                coordinator.wakesAt = now + milliseconds
                alarms.insert(Alarm(at: coordinator.wakesAt, operation: id, reason: .change))
            case .awaiting(let shards): effects.append(.awaiting(shards))
            case .silent(let shards):
                let former = lead.silentSince
                lead.silentSince = shards.reduce(into: [:]) { $0[$1] = former[$1] ?? now }
            case .decided(let table):
                effects.append(.decided(table))
                lead.unannounced = table.epoch
                adopt(table, now, &effects)
            case .rest:
                lead.unannounced = nil
                dismissCoordinator()
            }
        }
    }
}
