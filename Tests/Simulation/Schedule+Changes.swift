internal import Ring
internal import TestSupport

extension Schedule {
    /// The same schedule with one or two changes of the ring, and faults that belong to them. Its own
    /// faults may now hit new shards.
    package func withChanges() -> Schedule {
        var dice = SeededRandom(seed: seed ^ 0xC4A9_6E50_0000_0000)
        var numbers = Array(0..<RingLayout.shardCount)
        for place in 0..<5 where !restoresAll && dice.below(4) == 0 {
            numbers.swapAt(place, 5 + dice.below(RingLayout.shardCount - 5))
        }
        var deeds = steps.map { ($0.atMilliseconds, $0.deed.renumbered(numbers)) }
        // A restore needs the table of its backup, so the change comes when it has been noticed.
        let restored = steps.first(where: \.deed.restoresAll).map { Int($0.atMilliseconds) + 700 }
        let last = Int(steps.last?.atMilliseconds ?? 0)
        var time = restored ?? dice.below(last * 3 / 4)
        for _ in 0..<(dice.below(5) == 0 ? 2 : 1) {
            deeds += dice.change(at: time, isLarge: movesAllPartitions).map { (UInt64($0), $1) }
            time += 700 + dice.below(1_000)
        }
        return Schedule(
            seed: seed, deeds,
            healsAtMilliseconds: max(healsAtMilliseconds, (deeds.map(\.0).max() ?? 0) + 2_000),
            workers: workerCount)
    }
}

extension Schedule {
    /// The same schedule, in which one server dies before or during the change: for good, or in one
    /// of five for seconds. No shard loses its data besides, so every partition keeps a quorum.
    func withDeath() -> Schedule {
        var dice = SeededRandom(seed: seed ^ 0xDEAD_0000_0000_0000)
        let kept = steps.filter {
            switch $0.deed {
            case .fault(.restoreAll, _), .fault(.restore, _), .fault(.empty, _): false
            default: true
            }
        }
        let change = steps.first { if case .fault(.change, _) = $0.deed { true } else { false } }
        let time = max(0, Int(change?.atMilliseconds ?? 0) - 100 + dice.below(700))
        let death = Step.Deed.fault(
            .death(shard: dice.below(RingLayout.shardCount)),
            milliseconds: dice.below(5) == 0 ? UInt64(2_500 + dice.below(3_000)) : 0)
        return Schedule(
            seed: seed, kept.map { ($0.atMilliseconds, $0.deed) } + [(UInt64(time), death)],
            healsAtMilliseconds: healsAtMilliseconds, workers: workerCount)
    }
}

extension SeededRandom {
    fileprivate mutating func change(at time: Int, isLarge: Bool) -> [(Int, Step.Deed)] {
        // The last target moves every partition three times.
        let isAllNew = below(isLarge ? 5 : 25) == 0
        let begin = Step.Fault.change(
            target: isAllNew ? RingLayout.targetCount - 1 : below(RingLayout.targetCount - 1),
            groupSize: below(8) > 0 || isAllNew ? 256 : isLarge ? RingChange.groupSize : 4)
        let others: [Step.Fault] = [
            .pauseChange, .cancelChange, .rivals, .down(shard: below(RingLayout.shardCount)),
            .backUpRing, .cut(.shard(below(RingLayout.shardCount))), .loss(percent: 5 + below(25)),
        ]
        var deeds = [(time, Step.Deed.fault(begin, milliseconds: 0))]
        if below(3) == 0 { deeds.append((time, .fault(.slowOrders, milliseconds: 2_000))) }
        for fault in others where below(4) == 0 {
            deeds.append(
                (time + below(600), .fault(fault, milliseconds: UInt64(50 + below(1_400)))))
        }
        return deeds
    }
}

extension Step.Deed {
    var restoresAll: Bool { if case .fault(.restoreAll, _) = self { true } else { false } }

    fileprivate func renumbered(_ numbers: [Int]) -> Step.Deed {
        guard case .fault(let fault, let milliseconds) = self else { return self }
        let other: Step.Fault =
            switch fault {
            case .cut(.shard(let shard)): .cut(.shard(numbers[shard]))
            case .pause(let shard): .pause(shard: numbers[shard])
            case .crash(let shard, let isCommitted):
                .crash(shard: numbers[shard], isCommitted: isCommitted)
            case .backup(let shard): .backup(shard: numbers[shard])
            case .restore(let shard): .restore(shard: numbers[shard])
            case .empty(let shard): .empty(shard: numbers[shard])
            default: fault
            }
        return .fault(other, milliseconds: milliseconds)
    }
}
