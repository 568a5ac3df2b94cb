import GatewayDocuments
import GatewayHTTP
import GatewaySync
import Ring
import ListCRDT
import Logging
import SyncProtocol
import Synchronization
import Testing

@Suite("A device's sync")
struct SyncHandlerTests {
    let ring = MemoryDocumentStore()
    let list = DocumentID(high: 3, low: 3)
    let item = EntryKey(.items, EntryID(high: 4, low: 4))
    let now: UInt64 = 1_800_000_000_000

    /// A gateway's sync handler with an empty access cache.
    func handler() -> SyncHandler {
        let now = now
        return SyncHandler(
            ring: ring, access: AccessCache(ring: ring) { now },
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        ) { now }
    }

    /// Changes a user's role in the list, as the HTTP API does when somebody accepts an invitation.
    /// Without a role it removes the member.
    func seat(_ caller: Caller, as role: Role?) async throws {
        var gateway = Device(caller, as: GatewayReplica().current().replica)
        gateway.documents[list] = ring.document(list)
        let key = EntryKey(.members, caller.user)
        if let role {
            let name = FieldChange.set(.memberName, .string(caller.username))
            gateway.edit(list, key, [.set(.role, .int(role.rawValue)), name], now: now)
        } else {
            gateway.remove(list, key)
        }
        let delta = try #require(gateway.request([list]).documents[0].delta)
        let submission = Submission(
            author: caller.user, username: caller.username, replica: gateway.replica, trace: 0,
            writes: [.init(document: list, delta: delta)])
        #expect(await ring.write(submission).map(\.status) == [.committed])
    }

    func owner() -> Device { Device(.test(1, "ada"), replica: 11) }

    func founded(_ handler: SyncHandler) async -> Device {
        var device = owner()
        device.found(list, now: now)
        #expect(await device.sync(list, with: handler).status == .ok)
        return device
    }

