internal import ListCRDT
internal import Ring

/// Finds the documents whose copies differ, whatever the reason, and has them joined. Pure.
///
/// 1. Ask every shard for one sum for each partition. Where the home shards' sums are equal, their
///    copies are equal.
/// 2. Ask again a moment later. Sums also differ while a write is on its way; those are left out.
/// 3. Partition by partition, ask the homes for the marks of their documents, page by page.
/// 4. Join the documents whose marks differ: a read that all of these homes have to answer mends
///    each of them.
/// 5. A shard that is behind is told which partitions are equal on all three homes. From then on it
///    votes there again.
/// 6. A shard that is whole again takes no returns from devices, unless another home of its
///    partitions does: only two homes together can have lost a confirmed write.
///
/// A survey that fills shards for a change of the ring takes only the steps 1, 3 and 4.
final class Survey {
    enum Event {
        case answered(ShardID, SurveyResult)
        /// The join of a document has ended.
        case joined(DocumentID, isWhole: Bool)
        /// The time for which the survey wanted to wait is over.
        case alarm
    }

    enum Effect {
        /// Ask the shard. Answers to earlier questions are no longer wanted.
        case ask(ShardID, SurveyPayload)
        /// Tell the shard something that it does not answer.
        case tell(ShardID, SurveyPayload)
        /// Read the document from these shards, which mends them.
        case join(DocumentMark, homes: [ShardID])
        /// Send an alarm after this time, and none for earlier wishes.
        case wait(milliseconds: UInt64)
        /// The last report of a survey is its end.
        case report(SurveyReport)
    }

    private static let answerMilliseconds: UInt64 = 2_000
    private static let secondLookMilliseconds: UInt64 = 300
    private static let restMillisecondsMax: UInt64 = 5_000

    private enum Phase {
        /// Waits for the sums of these shards.
        case looking(Set<ShardID>)
        /// Waits until writes that were on their way have arrived.
        case pausing
        /// Waits for the marks of one partition's documents.
        case listing
        case joining
        case resting
        /// Waits for these shards to say whether they take returns.
        case closing(Set<ShardID>)
    }

    /// A partition that is compared document by document.
    private struct Comparison {
        let partition: Partition
        let homes: [ShardID]
        /// Whether no shard is missing in `homes`.
        let isComplete: Bool
        /// Everything up to this document is compared.
        var after = DocumentID.zero
        var pages: [ShardID: (marks: [DocumentMark], isEnd: Bool)] = [:]
        var waiting: ArraySlice<DocumentMark> = []
        /// How many documents are being joined, and since when.
        var joiningCount = 0
        var joiningSince: UInt64 = 0
        /// Whether this page was the last one.
        var isEnd = false
        /// Whether every difference found so far is mended.
        var isWhole = true
    }

    private let scope: SurveyScope
    private var table: PlacementTable { scope.table }
    private let present: [ShardID]
    private var phase = Phase.pausing
    private var sums: [ShardID: ShardSums] = [:]
    /// Partitions whose sums differed at the first look. Nil before that.
    private var suspects: Set<Partition>?
    private var left: [Partition] = []
    /// How many partitions could not be compared because a shard did not answer.
    private var unfinished = 0
    private var comparison: Comparison?
    /// Shards that this survey has made whole, and the shards that have said they take no returns.
    private var refilled: [(shard: ShardID, owner: Int64)] = []
    private var unharmed: Set<ShardID> = []
    /// Shards that were refilled and may still take returns: one may have got another owner before it
    /// was told, or another home was away. The next survey goes on with them.
    private(set) var unsettled: Set<ShardID>
    private var report = SurveyReport()
    /// When the next alarm is wanted. The core keeps it, so that earlier alarms can be told apart.
    var wakesAt: UInt64 = 0
    let beganAt: UInt64
    private var now: UInt64

    init(_ scope: SurveyScope, absent: Set<ShardID>, unsettled: Set<ShardID>, now: UInt64) {
        self.unsettled = unsettled
        self.scope = scope
        beganAt = now
        self.now = now
        present = scope.shards.filter { !absent.contains($0) }
    }

