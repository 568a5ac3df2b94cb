import Ring
import StorageReplica
import Testing

@Suite("When a shard is scrubbed")
struct ScrubScheduleTests {
    private static let pauses: [(pass: Duration?, pause: Duration)] = [
        (nil, .seconds(60)), (.milliseconds(100), .seconds(60)), (.seconds(2), .seconds(200)),
        (.seconds(86_400), .seconds(7 * 86_400)),
    ]

    @Test("After 100 times the last pass, from a minute to a week", arguments: pauses)
    func again(pass: Duration?, pause: Duration) throws {
        let shard = try #require(ShardID("s1"))
        let now = ContinuousClock.now
        var schedule = ScrubSchedule()
        schedule.pause(shard, afterPassOf: pass, at: now)
        #expect(!schedule.isDue(shard, at: now + pause - .milliseconds(1)))
        #expect(schedule.isDue(shard, at: now + pause))
    }

    @Test("At once when a worker gets it, also for the second time")
    func atOnce() throws {
        let shard = try #require(ShardID("s1"))
        let now = ContinuousClock.now
        var schedule = ScrubSchedule()
        #expect(schedule.isDue(shard, at: now))
        schedule.pause(shard, afterPassOf: .seconds(2), at: now)
        schedule.keep(only: [shard])
        #expect(!schedule.isDue(shard, at: now))
        schedule.keep(only: [])
        #expect(schedule.isDue(shard, at: now))
    }
}
