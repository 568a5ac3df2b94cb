import Bus
import Testing

@Suite("Checks of servers that tests cannot start")
struct ServerChecksTests {
    private func check(_ name: String, postgres: String, ahead: Int64 = 0, redis: String) -> Check?
    {
        var facts = InstanceFacts()
        facts.postgres["z1"] = .init(
            version: postgres, unsafe: [], secondsAhead: ahead, backedUp: nil)
        facts.redisVersion = redis
        let one = Instance(name: "one", role: "storage-replica", address: "", sinceMilliseconds: 0)
        return ServerChecks([one], ["one": facts], now: 0).settings.first { $0.name == name }
    }

    @Test(
        "Versions are compared as numbers",
        arguments: [
            ("14.0", "6.2.0", nil), ("18beta1", "10.0.1", nil),
            ("9.6.24", "7.0.15", "Upgrade Postgres to 14 or later."),
            ("15.1", "6.0.16", "Upgrade Redis to 6.2 or later."),
        ])
    func versions(postgres: String, redis: String, advice: String?) throws {
        #expect(try #require(check("versions", postgres: postgres, redis: redis)).advice == advice)
    }

    @Test("Missing checksums and a scrub that does not finish are warnings")
    func unnoticedDamage() {
        var facts = InstanceFacts()
        facts.postgres["z1"] = .init(version: "15", unsafe: [], secondsAhead: 0, backedUp: nil)
        func states() -> [Check.State] {
            ServerChecks([], ["one": facts], now: 0).settings
                .filter { ["checksums", "scrub"].contains($0.name) }.map(\.state)
        }
        #expect(states().isEmpty)
        facts.postgres["z1"]?.hasChecksums = false
        facts.unfinishedScrubs = ["s1": "It is interrupted."]
        #expect(states() == [.warning, .warning])
    }

    @Test("A Postgres server's wrong clock is named")
    func clock() {
        let found = check("clocks", postgres: "15", ahead: -90, redis: "7")?.finding
        #expect(found == "Compared with Redis' clock, the Postgres of z1 is 90 s behind.")
    }
}