    func begin() -> [Effect] { look() }

    func handle(_ event: Event, now: UInt64) -> [Effect] {
        self.now = now
        switch (phase, event) {
        case (.looking(var awaited), .answered(let shard, let result)):
            guard awaited.remove(shard) != nil else { return [] }
            if case .sums(let found) = result { sums[shard] = found }
            phase = .looking(awaited)
            return awaited.isEmpty ? compareSums() : []
        case (.looking, .alarm): return compareSums()
        case (.pausing, .alarm): return look()
        case (.listing, .answered(let shard, .marks(let marks, let isEnd))):
            guard comparison?.homes.contains(shard) == true else { return [] }
            comparison?.pages[shard] = (marks, isEnd)
            return comparison?.pages.count == comparison?.homes.count ? compareMarks() : []
        case (.listing, .answered(let shard, _)): return giveUp([shard])
        case (.listing, .alarm):
            let silent = comparison?.homes.filter { comparison?.pages[$0] == nil }
            return giveUp(silent ?? [])
        case (.joining, .joined(_, let isWhole)): return joined(isWhole)
        case (.resting, .alarm): return joinMore()
        case (.closing(var awaited), .answered(let shard, let result)):
            guard awaited.remove(shard) != nil else { return [] }
            if result == .takesReturns(false) { unharmed.insert(shard) }
            phase = .closing(awaited)
            return awaited.isEmpty ? end() : []
        case (.closing, .alarm): return end()
        default: return []
        }
    }

    /// Goes on without shards that do not list their documents.
    private func giveUp(_ silent: [ShardID]) -> [Effect] {
        for shard in silent { sums[shard] = nil }
        comparison = nil
        unfinished += 1
        return nextPartition()
    }

    // MARK: - Sums

    private func look() -> [Effect] {
        sums = [:]
        phase = .looking(Set(present))
        return present.map { .ask($0, .sums) } + [.wait(milliseconds: Self.answerMilliseconds)]
    }

    private func compareSums() -> [Effect] {
        var (apart, alike): (Set<Partition>, Set<Partition>) = ([], [])
        for partition in Partition.all {
            let homes = scope.compared(in: partition, sums)
            let told = homes.compactMap { sums[$0]?.sums[Int(partition.number)] }
            if told.contains(where: { $0 != told[0] }) {
                apart.insert(partition)
            } else if told.count == homes.count {
                alike.insert(partition)
            }
        }
        let news = areWhole(alike)
        if suspects == nil, !apart.isEmpty, !scope.isFill {
            suspects = apart
            phase = .pausing
            return news + [.wait(milliseconds: Self.secondLookMilliseconds)]
        }
        left = apart.intersection(suspects ?? apart).sorted()
        return news + nextPartition()
    }

    /// Tells shards that are behind that these partitions are equal on all their homes.
    private func areWhole(_ partitions: Set<Partition>) -> [Effect] {
        if scope.isFill { return [] }
        return present.compactMap { shard in
            guard let told = sums[shard] else { return nil }
            let whole = told.behind.intersection(partitions)
            sums[shard]?.behind.subtract(whole)
            let lacking = told.behind.intersection(table.partitions(of: shard))
            if !lacking.isEmpty, lacking.isSubset(of: whole) {
                refilled.append((shard, told.owner))
            }
            return whole.isEmpty ? nil : .tell(shard, .whole(whole, owner: told.owner))
        }
    }

    // MARK: - Documents

    private func nextPartition() -> [Effect] {
        guard let partition = left.popLast() else { return close() }
        let all = scope.compared(in: partition, sums)
        let homes = all.filter { sums[$0] != nil }
        comparison = Comparison(
            partition: partition, homes: homes, isComplete: homes.count == all.count)
        return nextPage()
    }

