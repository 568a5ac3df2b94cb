import Ring
import StorageReplica
import Testing

@Suite("Scrubs that do not finish")
struct ScrubProgressTests {
    @Test("One is reported after three interruptions or two days, until it finishes")
    func unfinished() throws {
        let interrupted = try #require(ShardID("s1"))
        let slow = try #require(ShardID("s2"))
        let now = ContinuousClock.now
        var progress = ScrubProgress()
        progress.begin(slow, at: now)
        for _ in 1...3 {
            #expect(progress.unfinished(at: now).isEmpty)
            progress.begin(interrupted, at: now)
            progress.interrupt(interrupted, reason: "timeout")
        }
        #expect(
            progress.unfinished(at: now) == ["s1": "It is interrupted again and again: timeout"])

        progress.finish(interrupted)
        let later = now + .seconds(49 * 3_600)
        #expect(progress.unfinished(at: later) == ["s2": "It has run for more than 48 hours."])
        progress.keep(only: [interrupted])
        #expect(progress.unfinished(at: later).isEmpty)
    }
}
