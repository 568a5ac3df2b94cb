import Bus
import Testing

@Suite("A deadline timer", .timeLimit(.minutes(1)))
struct DeadlineTimerTests {
    @Test("It fires when the time has come, not before")
    func fires() async {
        let timer = DeadlineTimer()
        let time = BusClock.now + 30
        timer.set(at: time)
        #expect(await timer.wait())
        #expect(BusClock.now >= time)
    }

    @Test(
        "Of several times the earliest counts, in whatever order they are set",
        arguments: [[60_000, 20], [20, 60_000]])
    func earliest(pauses: [UInt64]) async {
        let (timer, another) = (DeadlineTimer(), DeadlineTimer())
        let now = BusClock.now
        for pause in pauses { timer.set(at: now + pause) }
        // If the timer kept only the later time, the other timer would fire first.
        another.set(at: now + 900)
        let first = await withTaskGroup(of: String.self) { group in
            for (name, timer) in [("timer", timer), ("another", another)] {
                group.addTask { await timer.wait() ? name : "nobody" }
            }
            return await group.next()
        }
        #expect(first == "timer")
        #expect(BusClock.now >= now + 20)
    }

    @Test(
        "A time that is over fires at once; one that is far away fires early, so that a changed wall clock is noticed"
    )
    func bounds() async {
        let timer = DeadlineTimer()
        timer.set(at: 0)
        #expect(await timer.wait())
        timer.set(at: .max - 1)
        #expect(await timer.wait())
    }

    @Test("Set again after it fired, it fires again")
    func again() async {
        let timer = DeadlineTimer()
        for _ in 0..<3 {
            let time = BusClock.now + 5
            timer.set(at: time)
            #expect(await timer.wait())
            #expect(BusClock.now >= time)
        }
    }

    @Test("Who waits and is cancelled is told so")
    func cancelled() async {
        let timer = DeadlineTimer()
        let waiting = Task { await timer.wait() }
        waiting.cancel()
        #expect(await !waiting.value)
    }
}
