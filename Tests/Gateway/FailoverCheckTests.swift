import Bus
internal import Gateway
import Redis
import Testing

@Suite("The check of a Redis that fails over")
struct FailoverCheckTests {
    private let a = RedisEndpoint(host: "a", port: 1)
    private let b = RedisEndpoint(host: "b", port: 2)

    @Test("It is content only if every primary would be replaced, and names what is missing")
    func judges() {
        var oneDead = FailoverReadiness(replicas: [a: 1])
        oneDead.broken = ["c:3"]
        var bothDead = FailoverReadiness(replicas: [a: 0])
        bothDead.broken = ["b:2", "c:3"]
        let cases: [(FailoverReadiness, Check.State, String)] = [
            (bothDead, .warning, "at a:1. Out of order: b:2 and c:3."),
            (oneDead, .warning, "The Redis at c:3 does not follow"),
            (.init(replicas: [a: 1, b: 2]), .ok, "a:1 (1) and b:2 (2)"),
            (.init(replicas: [a: 1, b: 0]), .warning, "follows the Redis at b:2."),
            (.init(replicas: [a: 2], silent: [b]), .warning, "No sentinel answers at b:2."),
            (
                .init(replicas: [a: 2], silent: [b], obstacle: "no quorum"), .warning,
                "no quorum. No sentinel answers at b:2."
            ),
        ]
        for (readiness, state, finding) in cases {
            let check = Check.failover(readiness)
            #expect(check.state == state && check.finding.contains(finding), "\(check)")
        }
    }
}
