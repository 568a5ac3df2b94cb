import Abuse
import Bus
import Foundation
import ListCRDT
import Redis
import SyncProtocol
import TestStack
import TestSupport
import Testing

extension Stack {
    /// Waits until the gateway's last words on these streams and queues say where it sends.
    fileprivate func awaitSending(to way: String, of names: String...) async throws {
        try await eventually(within: .seconds(30), every: .milliseconds(100), "it sends to \(way)")
        {
            let sinceStart =
                log(of: "gateway").components(separatedBy: "starting process").last ?? ""
            let lines = sinceStart.split(separator: "\n").filter {
                $0.contains("Sending to")
            }
            return names.allSatisfy { name in
                lines.last { $0.contains(name) }?.contains(way) == true
            }
        }
    }

    /// How many jobs each part has ever had.
    func jobsInParts(of queue: String) async throws -> [Int] {
        var counts: [Int] = []
        for ending in ClusterParts.endings {
            counts.append(Int(try await askRedis("GET", "bull:{\(queue).\(ending)}:id")) ?? 0)
        }
        return counts
    }

    fileprivate func entriesInRingParts() async throws -> [Int] {
        var counts: [Int] = []
        for part in Keys.ringParts { counts.append(Int(try await askRedis("XLEN", part)) ?? 0) }
        return counts
    }

    fileprivate func jobs(_ words: String...) async throws -> [String: Any] {
        let result = try await larder(["jobs"] + words + ["--json"])
        try #require(result.status == 0, "\(result.errors)")
        return try #require(
            JSONSerialization.jsonObject(with: Data(result.output.utf8)) as? [String: Any])
    }

    fileprivate func idsOfSync(_ state: String, limit: Int = 100, offset: Int = 0) async throws
        -> [String]
    {
        let found = try await jobs(
            "find", "sync", "--state", state, "--limit", "\(limit)", "--offset", "\(offset)")
        return (found["jobs"] as? [[String: Any]] ?? []).compactMap { $0["id"] as? String }
    }

    fileprivate func countOfSync(_ state: String) async throws -> Int? {
        let queues = try await jobs("list")["queues"] as? [[String: Any]]
        return queues?.first { $0["queue"] as? String == "sync" }?[state] as? Int
    }
}

extension Integration {
    @Suite("The parts of streams and queues in a cluster")
    struct PartsTests {
        @Test(
            "Parts lie in different sixths of the slots",
            arguments: [Keys.ring + ":", "sync.", "bulk."])
        func slots(name: String) {
            let slots = ClusterParts.endings.map { RedisSlot.of(Array((name + $0).utf8)) }
            #expect(slots.map { $0 * 6 / RedisSlot.count }.sorted() == Array(0..<6))
        }

        @Test("They are all used, and are one queue to operators")
        func use() async throws {
            var layout = Stack.Layout()
            (layout.redisGroup, layout.shards, layout.workers) = (.cluster, 3, 1)
            try await Stack.run(layout) { stack in
                let group = try #require(stack.redisGroup)
                let names = try await stack.askRedis("HKEYS", Keys.inCluster(Keys.instances))
                let busy = names.matches(of: /(?:gateway|ring-router)-\w+/).map {
                    String($0.output)
                }
                #expect(busy.count == 2)
                for name in busy {
                    #expect(
                        try await group.primary(of: Keys.reply(name))
                            != group.primary(of: Keys.changes))
                }

                try await stack.awaitSending(to: "the parts", of: Keys.ring, "sync", "bulk")
                let before = try await stack.entriesInRingParts()
                let ada = try await Person.registered("ada", at: stack)
                let lists = try await editAll(by: ada, stack)
                #expect(zip(try await stack.entriesInRingParts(), before).allSatisfy(>))
                #expect(try await stack.jobsInParts(of: "sync").allSatisfy { $0 > 0 })
                #expect(try await stack.jobsInParts(of: "bulk").count { $0 > 0 } == 1)
                #expect(
                    try await stack.larder("tail", "--past").output.contains("→ ring:part-5of6"))

                try await lookThroughStudio(at: lists[0], stack)

                try await operate(ada, stack)

