import Bus
import Redis
import Ring
import RingRouter
import Testing

@Suite("Resting from surveys")
struct SurveyRestTests {
    private static let same = RedisValue.integer(1)

    private func board(_ pause: SurveyBoard.Sight.Pause?, at: UInt64, behind: Int = 0)
        -> SurveyBoard.Sight
    {
        var report = SurveyReport()
        (report.isOver, report.milliseconds, report.documentsBehind) = (true, 500, behind)
        return .init(pause: pause, latest: (report, at))
    }

    /// It has seen the same reports since 1,000, and the rest since 7,000.
    private func resting() -> SurveyRest {
        var rest = SurveyRest()
        #expect(rest.step(reports: Self.same, board: board(nil, at: 0), now: 1_000) == nil)
        #expect(rest.step(reports: Self.same, board: board(.short, at: 6_000), now: 6_100) == .rest)
        #expect(rest.step(reports: Self.same, board: board(.rest, at: 6_100), now: 7_000) == nil)
        return rest
    }

    @Test("No rest follows a survey that began before the last change, or that found something")
    func noRest() {
        var rest = SurveyRest()
        #expect(rest.step(reports: Self.same, board: board(.short, at: 900), now: 1_000) == nil)
        #expect(rest.step(reports: Self.same, board: board(.short, at: 1_400), now: 2_000) == nil)
        let behind = board(.short, at: 6_000, behind: 1)
        #expect(rest.step(reports: Self.same, board: behind, now: 6_100) == nil)
    }

    @Test("A commit, or not knowing, ends the rest", arguments: [RedisValue.integer(2), nil])
    func change(reports: RedisValue?) {
        var rest = resting()
        #expect(rest.step(reports: reports, board: board(.rest, at: 6_100), now: 8_000) == .wake)
    }

    @Test("A rest is renewed, but not for ever; a router that has just come ends it")
    func time() {
        var rest = resting()
        #expect(rest.step(reports: Self.same, board: board(.rest, at: 6_100), now: 27_000) == .rest)
        let late = 7_000 + SurveyRest.millisecondsMax
        #expect(rest.step(reports: Self.same, board: board(.rest, at: late), now: late) == .wake)
        var new = SurveyRest()
        #expect(new.step(reports: Self.same, board: board(.rest, at: 6_100), now: 8_000) == .wake)
    }
}
