import Accounts
import Dispatch
import GatewayHTTP
import ListCRDT
import Observability
import SyncProtocol
import Synchronization
import TestSupport
import Testing

@Suite("Strangers who guess passwords")
struct LoginTests {
    private static let loopback = IPNetwork(argument: "127.0.0.0/8").map { [$0] } ?? []

    private func logIn(
        _ harness: GatewayHarness, as name: String = "ada", _ password: String = "correct horse",
        from address: String,
        cookie: String? = nil
    ) async throws -> GatewayHarness.Answer {
        var headers = ["X-Forwarded-For": address]
        headers["Cookie"] = cookie
        return try await harness.send(
            "POST", "/v1/sessions", #"{"username":"\#(name)","password":"\#(password)"}"#,
            headers: headers)
    }

    @Test(
        "They are kept out by their address; neither the person elsewhere nor their known device is"
    )
    func guesses() async throws {
        try await GatewayHarness.run(proxies: Self.loopback) { harness in
            for name in ["ada", "bob"] { _ = try await harness.register(name) }
            let first = try await logIn(harness, from: "198.51.100.7")
            let field = try #require(first.headers["set-cookie"])
            for attribute in ["HttpOnly", "SameSite=Strict", "Path=/v1/sessions"] {
                #expect(field.contains(attribute))
            }
            let cookie = String(field.prefix { $0 != ";" })
            for _ in 0..<10 {
                #expect(try await logIn(harness, "wrong wrong", from: "203.0.113.9").status == 401)
            }
            let refused = try await logIn(harness, "wrong wrong", from: "203.0.113.9")
            #expect(refused.status == 429 && refused.headers["retry-after"] != nil)
            #expect(
                try await logIn(harness, from: "203.0.113.9").status == 429,
                "they might have guessed it")
            #expect(try await logIn(harness, from: "198.51.100.7").status == 200)
            #expect(
                try await logIn(harness, as: "bob", from: "203.0.113.9").status == 200,
                "others behind the same address still get in")
            #expect(
                try await logIn(harness, from: "203.0.113.9", cookie: "a=b; \(cookie)").status
                    == 200)
            // The address earns new attempts all the time, so several may be needed.
            var isKeptOut = false
            for number in 0..<200 where !isKeptOut {
                let guess = try await logIn(harness, as: "nobody\(number)", from: "203.0.113.9")
                guard guess.status == 429 else { continue }
                isKeptOut = try await logIn(harness, as: "bob", from: "203.0.113.9").status == 429
            }
            #expect(isKeptOut, "nor any other name")
            #expect(try await logIn(harness, from: "203.0.113.9", cookie: cookie).status == 200)
        }
    }

    @Test("Whoever logs in rightly may do so a hundred times at once, and not without end")
    func successes() async throws {
        try await GatewayHarness.run(proxies: Self.loopback) { harness in
            _ = try await harness.register("ada")
            var answer = try await logIn(harness, from: "203.0.113.9")
            for _ in 1..<100 {
                #expect(answer.status == 200)
                answer = try await logIn(harness, from: "203.0.113.9")
            }
            for _ in 0..<20 where answer.status == 200 {
                answer = try await logIn(harness, from: "203.0.113.9")
            }
            #expect(answer.status == 429)
        }
    }

    @Test("Whoever logs in on many devices at once does not keep others out")
    func line() async throws {
        // One password is checked at a time. Four may wait, and only one for each person.
        let hasher = PasswordHasher(
            cost: ScryptCost(log2N: 4, r: 8, p: 1), runningMax: 1, waitingMax: 4)
        try await GatewayHarness.run(proxies: Self.loopback, hasher: hasher) { harness in
            for name in ["ada", "eve"] { _ = try await harness.register(name) }
            var cookies: [String] = []
            for _ in 0..<5 {
                let answer = try await logIn(harness, as: "eve", from: "203.0.113.9")
                cookies.append(
                    String(try #require(answer.headers["set-cookie"]).prefix { $0 != ";" }))
            }
            // No password is checked until the gate opens.
            let gate = DispatchSemaphore(value: 0)
            Task(executorPreference: AtOnce.shared) {
                await hasher.threads.run(for: []) { gate.wait() }
            }
            try await withThrowingTaskGroup(of: Int.self) { group in
                defer { gate.signal() }
                for cookie in cookies {
                    group.addTask {
                        try await logIn(harness, as: "eve", from: "203.0.113.9", cookie: cookie)
                            .status
                    }
                }
                for _ in 0..<4 { #expect(try await group.next() == 503, "Eve has one place") }
                for _ in 0..<2 {
                    group.addTask { try await logIn(harness, from: "198.51.100.7").status }
                }
                #expect(try await group.next() == 503, "Ada's other log-in has a place as well")
                gate.signal()
                for try await status in group { #expect(status == 200) }
            }
        }
    }

    @Test("Nobody's word but a trusted proxy's is taken for where they are")
    func claims() async throws {
        try await GatewayHarness.run { harness in
            _ = try await harness.register("ada")
            for number in 0..<10 {
                _ = try await logIn(harness, "wrong wrong", from: "203.0.113.\(number)")
            }
            #expect(try await logIn(harness, "wrong wrong", from: "203.0.113.77").status == 429)
        }
    }

    @Test("Each failure is a line of the log with the address, and without what was typed")
    func log() async throws {
        let lines = Mutex("")
        try await GatewayHarness.run(
            proxies: Self.loopback, log: { line in lines.withLock { $0 += line } }
        ) {
            harness in
            _ = try await harness.register("ada")
            _ = try await logIn(harness, as: "hunter22", "secret secret", from: "2001:db8::7")
            _ = try await harness.send(
                "POST", "/v1/users", #"{"username":"ada","password":"correct horse"}"#,
                headers: ["X-Forwarded-For": "203.0.113.9"])
        }
        let text = lines.withLock { $0 }
        #expect(text.contains("  log-in failed address=2001:db8:0:0:0:0:0:7 "))
        #expect(text.contains("  registration refused address=203.0.113.9 "))
        #expect(!text.contains("hunter22") && !text.contains("secret"))
    }

    @Test("A request comes from the last address that no trusted proxy has")
    func proxies() throws {
        let networks = ["10.0.0.0/8", "2001:db8:1::/48", "192.0.2.1"].compactMap {
            IPNetwork(argument: $0)
        }
        let proxies = TrustedProxies(networks)
        let cases: [(connection: String, told: String, client: String)] = [
            ("203.0.113.9", "198.51.100.7", "203.0.113.9"),
            ("10.1.2.3", "198.51.100.7", "198.51.100.7"),
            ("10.1.2.3", "1.1.1.1, 198.51.100.7, 10.9.9.9,192.0.2.1", "198.51.100.7"),
            ("10.1.2.3", "10.1.1.1", "10.1.1.1"), ("10.1.2.3", "", "10.1.2.3"),
            ("10.1.2.3", "junk", "10.1.2.3"),
            ("::ffff:10.1.2.3", "198.51.100.7", "198.51.100.7"),
            ("2001:db8:1::5", "2001:db8:2::5", "2001:db8:2:0:0:0:0:5"),
            ("192.0.2.2", "1.1.1.1", "192.0.2.2"),
        ]
        for (connection, told, client) in cases {
            let found = proxies.client(of: connection, forwarded: told.isEmpty ? [] : [told])
            #expect(found?.description == client, "\(connection), \(told)")
        }
        #expect(IPAddress("2001:db8:1:2:3::1")?.holder == IPAddress("2001:db8:1:2:ffff::9")?.holder)
        #expect(IPAddress("203.0.113.9")?.holder != IPAddress("203.0.113.8")?.holder)
        for text in ["", "10.0.0.0/33", "10.0.0/8", "::/129", "10.0.0.0/", "10.0.0.0/8/8", "proxy"]
        {
            #expect(IPNetwork(argument: text) == nil, "\(text)")
        }
    }

    @Test(
        "One account may ask so often, and then waits a moment, whichever way its requests go; others do not"
    )
    func rates() async throws {
        try await GatewayHarness.run(requestsPerSecond: 1) { harness in
            let (ada, bob) = (
                try await harness.register("ada").token, try await harness.register("bob").token
            )
            func look() async throws -> GatewayHarness.Answer {
                try await harness.send("GET", "/v1/lists", token: ada)
            }
            func sync() async throws -> GatewayHarness.Answer {
                try await harness.send(
                    "POST", "/v1/sync", token: ada, type: SyncFormat.mediaType, bytes: [1])
            }
            for _ in 0..<10 { #expect(try await look().status == 200) }
            for request in [look, sync] {
                var answer = try await request()
                // On a slow machine some time passes, in which the limit admits further requests.
                for _ in 0..<100 where answer.status != 429 { answer = try await request() }
                #expect(answer.status == 429 && answer.code == "rate_limited")
                #expect(answer.headers["retry-after"] == "1")
                // Refusals come late, so that a client that repeats at once costs little.
                let start = ContinuousClock.now
                var refusals = 0
                for _ in 0..<3 where try await request().status == 429 { refusals += 1 }
                #expect(.now - start >= GatewayLimits.refusalDelay * refusals)
            }
            #expect(try await harness.send("GET", "/v1/lists", token: bob).status == 200)
        }
    }

    @Test("A long answer counts as several requests")
    func longAnswers() {
        let rates = RequestRates(perSecond: 10)
        let ada = UserID(high: 1, low: 1)
        #expect(rates.admit(ada, now: 1_000))
        rates.charge(ada, bytes: 200 * GatewayLimits.bytesPerRequest)
        #expect(rates.secondsToAsk(ada, now: 1_000) == 11)
        #expect(!rates.admit(ada, now: 1_000) && !rates.admit(ada, now: 11_000))
        #expect(rates.admit(ada, now: 11_200))
    }

    @Test("A sync that names many documents counts as several requests")
    func manyDocuments() {
        let rates = RequestRates(perSecond: 10)
        let ada = UserID(high: 1, low: 1)
        #expect(rates.admit(ada, now: 1_000))
        rates.charge(ada, documents: 200 * GatewayLimits.documentsPerRequest, bytes: 0)
        #expect(!rates.admit(ada, now: 1_000) && rates.admit(ada, now: 11_200))
    }

    @Test("What one account may write in a day is limited; it can still read and remove")
    func written() async throws {
        try await GatewayHarness.run(requestsPerSecond: 1_000, writtenBytesPerDay: 64 << 10) {
            harness in
            var (ada, device, list) = try await harness.founder()
            func sync(_ request: SyncRequest) async throws -> GatewayHarness.Answer {
                try await harness.send(
                    "POST", "/v1/sync", token: ada, type: SyncFormat.mediaType,
                    bytes: request.encoded())
            }
            #expect(try await sync(device.request([list])).status == 200)
            device.forgetPushed()
            let (path, milk) = ("/v1/lists/\(list.hex)/items", #"{"name":"milk"}"#)
            var (answer, item) = (try await harness.send("POST", path, milk, token: ada), "")
            for _ in 0..<64 where answer.status == 201 {
                item = answer.text("id")
                answer = try await harness.send("POST", path, milk, token: ada)
            }
            #expect(answer.status == 429 && answer.code == "rate_limited", "\(answer.json)")
            #expect((answer.error["message"] as? String)?.contains("changed more") == true)

            device.edit(list, .head, [.set(.name, .string("Party"))], now: 2)
            let pushed = try await sync(device.request([list]))
            let part = try SyncResponse(decoding: Array(pushed.body)).documents.first
            #expect(
                part?.status == .ok && part?.delta?.entries.isEmpty == false, "it gets the news")
            #expect(part?.context.highest(of: device.replica) == 2, "and keeps what it has changed")
            #expect(try await harness.send("DELETE", "\(path)/\(item)", token: ada).status == 204)
            let bob = try await harness.register("bob").token
            let made = try await harness.send("POST", "/v1/lists", milk, token: bob)
            #expect(made.status == 201)
        }
    }

    @Test("A clock that is put back keeps nobody out")
    func clock() {
        let rates = RequestRates(perSecond: 10)
        let ada = UserID(high: 1, low: 1)
        #expect(rates.admit(ada, now: 3_600_000))
        #expect(rates.admit(ada, now: 1_000))
    }
}