    @Test(
        "A gateway that has not heard of a removal sends nothing that was written after it",
        arguments: [false, true])
    func unheardRemoval(claimsToKnowIt: Bool) async throws {
        let unaware = handler()
        var owner = await founded(handler())
        var viewer = Device(.test(2, "vic"), replica: 12)
        try await seat(.test(2, "vic"), as: .viewer)
        #expect(await viewer.sync(list, with: unaware).status == .ok)

        owner.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        #expect(await owner.sync(list, with: handler()).status == .ok)
        ring.forgetCounts()
        #expect(await viewer.sync(list, with: unaware).delta != nil)
        #expect(ring.reads.count == 1, "an item's edit is no reason to read the roles again")

        try await seat(.test(2, "vic"), as: nil)
        if claimsToKnowIt { viewer.documents[list] = ring.document(list) }
        owner.edit(list, item, [.set(.note, .string("secret"))], now: now)
        #expect(await owner.sync(list, with: handler()).status == .ok)
        #expect(
            await viewer.sync(list, with: unaware) == .init(id: list, status: .forbidden))
    }

    @Test("Founding a list and pushing to it: one write each, no read beyond who may do what")
    func reads() async {
        let handler = handler()
        var device = await founded(handler)
        device.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        #expect(await device.sync(list, with: handler).status == .ok)
        ring.forgetCounts()
        device.edit(list, item, [.set(.checked, .bool(true))], now: now)
        let part = await device.sync(list, with: handler)
        #expect(part.status == .ok)
        #expect(part.delta == nil)
        #expect(part.context == device.documents[list]?.context)
        #expect(part.knownCounter == 3)
        #expect(ring.reads.isEmpty)
        #expect(ring.submissions.count == 1)
    }

    @Test("A push that can be judged from memory starts no task")
    func atOnce() async {
        let handler = handler()
        var device = await founded(handler)
        _ = await device.sync(list, with: handler)
        device.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        let answered = Mutex<[SyncStatus]>([])
        handler.answer(device.request([list]), of: device.caller) { response in
            answered.withLock { $0 = response.documents.map(\.status) }
        }
        #expect(answered.withLock { $0 } == [.ok], "the ring in memory answers at once as well")
    }

    @Test("The same push twice is fine, and changes nothing")
    func idempotent() async {
        let handler = handler()
        var device = owner()
        device.found(list, now: now)
        let request = device.request([list])
        let first = await handler.answer(request, of: device.caller)
        let second = await handler.answer(request, of: device.caller)
        #expect(first.documents.map(\.status) == [.ok])
        #expect(second.documents.map(\.status) == [.ok])
        #expect(second.documents[0].context == first.documents[0].context)
    }

    @Test("What another did comes with the answer to a push")
    func lacking() async throws {
        let handler = handler()
        let ada = await founded(handler)
        var other = ada
        other = Device(.test(1, "ada"), replica: 12)
        #expect(await other.sync(list, with: handler).delta != nil)
        other.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        #expect(await other.sync(list, with: handler).status == .ok)
        var device = ada
        device.edit(
            list, EntryKey(.items, .init(high: 4, low: 5)), [.set(.name, .string("Tea"))], now: now)
        #expect(await device.sync(list, with: handler).status == .ok)
        #expect(device.documents[list]?.list.items.map(\.name).sorted() == ["Milk", "Tea"])
        #expect(device.documents[list] == ring.document(list))
    }

    @Test("A stranger is told nothing, neither on asking nor on pushing")
    func stranger() async {
        let handler = handler()
        _ = await founded(handler)
        var stranger = Device(.test(2, "bob"), replica: 21)
        let asked = await stranger.sync(list, with: handler)
        #expect(asked == .init(id: list, status: .forbidden))
        stranger.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        let pushed = await stranger.sync(list, with: handler)
        #expect(pushed == .init(id: list, status: .forbidden))
        #expect(ring.document(list)?.list.items.isEmpty == true)
    }

    @Test("What does not exist is gone; only its founder as its one owner can found it")
    func founding() async {
        let handler = handler()
        var device = owner()
        #expect(await device.sync(list, with: handler).status == .gone)
        device.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        #expect(await device.sync(list, with: handler).status == .gone)
        var usurper = Device(.test(2, "bob"), replica: 21)
        usurper.edit(list, .head, [.set(.name, .string("x"))], now: now)
        usurper.edit(list, EntryKey(.members, device.caller.user), [.set(.role, .int(1))], now: now)
        #expect(await usurper.sync(list, with: handler).status == .gone)
        #expect(ring.document(list) == nil)
    }

    @Test("Accounts cannot be synced, nor another's shelf")
    func otherKinds() async {
        let handler = handler()
        let device = owner()
        for kind in [DocumentKind.account, .shelf] {
            let response = await handler.answer(
                device.request([list], kind: kind), of: device.caller)
            #expect(response.documents.map(\.status) == [.forbidden])
        }
        #expect(ring.reads.isEmpty)
    }

    @Test("A stamp 60 s ahead is taken, one more than that is refused before it is joined")
    func clockAhead() async {
        let handler = handler()
        var device = owner()
        device.found(list, now: now + 60_000)
        #expect(await device.sync(list, with: handler).status == .ok)
        device.edit(list, item, [.set(.name, .string("Milk"))], now: now + 60_001)
        #expect(await device.sync(list, with: handler).status == .clockAhead)
        #expect(ring.document(list)?.list.items.isEmpty == true)
    }

    @Test("Operations that nobody has made yet cannot be replaced in advance")
    func suppression() async {
        let handler = handler()
        let device = await founded(handler)
        var fields = Fields()
        fields.apply(
            .set(.name, .string("Milk")), stamp: Stamp(time: now << 16, replica: device.replica))
        let change = EntryDelta(
            covered: Context(), replaced: Context(Dot(ReplicaID(rawValue: 99), 1)),
            versions: [Version(dot: Dot(device.replica, 3), fields: fields)])
        let request = SyncRequest(
            replica: device.replica,
            documents: [
                .init(
                    id: list, kind: .list, context: Context(),
                    delta: Delta(kind: .list, key: item, change))
            ])
        ring.forgetCounts()
        let response = await handler.answer(request, of: device.caller)
        #expect(response.documents.map(\.status) == [.invalid])
        #expect(
            ring.reads.map(\.what).contains(.access), "it was looked up anew before it was refused")
        #expect(ring.submissions.isEmpty)
    }

    @Test(
        "What another gateway's clients wrote may be replaced, also when this one has not heard of it"
    )
    func replacingOthers() async {
        let (here, elsewhere) = (handler(), handler())
        var device = await founded(here)
        var other = Device(device.caller, replica: 12)
        _ = await other.sync(list, with: elsewhere)
        other.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        #expect(await other.sync(list, with: elsewhere).status == .ok)
        _ = await device.sync(list, with: elsewhere)
        device.edit(list, item, [.set(.checked, .bool(true))], now: now)
        #expect(await device.sync(list, with: here).status == .ok)
        #expect(ring.document(list)?.item(item.id)?.checked == true)
    }

    @Test("A return is to be tried again while the shards are silent, and refused only by them")
    func silentAboutReturn() async {
        let handler = handler()
        var device = await founded(handler)
        device.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        var request = device.request([list])
        request.documents[0].isReturn = true
        for status in [SyncStatus.notConfirmed, .invalid, .ok] {
            ring.isWritable(list, status != .notConfirmed)
            ring.takesReturns(status != .invalid)
            let response = await handler.answer(request, of: device.caller)
            #expect(response.documents.map(\.status) == [status])
        }
    }

    @Test("One document that is not confirmed does not fail the others")
    func ownTrouble() async {
        let handler = handler()
        var device = owner()
        let lists = (0..<5).map { DocumentID(high: 8, low: $0) }
        for list in lists { device.found(list, now: now) }
        ring.isWritable(lists[1], false)
        ring.isReachable(lists[3], false)
        let response = await handler.answer(device.request(lists), of: device.caller)
        #expect(response.documents.map(\.id) == lists)
        #expect(response.documents.map(\.status) == [.ok, .notConfirmed, .ok, .notConfirmed, .ok])
        #expect(ring.submissions.count == 1, "the pushes went together")
    }

    @Test(
        "A counter the server knew before the push, and the sender repeats, shows another life of the replica"
    )
    func knownCounter() async {
        let handler = handler()
        var device = await founded(handler)
        device.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        _ = await device.sync(list, with: handler)
        var clone = owner()
        clone.found(list, now: now)
        let part = await clone.sync(list, with: handler)
        #expect(part.knownCounter == 3)
    }

    @Test("A push whose sender has not heard how far it is known joins nothing")
    func stale() async {
        let handler = handler()
        let device = await founded(handler)
        var clone = owner()
        clone.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        var request = clone.request([list])
        request.documents[0].acknowledgedCounter = 1
        let response = await handler.answer(request, of: device.caller)
        #expect(response.documents.map(\.status) == [.staleReplica])
        #expect(response.documents.map(\.knownCounter) == [2])
        #expect(ring.document(list)?.list.items.isEmpty == true)
    }

    @Test(
        "Who has not heard that a push arrived is told it as it came, though it was removed through another gateway"
    )
    func unheard() async {
        let (here, elsewhere) = (handler(), handler())
        var device = await founded(here)
        device.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        var request = device.request([list])
        request.documents[0].acknowledgedCounter = 2
        let lost = await here.answer(request, of: device.caller)
        #expect(lost.documents.map(\.status) == [.ok])
        var other = Device(device.caller, replica: 12)
        _ = await other.sync(list, with: elsewhere)
        other.remove(list, item)
        #expect(await other.sync(list, with: elsewhere).status == .ok)
        let again = await here.answer(request, of: device.caller)
        #expect(again.documents.map(\.status) == [.staleReplica])
        #expect(again.documents.map(\.delta) == [request.documents[0].delta])
        #expect(again.documents.map(\.context) == [Context(Dot(device.replica, 3))])
        #expect(ring.document(list)?.list.items.isEmpty == true)
    }

    @Test("Nobody comes into a list by a push, and nobody goes")
    func membersByPush() async throws {
        let handler = handler()
        let device = await founded(handler)
        let (bob, eve) = (Caller.test(2, "bob"), Caller.test(3, "eve"))
        try await seat(bob, as: .editor)
        let before = ring.document(list)
        for (member, changes) in [
            (eve, [.set(.role, .int(2)), .set(.memberName, .string("whoever"))]),
            (bob, [.set(.role, .int(3))]),
            (bob, nil), (device.caller, nil),
        ] as [(Caller, [FieldChange]?)] {
            var owner = Device(device.caller, replica: 12)
            _ = await owner.sync(list, with: handler)
            let key = EntryKey(.members, member.user)
            if let changes {
                owner.edit(list, key, changes, now: now)
            } else {
                owner.remove(list, key)
            }
            #expect(await owner.sync(list, with: handler).status == .forbidden)
        }
        #expect(ring.document(list) == before)
    }
}
