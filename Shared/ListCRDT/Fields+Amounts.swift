/// An item's amount, unit, count and tick depend on one another, so the latest of each may be a state
/// that nobody meant. Concurrent versions of an item whose amount was changed are read together.
extension Fields {
    /// Each is compared with every other. Beyond this the latest of each field stands.
    private static let versionsMax = 32
    /// Has the share of what outgrown ticks have settled.
    private static let ticker = ReplicaID(rawValue: 0)

    init(joining versions: [Fields]) {
        self.init()
        for version in versions {
            if version.isDeparture {
                self = version
                return
            }
            merge(version)
        }
        if counter(.amendments) != nil, versions.count <= Self.versionsMax { reconcile(versions) }
    }

    mutating func moveTarget(to target: Int64, stamp: Stamp) {
        guard quantity.epoch <= stamp else { return }
        set(Counter(epoch: stamp, base: target, shares: quantity.shares), since: countedSince)
    }

    /// A target that is moved to a finer unit takes each share along, so that what others take in
    /// the former unit meanwhile can be joined with it.
    mutating func convertCount(for changes: [FieldChange]) {
        var (former, scale): (Value?, Int64) = (nil, 1)
        for change in changes {
            switch change {
            case .set(.formerUnit, let value): former = value
            case .set(.scale, let value): scale = value.integer ?? 1
            case .moveTarget where former == unit && scale > 1:
                set(quantity.scaled(by: scale), since: countedSince)
            default: break
            }
        }
    }

    /// An undo makes no amount newer than it was, nor older if it leaves the last change standing.
    mutating func keepAmendment(before changes: [FieldChange]) {
        guard !isAmountUndone, let last = register(.amendedBy) else { return }
        for case .set(.amendedBy, let value) in changes
        where changes.contains(.add(.amendments, 1))
            || Self.lastSignature(value) == Self.lastSignature(last.value)
        {
            overwrite(.amendedBefore, with: Register(stamp: last.stamp, value: .null))
        }
    }

    private static func lastSignature(_ amendedBy: Value) -> UInt64 {
        amendedBy.text?.withBytes { $0.reduce(0) { $1 == 0x20 ? 0 : $0 << 8 | UInt64($1) } } ?? 0
    }

    /// If a tick is outgrown, the untick before it still overrules earlier ticks.
    mutating func keepUntick(of before: Fields) {
        guard isTicked, !before.isTicked, counter(.amendments) != nil,
            let untick = before.register(.checked)
        else { return }
        overwrite(.unticked, with: untick)
    }

    /// A tick still settles what it saw after its item's amount was lowered.
    mutating func keepTickedTarget(of before: Fields) {
        guard isTicked, let tick = register(.checked), tick == before.register(.checked),
            counter(.amendments) != nil
        else { return }
        if unit != before.unit {
            overwrite(.tickedTarget, with: nil)
        } else if before.tickedTarget > tickedTarget {
            overwrite(
                .tickedTarget, with: Register(stamp: tick.stamp, value: .int(before.tickedTarget)))
        }
    }

