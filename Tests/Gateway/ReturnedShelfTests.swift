import Accounts
import Bus
import ListCRDT
import SyncProtocol
import Testing

@Suite("Shelves follow their lists after a restore")
struct ReturnedShelfTests {
    private func isShelved(_ list: RestoredList, for user: UserID) -> Bool {
        list.gateway.ring.document(.shelfDocument(user))?.entries[EntryKey(.items, list.id)] != nil
    }

    @Test("A list whose deletion was lost stays on the shelf that a device returns without it")
    func lostDeletion() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await RestoredList(gateway)
            let id = DocumentID.shelfDocument(list.ada.user)
            let backup = try #require(gateway.ring.document(id))
            let replica = ReplicaID(of: list.ada.user, random: 1)
            var copy = backup
            _ = copy.remove(
                EntryKey(.items, list.id), dot: Dot(ReplicaID(rawValue: 1 << 63 | 7), 1))
            let part = SyncRequest.Part(
                id: id, kind: .shelf, context: copy.context,
                delta: copy.delta(since: backup.context), isReturn: true)
            _ = try await gateway.send(
                "POST", "/v1/sync", token: list.ada.token, type: SyncFormat.mediaType,
                bytes: SyncRequest(replica: replica, documents: [part]).encoded())
            #expect(gateway.ring.document(id).map { copy.context.isSubset(of: $0.context) } == true)
            #expect(isShelved(list, for: list.ada.user))
        }
    }

    @Test("A returned removal of a member takes the list off their shelf")
    func returnedRemoval() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await RestoredList(gateway)
            let bob = try await list.member("bob", "editor")
            let (backup, shelf) = (list.stored, gateway.ring.document(.shelfDocument(bob.user)))
            try await list.asAda("DELETE", "/members/\(bob.user.hex)")
            let copy = list.restore(backup)
            gateway.ring.restore(.shelfDocument(bob.user), to: shelf)
            #expect(isShelved(list, for: bob.user))
            try await list.offer(copy, as: list.ada)
            #expect(!isShelved(list, for: bob.user))
        }
    }
}