                try await miscount(stack)
            }
        }

        private func lookThroughStudio(at list: DocumentID, _ stack: Stack) async throws {
            let studio = try await RunningStudio(stack)
            defer { studio.stop() }
            func tail(_ filter: String = "") async throws -> [[String: Any]] {
                let answer = try await studio.get("tail?stream=\(Keys.ring)\(filter)")
                return try #require(answer.json["lines"] as? [[String: Any]])
            }
            let keys = try await tail().compactMap { $0["key"] as? String }
            #expect(Keys.ringParts.allSatisfy { part in keys.contains { $0.hasPrefix(part) } })
            // The oldest is the push that made the list, which has been answered.
            let push = try await tail("&document=\(list.hex)&text=write").last
            let trace = try #require((push?["traces"] as? [String])?.first)
            let spans = try await studio.get("trace?trace=\(trace)").json["spans"]
            let depths = (spans as? [[String: Any]] ?? []).compactMap { $0["depth"] as? Int }
            #expect(Set(depths) == [0, 1, 2])
        }

        /// Lets Redis count entries as unread that were read, as it may after a failover.
        private func miscount(_ stack: Stack) async throws {
            let part = Keys.ringParts[0]
            _ = try await stack.askRedis(
                "XGROUP", "SETID", part, Keys.ringGroup, "$", "ENTRIESREAD", "0")
            #expect(try await stack.askRedis("XINFO", "GROUPS", part).contains(/lag\n[1-9]/))
            try await eventually(within: .seconds(30), every: .milliseconds(100), "nothing waits") {
                try await stack.larder("ring", "status").output.contains(/\b0 requests and 0 jobs/)
            }
        }

        /// Makes a list for each part of `sync`, the last by a large sync, and waits until all are
        /// announced.
        private func editAll(by person: Person, _ stack: Stack) async throws -> [DocumentID] {
            let lists = try await push(by: person, stack)
            try await awaitAnnouncement(of: lists, stack)
            #expect(
                await stack.metrics(of: "gateway").contains(
                    #"larder_bulk_requests_total{way="direct"} 0\#n"#))
            return lists
        }

        private func push(by person: Person, _ stack: Stack, isLastLarge: Bool = true) async throws
            -> [DocumentID]
        {
            var lists: [DocumentID] = []
            while lists.count < ClusterParts.count {
                let list = DocumentID(high: .random(in: 0 ... .max), low: 2)
                guard ClusterParts.index(for: list.bytes) == lists.count else { continue }
                lists.append(list)
                var device = RawDevice(list: list, of: person.id)
                device.found(
                    "list", owner: person.id, named: person.name, now: currentMilliseconds())
                for number in 1...(isLastLarge && lists.count == ClusterParts.count ? 100 : 1) {
                    device.add("item \(number)", now: currentMilliseconds())
                }
                let answer = try await person.sync(device.request().encoded(), at: stack)
                #expect(
                    try SyncResponse(decoding: answer?.body ?? []).documents.first?.status == .ok)
            }
            return lists
        }

        private func awaitAnnouncement(of lists: [DocumentID], _ stack: Stack) async throws {
            try await eventually(
                within: .seconds(30), every: .milliseconds(100), "all is announced"
            ) {
                let changes = try await stack.askRedis("XRANGE", Keys.changes, "-", "+")
                return lists.allSatisfy { changes.contains($0.hex) }
            }
        }

        private func operate(_ person: Person, _ stack: Stack) async throws {
            try await stack.end("sync-batcher", SIGTERM)
            let lists = try await push(by: person, stack, isLastLarge: false)
            var ids: [String] = []
            try await eventually(
                within: .seconds(30), every: .milliseconds(100), "each part has a job"
            ) {
                ids = try await stack.idsOfSync("wait")
                return try await stack.countOfSync("waiting") == ids.count
                    && ClusterParts.endings.allSatisfy { ending in
                        ids.contains { $0.hasPrefix("sync.\(ending):") }
                    }
            }
            // A gateway that stops has queued all its changes.
            try await stack.end("gateway", SIGTERM)
            ids = try await stack.idsOfSync("wait")
            #expect(try await stack.idsOfSync("wait", limit: 3, offset: 2) == Array(ids[2..<5]))
            #expect(try await stack.jobs("show", "sync", ids[3])["id"] as? String == ids[3])

            _ = try await stack.askRedis("HSET", "bull:{sync.part-1of6}:99999", "name", "announce")
            _ = try await stack.askRedis("ZADD", "bull:{sync.part-1of6}:failed", "1", "99999")
            #expect(try await stack.idsOfSync("failed") == ["sync.part-1of6:99999"])
            let removed = try await stack.jobs("remove", "sync", "sync.part-1of6:99999")
            #expect(removed["jobs"] as? [String] == ["sync.part-1of6:99999"])

            _ = try await stack.jobs("pause", "sync")
            try stack.start("sync-batcher")
            try stack.start("gateway")
            // Otherwise later changes of a list could overtake those that wait in its part.
            try await stack.awaitSending(to: "the parts", of: "sync")
            try await eventually(
                within: .seconds(30), every: .milliseconds(100), "the metric has their sum"
            ) {
                await stack.metrics(of: "sync-batcher").contains(
                    #"larder_jobs_waiting{queue="sync"} \#(ids.count)"#)
            }
            #expect(try await stack.countOfSync("paused") == ids.count)
            _ = try await stack.jobs("resume", "sync")
            try await awaitAnnouncement(of: lists, stack)
            try await stack.awaitReady("gateway")
            try await stack.awaitSending(to: "the parts", of: Keys.ring, "sync", "bulk")

            // As a tool does that knows no parts.
            _ = try await stack.askRedis("HSET", "bull:{sync}:meta", "paused", "1")
            try await stack.awaitSending(to: "the plain name", of: "sync")
            _ = try await stack.jobs("resume", "sync")
            try await stack.awaitSending(to: "the parts", of: "sync")
        }
    }
}
