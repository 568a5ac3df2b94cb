import Abuse
import Bus
import Foundation
import JobQueue
import ListCRDT
import Logging
import Redis
import Ring
import SyncProtocol
import TestStack
import TestSupport
import Testing

extension Stack {
    /// Has the next job of a schedule run now, and returns its result.
    func runUpkeep(_ name: String) async throws -> String {
        var due = ""
        try await eventually(within: .seconds(40), "\(name) is scheduled") {
            due = try await askRedis("ZSCORE", "bull:upkeep:repeat", name)
            return !due.isEmpty
        }
        let id = "repeat:\(name):\(due)"
        // It may just have become due by itself.
        try await larder("jobs", "promote", "upkeep", id)
        var result = ""
        try await eventually(within: .seconds(60), every: .milliseconds(100), "\(id) is done") {
            result = try await askRedis("HGET", "bull:upkeep:\(id)", "returnvalue")
            return !result.isEmpty
        }
        return result
    }

    fileprivate func count(_ series: String, of service: String) async -> Int {
        let line = await metrics(of: service).split(separator: "\n").first { $0.hasPrefix(series) }
        return line?.split(separator: " ").last.flatMap { Double($0) }.map(Int.init) ?? 0
    }

    /// How many syncs have unfinished jobs on the queue `bulk`.
    fileprivate func queuedSyncs() async throws -> Int {
        var traces: Set<UInt64> = []
        for id in 1...(Int(try await askRedis("GET", "bull:bulk:id")) ?? 1) {
            let data = try await askRedis("HGET", "bull:bulk:\(id)", "data")
            if !data.isEmpty {
                traces.formUnion(try BulkJob(json: data).envelope.parts.map(\.trace))
            }
        }
        return traces.count
    }

