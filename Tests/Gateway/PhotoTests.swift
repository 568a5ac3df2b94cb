import Accounts
import Bus
import Crypto
import Foundation
internal import Gateway
internal import GatewayDocuments
import JobQueue
import ListCRDT
import Synchronization
import Testing

@Suite("Photos over HTTP")
struct PhotoTests {
    private static let day: UInt64 = 24 * 3_600_000

    private final class Clock: Sendable {
        let ahead = Mutex<UInt64>(0)
        var now: UInt64 { wallClockMilliseconds() + ahead.withLock { $0 } }
        func pass(_ milliseconds: UInt64) { ahead.withLock { $0 += milliseconds } }
    }

    private struct Scene {
        let gateway: GatewayHarness
        let clock: Clock
        let token, list, item: String

        var path: String { "/v1/lists/\(list)" }
        var photo: String { "\(path)/items/\(item)/photo" }

        func send(_ method: String, _ path: String, _ json: String? = nil) async throws
            -> GatewayHarness.Answer
        {
            try await gateway.send(method, path, json, token: token)
        }

        func put(_ bytes: [UInt8], to path: String? = nil) async throws -> GatewayHarness.Answer {
            try await gateway.send(
                "PUT", path ?? photo, token: token, type: "image/jpeg", bytes: bytes)
        }

        /// Asks the ring, since tokens do not outlast the days that pass.
        func has(_ photo: String) -> Bool {
            guard let photo = Identifier(hex: photo), let list = Identifier(hex: list) else {
                return false
            }
            return gateway.ring.document(.photoDocument(photo, of: list))?.entries.isEmpty == false
        }
    }

