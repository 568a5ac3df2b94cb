/// What an operation records beside its changes, so that `reconcileAmounts` can tell who saw what.
extension Fields {
    mutating func prepareAmount(for changes: [FieldChange]) {
        convertCount(for: changes)
        keepAmendment(before: changes)
    }

    mutating func finishAmount(after before: Fields) {
        keepUntick(of: before)
        keepTickedTarget(of: before)
    }

    mutating func moveTarget(to target: Int64, stamp: Stamp) {
        guard quantity.epoch <= stamp else { return }
        set(Counter(epoch: stamp, base: target, shares: quantity.shares), since: countedSince)
    }

    /// A target that is moved to a finer unit takes each share along, so that what others take in
    /// the former unit meanwhile can be joined with it.
    private mutating func convertCount(for changes: [FieldChange]) {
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
    private mutating func keepAmendment(before changes: [FieldChange]) {
        guard !isAmountUndone, let last = register(.amendedBy) else { return }
        for case .set(.amendedBy, let value) in changes
        where changes.contains(.add(.amendments, 1))
            || ChangeSignature(lastIn: value) == ChangeSignature(lastIn: last.value)
        {
            overwrite(.amendedBefore, with: Register(stamp: last.stamp, value: .null))
        }
    }

    /// If a raise reopens this tick, the untick before it still overrules earlier ticks.
    private mutating func keepUntick(of before: Fields) {
        guard isTicked, !before.isTicked, counter(.amendments) != nil,
            let untick = before.register(.checked)
        else { return }
        overwrite(.unticked, with: untick)
    }

    /// A tick still settles what it saw after its item's amount was lowered.
    private mutating func keepTickedTarget(of before: Fields) {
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

}