    /// - The latest amount stands, but an undo yields to any other change.
    /// - What was taken adds up, unless somebody has begun to count anew.
    /// - A tick of less than that amount counts as taking so much.
    private mutating func reconcile(_ versions: [Fields]) {
        let (plain, winner) = (self, Self.amount(among: versions))
        if versions.contains(where: { !$0.hasSeenAmendments(of: plain) }) {
            for field in [Field.unit, .formerUnit, .scale, .within, .amendedBy, .amountUndone] {
                replace(field, by: winner[field] ?? .null)
            }
            counters.put(Slot(field: .amendments, content: winner.counter(.amendments) ?? .unset)) {
                _ in true
            }
            if plain[.scale] == .int(0) || winner[.scale] == .int(0), let name = winner[.name] {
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
            settle(versions, against: winner, in: &count)
        } else {
            unsettle(versions, against: winner, in: &count)
        }
        set(count, since: since)
        if isTicked != plain.isTicked || count != plain.quantity || unit != plain.unit {
            overwrite(.reconciled, with: Register(stamp: .zero, value: .bool(true)))
        }
    }

    private static func amount(among versions: [Fields]) -> Fields {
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

    private mutating func settle(
        _ versions: [Fields], against winner: Fields, in count: inout Counter
    ) {
        var (others, settled, seen) = (Fields(), Int64(0), Int64(0))
        let unticked = register(.unticked)?.stamp ?? .zero
        for version in versions where !hasUndone(tickOf: version) {
            if version.isTicked, let part = winner.part(askedBy: version) {
                settled = max(settled, part)
            } else {
                others.merge(version)
                if version.isTicked, winner.scale(from: version) == 1,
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
            count.add(max(0, settled - max(0, count.acquired)), by: Self.ticker)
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
    private func unsettle(_ versions: [Fields], against winner: Fields, in count: inout Counter) {
        let share = count.share(of: Self.ticker)
        let isKnown = versions.contains {
            $0.register(.checked) == register(.checked)
                && (winner.count(of: $0) ?? $0.quantity).share(of: Self.ticker).added == share.added
        }
        if !isKnown { count.add(-max(0, min(share.net, count.acquired)), by: Self.ticker) }
    }

    /// How much of this amount another version asks for. Nil for all of it, and 0 in doubt.
    private func part(askedBy other: Fields) -> Int64? {
        let (target, seen) = (quantity.base, other.tickedTarget)
        guard target > 0 else {
            return self[.scale] == .int(0) && self[.name] != other[.name] ? 0 : nil
        }
        let scale = scale(from: other)
        let (part, isTooLarge) =
            scale < 0 ? (-(seen / scale), false) : seen.multipliedReportingOverflow(by: scale)
        return isTooLarge || part >= target ? nil : part
    }

    /// What another version has taken, in this one's unit. Nil if that is coarser, or does not convert.
    private func count(of other: Fields) -> Counter? {
        let scale = scale(from: other)
        return scale == 1 || scale > 1 && quantity.epoch != other.quantity.epoch
            ? other.quantity.scaled(by: scale) : nil
    }

    /// As `Field.scale`. 0 if the units do not convert.
    private func scale(from other: Fields) -> Int64 {
        if unit == other.unit { return 1 }
        return self[.formerUnit] ?? .null == other.unit ? self[.scale]?.integer ?? 0 : 0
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

    private var quantity: Counter { counter(.quantity) ?? .unset }
    private var unit: Value { self[.unit] ?? .null }
    private var isTicked: Bool { self[.checked]?.truth == true }
    private var isAmountUndone: Bool { self[.amountUndone] == self[.amendedBy] ?? .null }

    /// The epoch comes second, since beginning to count anew makes one without changing the amount.
    private var amended: (Stamp, Stamp) { (register(.amendedBy)?.stamp ?? .zero, quantity.epoch) }

    private var tickedTarget: Int64 {
        let isNoted = register(.tickedTarget)?.stamp == register(.checked)?.stamp
        return max(0, quantity.base, (isNoted ? self[.tickedTarget]?.integer : nil) ?? 0)
    }

    private var countedSince: UInt64 {
        let epoch = quantity.epoch.time
        guard let times = self[.countedSince]?.data.flatMap({ Identifier(bytes: $0) }),
            times.low == epoch
        else { return epoch }
        return min(epoch, times.high)
    }

    private mutating func set(_ count: Counter, since: UInt64) {
        guard count != .unset else { return }
        counters.put(Slot(field: .quantity, content: count)) { _ in true }
        let times = Identifier(high: since, low: count.epoch.time)
        overwrite(.countedSince, with: Register(stamp: count.epoch, value: .bytes(times.bytes)))
    }
}
