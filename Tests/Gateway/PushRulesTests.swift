import Accounts
import GatewayDocuments
import GatewayHTTP
import GatewaySync
import ListCRDT
import Ring
import SyncProtocol
import Testing

@Suite("Whether a push may be written")
struct PushRulesTests {
    private let list = DocumentID(high: 3, low: 3)
    private let now: UInt64 = 1_800_000_000_000

    private func verdict(on device: Device, for id: DocumentID, knowing document: Document? = nil)
        -> PushVerdict
    {
        let delta = device.request([id]).documents[0].delta ?? Delta(kind: .list)
        let access = Access(
            document: document ?? Document(kind: .list), context: document?.context ?? Context(),
            asOfMilliseconds: now)
        return PushRules(caller: device.caller, replica: device.replica, now: now).judge(
            delta, to: id, against: access)
    }

    private func founder(of id: DocumentID, as replica: ReplicaID? = nil) -> Device {
        let ada = Caller.test(1, "ada")
        var device = replica.map { Device(ada, as: $0) } ?? Device(ada, replica: 11)
        device.found(id, now: now)
        return device
    }

    @Test("A person pushes as their own replicas, and never as another's or a gateway's")
    func replicas() {
        #expect(verdict(on: founder(of: list), for: list) == .allowed)
        let others = [
            ReplicaID(of: Caller.test(2, "bob").user, random: 11),
            ReplicaID(rawValue: 0x5A17_9C03_D2E4_6B81),
            ReplicaID(rawValue: 1 << 63 | 1 << 32),
            GatewayReplica().current().replica,
        ]
        for replica in others {
            #expect(
                verdict(on: founder(of: list, as: replica), for: list).status == .staleReplica,
                "\(replica.hex)")
        }
    }

    @Test("No list is founded where an account or a shelf belongs")
    func derived() throws {
        for id in [
            DocumentID.accountDocument(try Username("ada")),
            .shelfDocument(UserID(high: 7, low: 2)),
        ] {
            #expect(verdict(on: founder(of: id), for: id).status == .invalid)
        }
    }

    @Test("A list's head stays light: everybody who asks for its members is told all of it")
    func heavyHead() {
        var device = founder(of: list)
        let text = String(repeating: "x", count: 60_000)
        device.edit(list, .head, [.set(Field(rawValue: 200), .string(text))], now: now)
        #expect(verdict(on: device, for: list) == .allowed)
        device.edit(list, .head, [.set(Field(rawValue: 201), .string(text))], now: now)
        #expect(verdict(on: device, for: list).status == .invalid)
    }

    @Test("A list begins with its founder alone, as its owner, under the name of their account")
    func foundingMembers() {
        let (user, bob) = (
            EntryKey(.members, Caller.test(1, "ada").user),
            EntryKey(.members, Caller.test(2, "bob").user)
        )
        let seats: [(EntryKey, [FieldChange])] = [
            (bob, [.set(.role, .int(1)), .set(.memberName, .string("bob"))]),
            (user, [.set(.role, .int(2))]),
            (user, [.set(.memberName, .string("eve"))]),
        ]
        for (key, changes) in seats {
            var device = founder(of: list)
            device.edit(list, key, changes, now: now)
            #expect(verdict(on: device, for: list).status == .gone, "\(changes)")
        }
    }

    @Test("A founding that comes again changes nobody's membership, and is allowed")
    func foundingAgain() {
        let device = founder(of: list)
        #expect(verdict(on: device, for: list, knowing: device.documents[list]) == .allowed)
    }
}

extension PushVerdict {
    /// The status with which the push is refused, or nil if it is accepted.
    fileprivate var status: SyncStatus? {
        guard case .refused(let status, _) = self else { return nil }
        return status
    }
}