    private static func run(
        accountBytes: Int = 1 << 30, _ body: @escaping @Sendable (Scene) async throws -> Void
    ) async throws {
        let clock = Clock()
        try await GatewayHarness.run(accountBytes: accountBytes, now: { clock.now }) { gateway in
            let (ada, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: ada)
            let item = try await gateway.send(
                "POST", "/v1/lists/\(list)/items", #"{"text":"coffee"}"#, token: ada)
            try await body(
                Scene(gateway: gateway, clock: clock, token: ada, list: list, item: item.text("id"))
            )
        }
    }

    private static func segment(_ marker: UInt8, _ body: [UInt8]) -> [UInt8] {
        [0xFF, marker, UInt8((body.count + 2) >> 8), UInt8((body.count + 2) & 0xFF)] + body
    }

    /// Has the segments of a JPEG, and no picture.
    static func jpeg(
        _ fill: UInt8 = 1, bytes: Int = 99, high: UInt8 = 1, with more: [UInt8] = []
    )
        -> [UInt8]
    {
        let head: [UInt8] = [0xFF, 0xD8] + more + segment(0xC0, [8, high, 0, 1, 0, 1, 1, 0x11, 0])
        let scan: [UInt8] =
            segment(0xDA, [1, 1, 0, 0, 63, 0]) + Array(repeating: fill, count: bytes)
        return head + scan + [0xFF, 0, 0xFF, 0xD0, 0xFF, 0xD9]
    }

    @Test("A guest gets a photo only while it is in use")
    func guest() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let item = try await list.add("tea", as: list.ada.token).text("id")
            let scene = Scene(
                gateway: gateway, clock: Clock(), token: list.ada.token, list: list.id.hex,
                item: item)
            let path = "\(list.path)/photos/\(try await scene.put(Self.jpeg()).text("photo"))"
            let guest = try await list.enter("Gil").token
            #expect(try await gateway.send("GET", path, token: guest).status == 200)
            _ = try await scene.send("DELETE", scene.photo)
            #expect(try await gateway.send("GET", path, token: guest).status == 404)
            #expect(
                try await gateway.send("GET", list.path + "/photos", token: guest).json["photos"]
                    as? [String] == [])
            #expect(try await scene.send("GET", path).status == 200)
        }
    }

    @Test("A refused move leaves no photo on the other list")
    func refusedMove() async throws {
        try await Self.run { scene in
            _ = try await scene.put(Self.jpeg())
            let other = try await scene.gateway.groceries(of: scene.token)
            _ = try await scene.send("DELETE", "/v1/lists/\(other)")
            let body = #"{"to":"\#(other)","items":["\#(scene.item)"]}"#
            #expect(try await scene.send("POST", scene.path + "/transfer", body).status == 422)
            #expect(
                try await scene.send("GET", "/v1/lists/\(other)/photos").json["photos"] as? [String]
                    == [])
        }
    }

    @Test("One of several parts comes back as it was, follows its item, and stays with the product")
    func kept() async throws {
        try await Self.run { scene async throws in
            let bytes = Self.jpeg(bytes: 250_000)
            let id = try await scene.put(bytes).text("photo")
            #expect(Identifier(hex: id)?.bytes == Array(SHA256.hash(data: bytes).prefix(16)))
            let got = try await scene.send("GET", scene.photo)
            #expect(Array(got.body) == bytes && got.headers["content-type"] == "image/jpeg")
            let other = try await scene.gateway.groceries(of: scene.token)
            _ = try await scene.send(
                "POST", "\(scene.path)/transfer", #"{"to":"\#(other)","items":["\#(scene.item)"]}"#)
            #expect(
                Array(try await scene.send("GET", "/v1/lists/\(other)/photos/\(id)").body) == bytes)
            let again = try await scene.send("POST", "\(scene.path)/items", #"{"text":"Coffee"}"#)
            #expect(again.text("photo") == id)
            let photo = "\(scene.path)/items/\(again.text("id"))/photo"
            #expect(try await scene.send("DELETE", photo).status == 204)
            #expect(try await scene.send("GET", photo).code == "photo_not_found")
            let products = try await scene.send("GET", "\(scene.path)/products").array("products")
            #expect(products.map { $0["photo"] is NSNull } == [true])
        }
    }

    @Test("It loses what tells where it was taken, also behind its end, and keeps its orientation")
    func anonymous() async throws {
        try await Self.run { scene async throws in
            let secret = Array("52N 13E".utf8)
            let tiff: [UInt8] = [
                0x49, 0x49, 42, 0, 8, 0, 0, 0, 1, 0, 0x12, 1, 3, 0, 1, 0, 0, 0, 6, 0, 0, 0,
            ]
            let exif = Self.segment(0xE1, Array("Exif\0\0".utf8) + tiff + secret)
            let others = [0xE1, 0xE2, 0xED, 0xFE].flatMap { Self.segment($0, secret) }
            _ = try await scene.put(Self.jpeg(with: exif + others) + secret)
            let got = Array(try await scene.send("GET", scene.photo).body)
            #expect(
                !got.contains(secret) && got.contains([1, 0x12, 0, 3, 0, 0, 0, 1, 0, 6] as [UInt8]))
            #expect(got.count == Self.jpeg().count + 36)
        }
    }

    @Test("What is no JPEG, is cut off anywhere or is too large is refused, and the item stays")
    func refused() async throws {
        try await Self.run { scene async throws in
            let whole = Self.jpeg(bytes: 3, with: Self.segment(0xE1, Array("Exif\0\0MM".utf8)))
            for count in 1..<whole.count {
                #expect(try await scene.put(Array(whole.prefix(count))).code == "malformed")
            }
            #expect(try await scene.put(Array("<svg/>".utf8)).code == "malformed")
            #expect(try await scene.put(Self.jpeg(high: 17)).code == "too_large")
            #expect(try await scene.put(Self.jpeg(bytes: 256 << 10)).code == "too_large")
            #expect(
                try await scene.put(whole, to: "\(scene.path)/photos/\(scene.item)").code
                    == "malformed")
            #expect(try await scene.send("PUT", scene.photo, "{}").status == 415)
            #expect(
                try await scene.send("GET", scene.path).array("items").map { $0["photo"] is NSNull }
                    == [true])
            #expect(
                try await scene.send("GET", "\(scene.path)/photos").json["photos"] as? [String]
                    == [])
            #expect(try await scene.put(whole).status == 200)
        }
    }

    @Test("Only members fetch it, by no other list, and viewers give none")
    func rights() async throws {
        try await Self.run { scene async throws in
            let id = try await scene.put(Self.jpeg()).text("photo")
            let (gateway, (bob, user)) = (scene.gateway, try await scene.gateway.register("bob"))
            let paths = [
                scene.photo, "\(scene.path)/photos/\(id)", "\(scene.path)/photos",
                "\(scene.path)/products",
            ]
            func statuses() async throws -> Set<Int> {
                var found: Set<Int> = []
                for path in paths {
                    found.insert(try await gateway.send("GET", path, token: bob).status)
                }
                return found
            }
            #expect(try await statuses() == [403])
            let own = try await gateway.groceries(of: bob)
            #expect(
                try await gateway.send("GET", "/v1/lists/\(own)/photos/\(id)", token: bob).status
                    == 404)
            let invitation = try await scene.send(
                "POST", "\(scene.path)/invitations", #"{"role":"viewer"}"#)
            _ = try await gateway.send(
                "POST", "/v1/invitations/\(invitation.text("token"))", token: bob)
            #expect(try await statuses() == [200])
            for path in paths.prefix(2) {
                let answer = try await gateway.send(
                    "PUT", path, token: bob, type: "image/jpeg", bytes: Self.jpeg())
                #expect(answer.status == 403)
            }
            #expect(try await gateway.send("DELETE", scene.photo, token: bob).status == 403)
            _ = try await scene.send("DELETE", "\(scene.path)/members/\(user.hex)")
            #expect(try await statuses() == [403])
        }
    }

    @Test("Photos count towards the quota. Ticks go on, and replaced ones make room")
    func quota() async throws {
        try await Self.run(accountBytes: 1 << 20) { scene async throws in
            var statuses: [Int] = []
            for fill in UInt8(1)...6 {
                statuses.append(try await scene.put(Self.jpeg(fill, bytes: 240_000)).status)
            }
            #expect(statuses == [200, 200, 200, 200, 200, 422])
            #expect(
                try await scene.send("GET", "/v1/storage").json["usedBytes"] as? Int ?? 0
                    > 1_200_000)
            #expect(
                try await scene.send(
                    "PATCH", "\(scene.path)/items/\(scene.item)", #"{"checked":true}"#
                ).status == 200)
            scene.clock.pass(61_000)
            #expect(try await scene.put(Self.jpeg(6, bytes: 240_000)).status == 200)
            #expect(
                try await scene.send("GET", "/v1/storage").json["usedBytes"] as? Int ?? .max
                    < 700_000)
        }
    }

    @Test("An unused one is deleted after the history's time, and all go with their list")
    func swept() async throws {
        try await Self.run { scene async throws in
            let old = try await scene.put(Self.jpeg(1)).text("photo")
            let new = try await scene.put(Self.jpeg(2)).text("photo")
            _ = try await scene.send("DELETE", scene.path)
            _ = try await scene.send("DELETE", "\(scene.path)/items/\(scene.item)")
            var deleted: [Int] = []
            for days: UInt64 in [200, 89, 2, 200] {
                scene.clock.pass(days * Self.day)
                deleted.append(try await scene.gateway.gateway.sweepPhotos())
            }
            #expect(deleted == [0, 0, 1, 0] && !scene.has(old) && scene.has(new))
            scene.gateway.ring.takesReturns(false)
            try await scene.gateway.gateway.trash.look(
                at: try #require(Identifier(hex: scene.list)))
            let planned = try #require(scene.gateway.shelfJobs.deletions.withLock { $0.last })
            let job = try #require(Job(id: "1", values: [planned.name, planned.data]))
            for _ in 1...2 {
                _ = await scene.gateway.gateway.trash.work(job)
                scene.clock.pass(Self.day)
            }
            #expect(!scene.has(new))
        }
    }

    @Test("One that the ring has lost leaves the list of photos, so that devices send it again")
    func lost() async throws {
        try await Self.run { scene async throws in
            let id = try await scene.put(Self.jpeg()).text("photo")
            let ids = try [id, scene.list].map { try #require(Identifier(hex: $0)) }
            scene.gateway.ring.lose(.photoDocument(ids[0], of: ids[1]))
            scene.clock.pass(61_000)
            #expect(try await scene.send("GET", scene.photo).code == "photo_not_found")
            #expect(
                try await scene.send("GET", "\(scene.path)/photos").json["photos"] as? [String]
                    == [])
            #expect(
                try await scene.put(Self.jpeg(), to: "\(scene.path)/photos/\(id)").status == 204)
            #expect(Array(try await scene.send("GET", scene.photo).body) == Self.jpeg())
        }
    }
}