    private func nextPage() -> [Effect] {
        guard let comparison else { return [] }
        phase = .listing
        self.comparison?.pages = [:]
        let question = SurveyPayload.marks(comparison.partition, after: comparison.after)
        return [.report(current())] + comparison.homes.map { .ask($0, question) }
            + [.wait(milliseconds: Self.answerMilliseconds)]
    }

    /// Compares the pages up to the first end of one that is not the partition's last.
    private func compareMarks() -> [Effect] {
        guard let pages = comparison?.pages.values else { return [] }
        let end = pages.compactMap { $0.isEnd ? nil : $0.marks.last?.document }.min()
        var copies: [DocumentID: [DocumentMark]] = [:]
        for mark in pages.lazy.flatMap(\.marks) where end.map({ mark.document <= $0 }) ?? true {
            copies[mark.document, default: []].append(mark)
        }
        let apart = copies.values.filter { $0.count < pages.count || Set($0).count > 1 }
        // A document without operations is nothing that another home could lack.
        let lacking = apart.compactMap { marks in marks.first { $0.hash != 0 } }
        comparison?.waiting = lacking.sorted { $0.document < $1.document }[...]
        comparison?.isEnd = end == nil
        comparison?.after = end ?? .zero
        report.documentsBehind += lacking.count
        return joinMore()
    }

    private func joined(_ isWhole: Bool) -> [Effect] {
        if isWhole {
            report.documentsBehind -= 1
            report.documentsMended += 1
        } else {
            comparison?.isWhole = false
        }
        comparison?.joiningCount -= 1
        guard let comparison, comparison.joiningCount == 0 else { return [] }
        phase = .resting
        // The clock may have been put back or forth.
        let took = min(now - min(now, comparison.joiningSince), Self.restMillisecondsMax)
        return [
            .report(current()),
            .wait(milliseconds: min(took * scope.restFactor, Self.restMillisecondsMax)),
        ]
    }

    private func joinMore() -> [Effect] {
        guard let comparison else { return [] }
        let next = comparison.waiting.prefix(scope.joinsMax)
        if next.isEmpty { return comparison.isEnd ? endPartition() : nextPage() }
        phase = .joining
        self.comparison?.waiting.removeFirst(next.count)
        self.comparison?.joiningCount = next.count
        self.comparison?.joiningSince = now
        return next.map { .join($0, homes: comparison.homes) }
    }

    private func endPartition() -> [Effect] {
        guard let comparison else { return [] }
        self.comparison = nil
        let isWhole = comparison.isWhole && comparison.isComplete
        return (isWhole ? areWhole([comparison.partition]) : []) + nextPartition()
    }

    // MARK: - Ending

    private func close() -> [Effect] {
        for shard in unsettled.subtracting(refilled.map(\.shard)).sorted() {
            guard let told = sums[shard], told.behind.isDisjoint(with: table.partitions(of: shard))
            else { continue }
            refilled.append((shard, told.owner))
        }
        if refilled.isEmpty { return end() }
        phase = .closing(Set(present))
        return present.map { .ask($0, .takesReturns) }
            + [.wait(milliseconds: Self.answerMilliseconds)]
    }

    private func end() -> [Effect] {
        unsettled = unsettled.union(refilled.map(\.shard)).subtracting(unharmed)
        let safe = refilled.filter { shard, _ in
            unsettled.contains(shard)
                && table.partitions(of: shard).allSatisfy { partition in
                    table.home(of: partition).allSatisfy { $0 == shard || unharmed.contains($0) }
                }
        }
        return safe.map { .tell($0, .refilled(owner: $1)) } + [.report(current(isOver: true))]
    }

    private func current(isOver: Bool = false) -> SurveyReport {
        report.partitionsLeft = unfinished + (isOver ? 0 : left.count + 1)
        report.shardsBehind = present.filter { shard in
            guard !scope.isFill, let behind = sums[shard]?.behind else { return false }
            return behind.contains { table.holders(of: $0).contains(shard) }
        }
        report.shardsUnseen = scope.shards.filter { sums[$0] == nil }
        report.isOver = isOver
        return report
    }
}
