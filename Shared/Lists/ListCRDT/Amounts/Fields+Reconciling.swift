/// Reads concurrent versions of an item together. For example, one person ticks “6 eggs” while another
/// makes them 20. The latest of each field would be 20 eggs, ticked, which nobody meant. Reconciled, the
/// item is open, with 6 of 20 taken. README.md works through this and two more examples.
extension Fields {
    /// Each is compared with every other. Beyond this the latest of each field stands.
    static let versionsMax = 32
    /// Pseudo-replica that holds the amount which a tick has settled, once its item is open again.
    static let tickReplica = ReplicaID(rawValue: 0)

    /// These win or lose with an amount.
    private static var fieldsOfAmount: [Field] {
        [.unit, .formerUnit, .scale, .within, .amendedBy, .amountUndone, .shareAmounts]
    }

    /// - The latest amount stands, but an undo yields to any other change.
    /// - What was taken adds up, unless somebody has begun to count anew.
    /// - A tick of less than that amount counts as taking so much.
    mutating func reconcileAmounts(of versions: [Fields]) {
        guard counter(.amendments) != nil, versions.count <= Self.versionsMax else { return }
        let (lastWriterWins, winner) = (self, Self.winningAmount(among: versions))
        if versions.contains(where: { !$0.hasSeenAmendments(of: lastWriterWins) }) {
            for field in Self.fieldsOfAmount { replace(field, by: winner[field] ?? .null) }
            overwrite(.amendments, with: winner.counter(.amendments) ?? .unset)
            // Taking a share off can put an amount into a name without making that newer.
            let rivals = self[.withdrawn] == nil ? [lastWriterWins, winner] : versions
            if rivals.contains(where: { $0.isAmountInName }), let name = winner[.name] {
                replace(.name, by: name)
            }
        }
        var (count, since) = (
            Counter(epoch: quantity.epoch, target: winner.quantity.base), UInt64(0)
        )
        for version in versions {
            guard let other = winner.count(of: version) else { continue }
            if version.countedSince > since { (since, count.shares) = (version.countedSince, []) }
            if version.countedSince == since { _ = count.shares.joinSorted(other.shares) }
        }
        if isTicked {
            reconcileTicks(versions, against: winner, in: &count)
        } else {
            revokeTickCount(versions, against: winner, in: &count)
        }
        set(count, since: since)
    }

    private static func winningAmount(among versions: [Fields]) -> Fields {
        var left = versions
        for isNet in [false, true] {
            let all = left
            left = all.filter { one in
                !all.contains {
                    $0.hasSeenAmendments(of: one, net: isNet)
                        && !one.hasSeenAmendments(of: $0, net: isNet)
                }
            }
        }
        // An undo and a new change cancel out in the counts, as a change and its undo do.
        let changed = left.filter { !$0.isAmountUndone }
        left.removeAll { one in
            one.isAmountUndone
                && changed.contains {
                    $0.hasSeenAmendments(of: one, net: true)
                        || $0.amended.0 > one.register(.amendedBefore)?.stamp ?? .zero
                }
        }
        var latest = left[0]
        for version in left where version.amended > latest.amended { latest = version }
        return latest
    }

    private mutating func reconcileTicks(
        _ versions: [Fields], against winner: Fields, in count: inout Counter
    ) {
        var (others, settled, seen) = (Fields(), Int64(0), Int64(0))
        let unticked = register(.unticked)?.stamp ?? .zero
        for version in versions where !hasUndone(tickOf: version) {
            if version.isTicked, let part = winner.part(askedBy: version) {
                settled = max(settled, part)
            } else {
                others.merge(version)
                if version.isTicked, winner.conversion(from: version) == .same,
                    version.register(.checked)?.stamp ?? .zero > unticked
                {
                    seen = max(seen, version.tickedTarget)
                }
            }
        }
        if unticked > others.register(.checked)?.stamp ?? .zero {
            others.overwrite(.checked, with: register(.unticked))
        }
        overwrite(.checked, with: others.register(.checked))
        if !isTicked {
            count.add(max(0, settled - max(0, count.acquired)), by: Self.tickReplica)
        } else if seen > count.base, let stamp = register(.checked)?.stamp {
            overwrite(.tickedTarget, with: Register(stamp: stamp, value: .int(seen)))
        }
    }

    private func hasUndone(tickOf version: Fields) -> Bool {
        guard version.isTicked, let undo = register(.tickUndone)?.stamp,
            let tick = version.register(.checked)?.stamp
        else { return false }
        return tick.replica == undo.replica && tick < undo
    }

    /// Whoever has unticked without seeing that the tick was outgrown takes back what it settled.
    private func revokeTickCount(
        _ versions: [Fields], against winner: Fields, in count: inout Counter
    ) {
        let share = count.share(of: Self.tickReplica)
        let isKnown = versions.contains {
            $0.register(.checked) == register(.checked)
                && (winner.count(of: $0) ?? $0.quantity).share(of: Self.tickReplica).added
                    == share.added
        }
        if !isKnown { count.add(-max(0, min(share.net, count.acquired)), by: Self.tickReplica) }
    }

    /// How much of this amount another version asks for. Nil for all of it, and 0 in doubt.
    private func part(askedBy other: Fields) -> Int64? {
        let (target, seen) = (quantity.base, other.tickedTarget)
        guard target > 0 else {
            return isAmountInName && self[.name] != other[.name] ? 0 : nil
        }
        let part = conversion(from: other).convert(seen)
        return part >= target ? nil : part
    }

    /// What another version has taken, in this one's unit. Nil if that is coarser, or does not convert.
    private func count(of other: Fields) -> Counter? {
        switch conversion(from: other) {
        case .same: other.quantity
        case .finer(let factor) where quantity.epoch != other.quantity.epoch:
            other.quantity.scaled(by: factor)
        default: nil
        }
    }

    /// - Parameter net: whether changes that were undone count as never made.
    private func hasSeenAmendments(of other: Fields, net: Bool = false) -> Bool {
        let (mine, theirs) = (counter(.amendments) ?? .unset, other.counter(.amendments) ?? .unset)
        return (mine.shares + theirs.shares).allSatisfy {
            let (own, their) = (mine.share(of: $0.replica), theirs.share(of: $0.replica))
            return own.added >= their.added && own.taken >= their.taken
                || net && own.net >= their.net
        }
    }

}