    fileprivate func bulkRequests(_ way: String) async -> Int {
        await count(#"larder_bulk_requests_total{way="\#(way)"}"#, of: "gateway")
    }
}

extension Integration {
    @Suite("Large syncs and upkeep")
    struct BulkTests {
        private func backlog(_ name: String, of person: Person, in list: String) throws -> RawDevice
        {
            var device = RawDevice(list: try #require(DocumentID(hex: list)), of: person.id)
            for number in 1...100 { device.add("\(name) \(number)", now: currentMilliseconds()) }
            return device
        }

        private func push(_ device: RawDevice, by person: Person, _ stack: Stack) async throws
            -> SyncStatus?
        {
            var request = device.request()
            request.documents[0].acknowledgedCounter = .max
            let answer = try await person.sync(request.encoded(), at: stack)
            return try SyncResponse(decoding: answer?.body ?? []).documents.first?.status
        }

        @Test(
            "They go through the sync-batchers, and are saved as well when the queue is paused or its worker dies"
        )
        func ways() async throws {
            var layout = Stack.Layout()
            (layout.shards, layout.workers) = (3, 1)
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                let list = try await ana.newList("Party")
                var small = RawDevice(list: try #require(DocumentID(hex: list)), of: ana.id)
                small.add("small", now: currentMilliseconds())
                #expect(try await push(small, by: ana, stack) == .ok)
                #expect(await stack.bulkRequests("queue") + stack.bulkRequests("direct") == 0)

                let first = try backlog("first", of: ana, in: list)
                #expect(try await push(first, by: ana, stack) == .ok)
                #expect(await stack.bulkRequests("queue") > 0)
                let added = try await joined(ana, list, cloneOf: first, stack)

                try await stack.larder("jobs", "pause", "bulk")
                let before = await stack.bulkRequests("direct")
                #expect(try await push(backlog("paused", of: ana, in: list), by: ana, stack) == .ok)
                #expect(await stack.bulkRequests("direct") > before)
                try await stack.larder("jobs", "resume", "bulk")

                try await stack.end("sync-batcher", SIGKILL)
                #expect(try await push(backlog("killed", of: ana, in: list), by: ana, stack) == .ok)
                let items = try await ana.items(of: list)
                #expect(items.count == 301 + added && !items.contains("clone 1"))
            }
        }

        @Test("A sync of many unchanged lists reads each once, and still brings the one change")
        func unchanged() async throws {
            var layout = Stack.Layout()
            (layout.shards, layout.workers) = (3, 1)
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                var request = SyncRequest(replica: ReplicaID(of: ana.id, random: 1), documents: [])
                for number in 1...70 {
                    let list = try await ana.newList("List \(number)")
                    let version = try await HTTP.send(
                        "GET", "\(stack.address)/v1/lists/\(list)", token: ana.token
                    ).json["version"]
                    let context = try Context(
                        decoding: Array(#require(Data(base64Encoded: version as? String ?? ""))))
                    request.documents.append(
                        .init(
                            id: try #require(DocumentID(hex: list)), kind: .list, context: context))
                }
                request.documents[0].context = Context()
                let answer = try await ana.sync(request.encoded(), at: stack)
                let parts = try SyncResponse(decoding: answer?.body ?? []).documents
                #expect(parts.allSatisfy { $0.status == .ok } && parts[0].delta != nil)
                #expect(
                    parts.dropFirst().map(\.context) == request.documents.dropFirst().map(\.context)
                )
                #expect(await stack.bulkRequests("queue") + stack.bulkRequests("direct") == 71)
            }
        }

        /// Two good pushes and one that uses another's dots wait for the sync-batcher together.
        /// If they wait for one read of the list's members instead, they may arrive one by one.
        /// So this is repeated until some were joined. Returns the number of items that it added.
        private func joined(_ ana: Person, _ list: String, cloneOf first: RawDevice, _ stack: Stack)
            async throws -> Int
        {
            var clone = RawDevice(list: first.list, replica: first.replica)
            for number in 1...100 { clone.add("clone \(number)", now: currentMilliseconds()) }
            var rounds = 0
            try await eventually(within: .seconds(120), "pushes are joined") {
                rounds += 1
                let good = try ["second", "third"].map {
                    try backlog("\($0) \(rounds)", of: ana, in: list)
                }
                try await stack.pause("sync-batcher")
                let pushes = ([clone] + good).map { device in
                    Task { try await push(device, by: ana, stack) }
                }
                let end = ContinuousClock.now + .seconds(2)
                while ContinuousClock.now < end, try await stack.queuedSyncs() < pushes.count {}
                stack.signal("sync-batcher", SIGCONT)
                var statuses: [SyncStatus?] = []
                for push in pushes { statuses.append(try await push.value) }
                #expect(statuses == [.staleReplica, .ok, .ok])
                return await stack.count("larder_bulk_joined_total", of: "sync-batcher") > 0
            }
            return 200 * rounds
        }

        @Test(
            "Upkeep is scheduled, and finds trash that nobody has synced, and a list that all have left"
        )
        func upkeep() async throws {
            var layout = Stack.Layout()
            (layout.shards, layout.workers) = (3, 1)
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                let (old, kept) = (try await ana.newList("Old"), try await ana.newList("Kept"))
                var device = RawDevice(list: try #require(DocumentID(hex: old)), of: ana.id)
                device.edit(.head, [.set(.trashed, .bool(true))], now: currentMilliseconds())
                #expect(try await push(device, by: ana, stack) == .ok)
                let left = try await ana.newList("Left")
                let leaving = try await ana.send("DELETE", "/v1/lists/\(left)/members/\(ana.user)")
                #expect(leaving.status == 204)

                #expect(try await stack.runUpkeep("trash") != #"{"lists":0}"#)
                let planned = try await stack.askRedis("ZRANGE", "bull:trash:delayed", "0", "-1")
                #expect(planned.contains(old) && planned.contains(left) && !planned.contains(kept))
                #expect(try await stack.runUpkeep("duties") == #"{"jobs":0}"#)
                #expect(try await stack.runUpkeep("provider") == #"{"accounts":0}"#)
                let schedules = try await stack.larder("jobs").output
                for name in ["history", "trash", "duties", "provider", "compaction"] {
                    #expect(
                        schedules.contains(try Regex("\(name) +upkeep .* every")), "\(schedules)")
                }
                try await endsRetiredSchedule(stack)
                try await compacts(kept, of: ana, stack)
            }
        }

        /// An item is removed now, and another by a device whose clock is 91 days behind.
        private func compacts(_ list: String, of ana: Person, _ stack: Stack) async throws {
            var device = RawDevice(list: try #require(DocumentID(hex: list)), of: ana.id)
            for days: UInt64 in [91, 0] {
                let key = EntryKey(.items, EntryID(high: 1, low: days))
                let time = currentMilliseconds() - days * 86_400_000
                device.edit(key, [.set(.name, .string("milk"))], now: time)
                device.unlist(key, now: time)
            }
            #expect(try await push(device, by: ana, stack) == .ok)
            #expect(try await stack.runUpkeep("compaction") == #"{"entries":1}"#)
        }

        /// Sets the schedule `sessions`, which 0.6.0 leaves in Redis, with a job that is due at once.
        private func endsRetiredSchedule(_ stack: Stack) async throws {
            let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            let redis = RedisClient(
                try RedisConfiguration(url: stack.redis.url), name: "test", logger: quiet)
            try await redis.whileRunning {
                let queue = try JobQueue(redis: redis, name: "upkeep")
                try await queue.set(
                    JobSchedule(id: "sessions", .every(3_600_000), name: "sessions"))
                try await eventually(within: .seconds(40), "the schedule has ended") {
                    try await queue.schedules().allSatisfy { $0.schedule.id != "sessions" }
                }
                let failed = try await queue.counts().failed
                #expect(failed == 0)
            }
        }
    }
}
