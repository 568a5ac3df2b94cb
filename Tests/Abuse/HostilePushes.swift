internal import Accounts
internal import Foundation
package import ListCRDT
package import SyncProtocol
package import TestStack
internal import TestSupport

/// A push that breaks a rule of syncing, and the status it must get.
package struct HostilePush: Sendable, CustomStringConvertible {
    package let name: String
    package let request: SyncRequest
    package let status: SyncStatus

    package var description: String { name }
}

/// Makes hostile pushes to a list that its user may edit.
package struct HostileDevice: Sendable {
    private static let yearMilliseconds: UInt64 = 366 * 24 * 3_600 * 1_000

    /// A user who was never invited to any list.
    private static let somebody = UserID(high: 0x1234_5678_0000_0000, low: 2)

    private let user: UserID
    package let list: DocumentID
    private let now: UInt64

    /// - Parameter user: the list's owner.
    package init(of user: UserID, list: DocumentID, now: UInt64 = currentMilliseconds()) {
        self.user = user
        self.list = list
        self.now = now
    }

    /// - Parameter stranger: somebody who has an account, and is no member of the list.
    package func pushes(stranger: UserID) -> [HostilePush] {
        [
            push("a stamp a year ahead", .clockAhead) { device in
                device.add("from the future", now: now + Self.yearMilliseconds)
            },
            push("a name of 501 characters", .invalid) {
                $0.add(String(repeating: "é", count: 501), now: now)
            },
            push("a note of 10,001 characters", .invalid) { device in
                device.edit(
                    device.nextItem,
                    [
                        .set(.name, .string("x")),
                        .set(.note, .string(String(repeating: "x", count: 10_001))),
                    ],
                    now: now)
            },
            push("a position of 5,000 bytes", .invalid) { device in
                let position = [UInt8](repeating: 1, count: 5_000)
                device.edit(
                    device.nextItem,
                    [.set(.name, .string("x")), .set(.position, .bytes(position))], now: now)
            },
            nameless, stolen, suppressing,
            push(
                "an operation as another person's replica", as: .init(of: stranger, random: 1),
                .staleReplica
            ) {
                $0.add("as another", now: now)
            },
            push(
                "an operation as a gateway's replica", as: .init(rawValue: 1 << 63 | 1),
                .staleReplica
            ) {
                $0.add("as a gateway", now: now)
            },
            push("a member who was not asked", .forbidden) { device in
                device.edit(
                    EntryKey(.members, Self.somebody),
                    [
                        .set(.role, .int(Role.editor.rawValue)),
                        .set(.memberName, .string("any name")),
                    ], now: now)
            },
            push("leaving, which the API does", .forbidden) { $0.remove(EntryKey(.members, user)) },
            HostilePush(name: "an account", request: asking(.account, list), status: .forbidden),
            HostilePush(
                name: "another's shelf", request: asking(.shelf, .shelfDocument(Self.somebody)),
                status: .forbidden),
            HostilePush(
                name: "a list that nobody founded", request: asking(.list, .init(high: 1, low: 2)),
                status: .gone),
        ] + twofold
    }

    private func push(
        _ name: String, as replica: ReplicaID? = nil, _ status: SyncStatus,
        _ edit: (inout RawDevice) -> Void
    ) -> HostilePush {
        var device =
            replica.map { RawDevice(list: list, replica: $0) } ?? RawDevice(list: list, of: user)
        edit(&device)
        return HostilePush(name: name, request: device.request(), status: status)
    }

    /// An item that has a tick but no name.
    private var nameless: HostilePush {
        let dot = Dot(ReplicaID(of: user, random: .random(in: .min ... .max)), 1)
        var fields = Fields()
        fields.apply(
            .set(.checked, .bool(true)), stamp: Stamp(time: now << 16, replica: dot.replica))
        let change = EntryDelta(covered: Context(), versions: [Version(dot: dot, fields: fields)])
        let delta = Delta(kind: .list, key: EntryKey(.items, EntryID(dot: dot)), change)
        let part = SyncRequest.Part(id: list, kind: .list, context: Context(), delta: delta)
        let request = SyncRequest(replica: dot.replica, documents: [part])
        return HostilePush(name: "an item without a name", request: request, status: .invalid)
    }

    /// Operations of one replica, sent under the id of another.
    private var stolen: HostilePush {
        var device = RawDevice(list: list, of: user)
        device.add("not mine", now: now)
        var request = device.request()
        request.replica = ReplicaID(rawValue: device.replica.rawValue ^ 1)
        return HostilePush(name: "dots of another replica", request: request, status: .invalid)
    }

    /// Two devices use the same replica id, and so the same dot for different operations. Neither
    /// reports what it has received, so the server must notice by the dot.
    private var twofold: [HostilePush] {
        var devices = Array(repeating: RawDevice(list: list, of: user), count: 2)
        devices[0].edit(.head, [.set(.name, .string("Hostile"))], now: now)
        devices[1].add("under a dot that is taken", now: now)
        return zip(devices, [SyncStatus.ok, .staleReplica]).map { device, status in
            var request = device.request()
            request.documents[0].acknowledgedCounter = .max
            return HostilePush(name: "a dot for two things", request: request, status: status)
        }
    }

    /// A removal of an item that its replica has not created yet.
    private var suppressing: HostilePush {
        var victim = RawDevice(list: list, of: user)
        victim.add("yet to come", now: now)
        var device = RawDevice(list: list, of: user)
        device.join(victim.pending)
        device.remove(EntryKey(.items, EntryID(dot: Dot(victim.replica, 1))))
        return HostilePush(
            name: "the removal of what is not there yet", request: device.request(),
            status: .invalid)
    }

    private func asking(_ kind: DocumentKind, _ id: DocumentID) -> SyncRequest {
        SyncRequest(
            replica: ReplicaID(rawValue: 7),
            documents: [.init(id: id, kind: kind, context: Context())])
    }

    // MARK: Bytes

    /// A correct push that adds an item of this name.
    private func honest(_ name: String) -> [UInt8] {
        var device = RawDevice(list: list, of: user)
        device.add(name, now: now)
        return device.request().encoded()
    }

    /// A correct push, cut off after every possible number of bytes.
    package var cuts: [[UInt8]] {
        let whole = honest("cut off")
        return whole.indices.map { Array(whole[..<$0]) }
    }

    /// Pushes with a name that is not UTF-8: overlong, half a surrogate pair, past the end of
    /// Unicode, cut off.
    package var mistexts: [[UInt8]] {
        let texts: [[UInt8]] = [
            [0xc0, 0xaf, 0x41, 0x41], [0xed, 0xa0, 0x80, 0x41], [0xf7, 0xbf, 0xbf, 0xbf],
            [0x41, 0x41, 0x41, 0xe2],
        ]
        return texts.map { text in
            var whole = honest("MARK")
            if let place = whole.firstRange(of: Array("MARK".utf8)) {
                whole.replaceSubrange(place, with: text)
            }
            return whole
        }
    }

    /// `count` correct pushes with some bytes changed. Every fourth is random bytes after a correct
    /// first one.
    package func mutations(_ count: Int, seed: UInt64) -> [[UInt8]] {
        var random = Seeded(state: seed)
        return (0..<count).map { number in
            var bytes = honest("mutated")
            if number % 4 == 0 {
                bytes = [1] + (0..<200).map { _ in UInt8.random(in: .min ... .max, using: &random) }
            }
            for _ in 0..<Int.random(in: 1...4, using: &random) {
                bytes[Int.random(in: bytes.indices, using: &random)] = UInt8.random(
                    in: .min ... .max, using: &random)
            }
            return bytes
        }
    }
}

extension RawDevice {
    /// The key of the item that the next operation adds.
    package var nextItem: EntryKey { EntryKey(.items, EntryID(dot: Dot(replica, counter + 1))) }

    package mutating func add(_ name: String, now: UInt64) {
        edit(nextItem, [.set(.name, .string(name))], now: now)
    }
}

/// SplitMix64, a random number generator whose sequence follows from its seed.
struct Seeded: RandomNumberGenerator {
    var state: UInt64

    mutating func next() -> UInt64 {
        state &+= 0x9e37_79b9_7f4a_7c15
        var bits = state
        bits = (bits ^ (bits >> 30)) &* 0xbf58_476d_1ce4_e5b9
        bits = (bits ^ (bits >> 27)) &* 0x94d0_49bb_1331_11eb
        return bits ^ (bits >> 31)
    }
}
