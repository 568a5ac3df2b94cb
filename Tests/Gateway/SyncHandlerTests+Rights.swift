import GatewayDocuments
import GatewayHTTP
import GatewaySync
import Ring
import ListCRDT
import Logging
import SyncProtocol
import Synchronization
import Testing

/// Pushes under a dot or a role that is not the sender's.
extension SyncHandlerTests {
    @Test("Whoever pushes as another's replica cannot make that one's next edit vanish")
    func stolenDot() async throws {
        let handler = handler()
        _ = await founded(handler)
        let (bob, eve, vic) = (Caller.test(2, "bob"), Caller.test(3, "eve"), Caller.test(4, "vic"))
        for (caller, role) in [(bob, Role.editor), (eve, .editor), (vic, .viewer)] {
            try await seat(caller, as: role)
        }
        var editor = Device(bob, replica: 21)
        var leaver = Device(vic, as: editor.replica)
        leaver.remove(list, EntryKey(.members, vic.user))
        #expect(await leaver.sync(list, with: handler).status == .forbidden)
        var rival = Device(eve, as: editor.replica)
        rival.edit(
            list, EntryKey(.items, EntryID(high: 4, low: 9)), [.set(.name, .string("Beer"))],
            now: now)
        #expect(await rival.sync(list, with: handler).status == .staleReplica)
        editor.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        #expect(await editor.sync(list, with: handler).status == .ok)
        #expect(ring.document(list)?.list.items.map(\.name) == ["Milk"])
    }

    @Test("An edit whose dot names another one already is not acknowledged")
    func twoLives() async throws {
        let handler = handler()
        let device = await founded(handler)
        var reader = Device(device.caller, replica: 12)
        _ = await reader.sync(list, with: handler)
        let names = ["Milk", "Bread", "Tea"]
        var statuses: [SyncStatus?] = []
        for (number, name) in names.enumerated() {
            var life = device
            let key = EntryKey(.items, EntryID(high: 4, low: UInt64(number)))
            life.edit(list, key, [.set(.name, .string(name))], now: now)
            let response = await handler.answer(life.request([list]), of: life.caller)
            statuses.append(response.documents.first?.status)
        }
        #expect(statuses == [.ok, .staleReplica, .staleReplica])
        #expect(ring.document(list)?.list.items.map(\.name) == ["Milk"])
    }

    @Test("Once the role is gone, so is the right to edit, as soon as the gateway hears of it")
    func revoked() async throws {
        _ = await founded(self.handler())
        let bob = Caller.test(2, "bob")
        try await seat(bob, as: .editor)
        var other = Device(bob, replica: 21)
        let handler = self.handler()
        _ = await other.sync(list, with: handler)
        other.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        #expect(await other.sync(list, with: handler).status == .ok)
        try await seat(bob, as: nil)
        other.edit(list, item, [.set(.name, .string("Beer"))], now: now)
        #expect(await other.sync(list, with: self.handler()).status == .forbidden)
    }
}
