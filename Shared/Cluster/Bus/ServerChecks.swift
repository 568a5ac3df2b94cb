/// Judges what the instances tell of themselves and of their servers. Pure.
package struct ServerChecks: Sendable {
    private let instances: [Instance]
    /// Sorted by the instances' names.
    private let told: [(name: String, facts: InstanceFacts)]
    /// Sorted by zone.
    private let postgres: [(zone: String, facts: InstanceFacts.Postgres)]
    private let machines: MachineChecks
    private let now: UInt64

    package init(_ instances: [Instance], _ facts: [String: InstanceFacts], now: UInt64) {
        self.instances = instances
        self.now = now
        machines = MachineChecks(instances, facts)
        told = facts.sorted { $0.key < $1.key }.map { ($0, $1) }
        postgres = Dictionary(told.flatMap(\.facts.postgres).map { ($0, $1) }) { $1 }
            .sorted { $0.key < $1.key }.map { ($0, $1) }
    }

    package var services: Check {
        let troubles = machines.troubles
        guard troubles.isEmpty else {
            return .fault(
                "services", troubles.map(\.what).joined(separator: " "),
                Set(troubles.map(\.todo)).sorted().joined(separator: ". "))
        }
        let missing = Instance.programs.filter { program in
            !instances.contains { $0.role == program.role }
        }
        guard missing.isEmpty else {
            let findings = missing.map { "No \($0.role) runs: \($0.without)." }
            return .fault("services", findings.joined(separator: " "), Instance.programAdvice)
        }
        let silent = Dictionary(told.flatMap(\.facts.silentZones).map { ($0, $1) }) { $1 }
        guard let first = silent.min(by: { $0.key < $1.key }) else {
            return .ok("services", "All five services run, and reach their servers.")
        }
        return .fault(
            "services",
            "The Postgres of \(silent.keys.sorted().listed) cannot be used. \(first.value)",
            "Start it, or correct LARDER_POSTGRES_URLS.")
    }

    package var settings: [Check] {
        [commits, clocks, durability, eviction, versions, backup] + redisLimits + damage + checksums
            + scrubs
    }

    /// Empty unless one is reached, or nearly.
    private var redisLimits: [Check] {
        let refused = Dictionary(uniqueKeysWithValues: told).compactMapValues(\.refusedConnections)
        if let trouble = InstanceFacts.trouble(ofConnections: refused) {
            return [.fault("connections", trouble.what, trouble.todo)]
        }
        let use = told.lazy.compactMap(\.facts.redisUse).first
        let limits = [
            ("connections", use?.connectionsPercent, RedisPlan.connectionsAdvice),
            ("memory", use?.memoryPercent, RedisPlan.memoryAdvice),
        ]
        return limits.compactMap { name, percent, advice in
            percent.map {
                .warning(
                    name, "Within the last 20 s, Redis used \($0) % of the \(name) that it allows.",
                    advice)
            }
        }
    }

    /// Empty unless they are off.
    private var checksums: [Check] {
        let off = postgres.filter { $0.facts.hasChecksums == false }.map(\.zone)
        if off.isEmpty { return [] }
        return [
            .warning(
                "checksums",
                "The Postgres of \(off.listed) has no data checksums, so the scrub can miss damage.",
                "Stop one server at a time, and run on its data folder: pg_checksums --enable")
        ]
    }

    /// Empty unless one does not finish.
    private var scrubs: [Check] {
        let unfinished = told.flatMap { name, facts in
            (facts.unfinishedScrubs ?? [:]).map { (shard: $0.key, reason: $0.value, worker: name) }
        }.sorted { $0.shard < $1.shard }
        guard let first = unfinished.first else { return [] }
        let host = instances.first { $0.name == first.worker }?.host ?? ""
        return [
            .warning(
                "scrub",
                "The scrub of \(unfinished.map(\.shard).listed) does not finish. \(first.reason)",
                "Damage goes unnoticed meanwhile. Read the log of \(first.worker) on \(host), and that of its Postgres."
            )
        ]
    }

    /// Empty unless there is some: a scrub that has found nothing may not have ended yet.
    private var damage: [Check] {
        let damaged: [String: String] = told.compactMap(\.facts.damagedShards).reduce([:]) {
            $0.merging($1) { $1 }
        }
        return InstanceFacts.trouble(ofDamage: damaged).map { [.fault("damage", $0.what, $0.todo)] }
            ?? []
    }

    private var commits: Check {
        let failing = Dictionary(told.flatMap(\.facts.failingCommits).map { ($0, $1) }) { $1 }
        return InstanceFacts.trouble(ofCommits: failing).map {
            .fault("commits", $0, InstanceFacts.commitAdvice)
        } ?? .ok("commits", "No shard's last commit was refused.")
    }

    private var clocks: Check {
        let all =
            told.map { ($0.name, $0.facts.secondsAhead) }
            + postgres.map { ("the Postgres of \($0.zone)", $0.facts.secondsAhead) }
        let wrong = all.filter { $1 != 0 }.map {
            "\($0) is \(abs($1)) s \($1 > 0 ? "ahead" : "behind")"
        }
        if wrong.isEmpty { return .ok("clocks", "All clocks are within 2 s of Redis' clock.") }
        return .fault(
            "clocks", "Compared with Redis' clock, \(wrong.listed).",
            "Turn on time synchronisation on these machines and on that of Redis: timedatectl set-ntp true"
        )
    }

    private var durability: Check {
        if postgres.isEmpty { return unknown("durability", from: "storage-replica") }
        let off = postgres.filter { !$0.facts.unsafe.isEmpty }
        if off.isEmpty { return .ok("durability", "Every commit waits for the disk.") }
        let settings = Set(off.flatMap(\.facts.unsafe)).sorted().listed
        return .fault(
            "durability",
            "The Postgres of \(off.map(\.zone).listed) has \(settings) off: a power cut can lose confirmed edits.",
            "Set \(settings) to on in postgresql.conf, and reload it.")
    }

    private var eviction: Check {
        guard let policy = told.lazy.compactMap(\.facts.evictionPolicy).first else {
            return unknown("eviction", from: "ring-router")
        }
        return RedisMemory.danger(ofPolicy: policy).map {
            .fault("eviction", $0, RedisMemory.policyAdvice)
        } ?? .ok("eviction", "Redis has the eviction policy \(policy).")
    }

    private var versions: Check {
        let larder = Set(told.map(\.facts.version)).sorted()
        let servers = [
            ("Postgres", Set(postgres.map(\.facts.version)).sorted(), [14]),
            ("Redis", Set(told.compactMap(\.facts.redisVersion)).sorted(), [6, 2]),
        ].filter { !$0.1.isEmpty }
        let finding =
            (["Larder \(larder.listed)"] + servers.map { "\($0.0) \($0.1.listed)" })
            .joined(separator: "; ") + "."
        for (name, versions, least) in servers {
            let numbers = versions.map { $0.split { !$0.isNumber }.compactMap { Int($0) } }
            guard numbers.contains(where: { $0.lexicographicallyPrecedes(least) }) else { continue }
            let wanted = least.map(String.init).joined(separator: ".")
            return .fault("versions", finding, "Upgrade \(name) to \(wanted) or later.")
        }
        guard larder.count > 1 else { return .ok("versions", finding) }
        return .warning("versions", finding, "Finish the upgrade: restart the older services.")
    }

    private var backup: Check {
        BackupStatus(told.map(\.facts), now: now)?.check
            ?? unknown("backup", from: "storage-replica")
    }

    private func unknown(_ name: String, from role: String) -> Check {
        .warning(name, "No \(role) has told.", "See that one of this version runs, and ask again.")
    }
}
