import Abuse
import Testing

@Suite("What a neighbour of bad input puts up with")
struct NeighbourRetryTests {
    @Test("Three answers of 503 are repeated, also if each push was saved after all, and no fourth")
    func unavailable() {
        var retries = Retries()
        for _ in 0..<3 {
            let steps = [retries.next(after: .unavailable), retries.next(after: .staleReplica)]
            #expect(steps == [.waitAndRepeat, .takeNewReplica])
        }
        let last = retries.next(after: .unavailable)
        #expect(last == .finish)
    }

    @Test("stale_replica is a failure unless a 503 came just before")
    func stale() {
        var retries = Retries()
        let answers: [Retries.Answer] = [.staleReplica, .unavailable, .staleReplica, .staleReplica]
        let steps = answers.map { retries.next(after: $0) }
        #expect(steps == [.finish, .waitAndRepeat, .takeNewReplica, .finish])
    }
}
