import Accounts
import Bus
import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Synchronization
import Testing

@Suite("The directory beyond its root")
struct DirectoryTests {
    private static let caller = Caller.test(1, "ada")

    private let ring = MemoryDocumentStore()
    private let directory: Directory

    init() { directory = Self.directory(ring) }

    private static func directory(_ ring: MemoryDocumentStore) -> Directory {
        Directory(
            library: Library(
                ring: ring, rates: RequestRates(perSecond: 0), now: wallClockMilliseconds))
    }

    private static func account(_ name: String, _ user: UserID = .newUser()) throws -> AccountRecord
    {
        AccountRecord(
            username: try Username(name), user: user, verifier: .matchingNothing(),
            createdMilliseconds: 1)
    }

    /// Writes to the root as a gateway of 0.2.0 does, a minute from now.
    private static func store(
        _ changes: [FieldChange], of user: UserID, in ring: MemoryDocumentStore
    )
        async
    {
        var root = ring.document(.directory) ?? Document(kind: .account)
        let replica = ReplicaID(rawValue: 99)
        let delta = root.edit(
            EntryKey(.items, user), changes,
            dot: Dot(replica, root.context.highest(of: replica) + 1),
            stamp: Stamp(time: (wallClockMilliseconds() + 60_000) << 16, replica: replica))
        let write = Submission.Write(document: .directory, delta: delta)
        _ = await ring.write(
            Submission(author: user, username: "", replica: replica, trace: 0, writes: [write]))
    }

    /// Makes the root as heavy as any document may be, with entries that name nobody.
    private static func fillRoot(_ ring: MemoryDocumentStore) async {
        let ballast = Value.bytes(Array(repeating: 0, count: ListLimits.weight))
        await store([.set(.note, ballast)], of: .newUser(), in: ring)
    }

    private func names(after: String = "", pageSize: Int = 100) async throws -> [String] {
        var names: [String] = []
        while true {
            let page = try await directory.accounts(
                after: names.last ?? after, count: pageSize, trace: 0)
            names += page.map(\.username)
            if page.count < pageSize { return names }
        }
    }

    @Test("With a full root, people register, are listed, locked and made administrators")
    func fullRoot() async throws {
        try await GatewayHarness.run { gateway in
            let ada = try await gateway.register("ada").token
            await Self.fillRoot(gateway.ring)
            let bob = try await gateway.register("bob").token
            _ = try await gateway.register("abe")
            let people = try await gateway.send("GET", "/v1/admin/users", token: ada).array("users")
            #expect(people.map { $0["username"] as? String } == ["abe", "ada", "bob"])
            _ = try await gateway.send(
                "PATCH", "/v1/admin/users/bob", #"{"administrator":true}"#, token: ada)
            let locked = try await gateway.send(
                "PATCH", "/v1/admin/users/abe", #"{"locked":true}"#, token: bob)
            #expect(locked.json["locked"] as? Bool == true)
            let refused = try await gateway.send(
                "POST", "/v1/sessions", #"{"username":"abe","password":"correct horse"}"#)
            #expect(refused.code == "account_locked")
        }
    }

    @Test("An account that cannot be entered is reported, and entered at its next log-in")
    func reported() async throws {
        let log = Mutex<[String]>([])
        try await GatewayHarness.run(log: { line in log.withLock { $0.append(line) } }) { gateway in
            _ = try await gateway.register("ada")
            await Self.fillRoot(gateway.ring)
            gateway.ring.isWritable(.directoryNames(""), false)
            let bob = try await gateway.register("bob").user
            #expect(
                log.withLock { $0 }.contains { $0.contains("directory") && $0.contains(bob.hex) })
            gateway.ring.isWritable(.directoryNames(""), true)
            _ = try await gateway.send(
                "POST", "/v1/sessions", #"{"username":"bob","password":"correct horse"}"#)
            let listed = try await Self.directory(gateway.ring)
                .accounts(after: "ada", count: 9, trace: 0)
            #expect(listed.map(\.user) == [bob])
        }
    }

    @Test("Pages name everybody once and in order, and their reads do not grow with the directory")
    func pages() async throws {
        var all: [String] = []
        var reads: [Int] = []
        for size in [700, 1_500] {
            // Names in sequence, names that begin others, and scattered ones.
            let more = (all.count..<size).map { number in
                number.isMultiple(of: 2) ? "person\(number / 2)" : "\(number * 7_919 % 10_007).x"
            }
            for name in more { try await directory.enter(Self.account(name), trace: 0) }
            all += more
            ring.forgetCounts()
            #expect(try await names() == all.sorted())
            reads.append(ring.reads.count * 100 / size)
        }
        #expect(2 * reads[1] <= 3 * reads[0] && reads[1] < 160, "reads a page: \(reads)")
        let root = try #require(ring.document(.directory))
        #expect((400...600).contains(root.entries.count))
        for after in ["person1", "person10~", "9", "zzz", "é"] {
            #expect(
                try await names(after: after, pageSize: 77) == all.sorted().filter { $0 > after })
        }
    }

    @Test("A former name and a removed account leave nothing behind")
    func removal() async throws {
        await Self.fillRoot(ring)
        for number in 0..<70 { try await directory.enter(Self.account("bob\(number)"), trace: 0) }
        let (early, user) = (
            try await directory.accounts(after: "", count: 1, trace: 0), UserID.newUser()
        )
        try await directory.enter(Self.account("bobby", user), trace: 0)
        // This makes room nearer to the trie's root.
        try await directory.remove(early[0].user, by: Self.caller)
        for name in ["bobby", "bob", "robert"] {
            try await directory.enter(Self.account(name, user), trace: 0)
            #expect(try await names().filter { $0.last?.isLetter == true } == [name])
        }
        _ = try await directory.change(user, isLocked: nil, isAdministrator: true, by: Self.caller)
        try await directory.remove(user, by: Self.caller)
        #expect(try await names().count == 69)
        let written = Set(ring.submissions.flatMap(\.writes).map(\.document))
        #expect(written.allSatisfy { ring.document($0)?.entries[EntryKey(.items, user)] == nil })
    }

    @Test("A lock or a new name that a gateway of 0.2.0 writes to the root counts, until changed")
    func earlierGateway() async throws {
        await Self.fillRoot(ring)
        let bob = try Self.account("bob")
        try await directory.enter(bob, trace: 0)
        await Self.store(
            [.set(.username, .string("robert")), .set(.locked, .bool(true))], of: bob.user, in: ring
        )
        #expect(try await names() == ["robert"])
        #expect(try await directory.listed(bob.user, trace: 0)?.isLocked == true)
        let unlocked = try await directory.change(
            bob.user, isLocked: false, isAdministrator: nil, by: Self.caller)
        #expect(unlocked?.isLocked == false)
        let inRoot = ring.document(.directory)?.entries[EntryKey(.items, bob.user)]
        #expect(inRoot?.shown[.locked]?.truth == false)
    }

    @Test("Administrators are found beyond the root")
    func lookups() async throws {
        await Self.fillRoot(ring)
        let (bob, caller) = (try Self.account("bob"), Self.caller)
        try await directory.enter(bob, trace: 0)
        for (isLocked, isAdministrator) in [(false, true), (true, true), (false, false)] {
            _ = try await directory.change(
                bob.user, isLocked: isLocked, isAdministrator: isAdministrator, by: caller)
            let isFound = try await directory.hasAdministrator(beside: caller.user, trace: 0)
            #expect(isFound == (isAdministrator && !isLocked))
            #expect(try await !directory.hasAdministrator(beside: bob.user, trace: 0))
        }
    }
}
