package import Bus
package import Redis
internal import Ring

/// Decides when routers need not survey the ring: what a survey has found holds until a shard
/// commits something or gets another owner. Pure.
package struct SurveyRest: Sendable {
    package enum Step: Sendable { case rest, wake }

    /// After this long there is a survey all the same, for damage that no owner reports.
    package static let millisecondsMax: UInt64 = 15 * 60_000

    private var reports: RedisValue?
    private var changedAt: UInt64 = 0
    private var restingSince: UInt64?

    package init() {}

    /// - Parameter reports: what the shards' owners report. Nil if that is unknown, or a shard has
    ///   no owner.
    package mutating func step(reports: RedisValue?, board: SurveyBoard.Sight, now: UInt64)
        -> Step?
    {
        if reports == nil || reports != self.reports { changedAt = now }
        self.reports = reports
        restingSince = board.pause == .rest ? restingSince ?? now : nil
        guard board.pause != nil, let (report, at) = board.latest else { return nil }
        guard let restingSince else {
            let began = at - min(at, report.milliseconds)
            return report.isWhole && began > changedAt ? .rest : nil
        }
        if changedAt >= restingSince || now < restingSince { return .wake }
        if now - restingSince >= Self.millisecondsMax { return .wake }
        return now - min(now, at) >= SurveyBoard.restMilliseconds / 2 ? .rest : nil
    }
}
