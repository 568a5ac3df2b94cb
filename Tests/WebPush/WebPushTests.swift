import Accounts
import ArgumentParser
import Crypto
import Foundation
import Testing
import WebPush

@Suite("Web Push messages, and where they may go")
struct WebPushTests {
    // The example of RFC 8291, section 5.
    private static let point =
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"
    private static let secret = "BTBZMqHH6r4Tts7J_aSIgg"
    private static let body = """
        DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS\
        6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qu\
        lcy4a-fN
        """

    private let keys: BrowserKeys

    init() throws { keys = try #require(BrowserKeys(p256dh: Self.point, auth: Self.secret)) }

    @Test("With the key and salt of RFC 8291, its example comes out")
    func knownAnswer() throws {
        let sender = try #require(Base64URL.bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw"))
        let salt = try #require(Base64URL.bytes("DGv6ra1nlYgDCS1FRnbzlw"))
        let body = try keys.encrypt(
            Array("When I grow up, I want to be a watermelon".utf8),
            sender: .init(rawRepresentation: sender), salt: SymmetricKey(data: salt))
        #expect(Base64URL.text(body) == Self.body)
    }

    @Test("Each message has its own salt and key, and at most 4,096 bytes")
    func messages() throws {
        let text = [UInt8](repeating: 65, count: BrowserKeys.textBytesMax)
        let (one, two) = (try keys.encrypt(text), try keys.encrypt(text))
        #expect(one.count == 4_096)
        #expect(one[..<16] != two[..<16] && one[21..<86] != two[21..<86])
        #expect(throws: BrowserKeys.TextTooLong.self) { try keys.encrypt(text + [65]) }
    }

    @Test("A point off the curve and a secret of another length are no keys")
    func badKeys() throws {
        var point = try #require(Base64URL.bytes(Self.point))
        point[64] ^= 1
        #expect(BrowserKeys(p256dh: Base64URL.text(point), auth: Self.secret) == nil)
        #expect(BrowserKeys(p256dh: "", auth: Self.secret) == nil)
        #expect(BrowserKeys(p256dh: Self.point, auth: Self.secret + "AA") == nil)
    }

    @Test("The sender's key follows from the signing key, and from nothing else")
    func senderKey() throws {
        let signing = SigningKey.generate()
        let key = try SenderKey(signing)
        #expect(try SenderKey(signing).publicText == key.publicText)
        #expect(SenderKey(secretText: key.secretText)?.publicText == key.publicText)
        #expect(try SenderKey(.generate()).publicText != key.publicText)
    }

    @Test(
        "The vendors' services are allowed",
        arguments: [
            "https://fcm.googleapis.com", "https://jmt17.google.com", "https://web.push.apple.com",
            "https://updates.push.services.mozilla.com", "https://wns2-par02p.notify.windows.com",
        ])
    func allowed(origin: String) {
        #expect(PushHosts().origin(of: origin + "/w/?token=a%2Bb:c")?.description == origin)
        #expect(PushHosts().origin(of: origin + ":443/a")?.description == origin)
    }

    @Test("Push services are told the app's host only if it is a public name")
    func contact() {
        #expect(
            SenderKey.contact(for: "https://lists.example.org:8443/a/")
                == "https://lists.example.org")
        for host in [
            "raspberrypi.local", "localhost", "nas", "10.0.0.5", "[fd00::1]", "a.home.arpa",
            "NAS.LAN.",
        ] {
            #expect(SenderKey.contact(for: "https://\(host)/") == "https://example.org", "\(host)")
        }
    }

    @Test(
        "Nothing else is",
        arguments: [
            "http://fcm.googleapis.com/a", "https://fcm.googleapis.com:8443/a",
            "https://fcm.googleapis.com.example.org/a", "https://a.fcm.googleapis.com/a",
            "https://fcm.googleapis.com@example.org/a", "https://example.org/.push.apple.com/",
            "https://example.org#.push.apple.com/", "https://example.org?.push.apple.com/",
            #"https://example.org\.push.apple.com/"#, "https://example.org%2f.push.apple.com/",
            "https://notpush.apple.com/a", "https://web.push.apple.com/a\r\nHost: example.org",
            "https://127.0.0.1/a", "https://[::1]/a", "https://localhost/a", "file:///a", "",
            "https://web.push.apple.com/" + String(repeating: "a", count: 2_048),
        ])
    func refused(endpoint: String) {
        #expect(PushHosts().origin(of: endpoint) == nil)
    }

    @Test("What the operator adds is allowed with exactly that scheme, host and port")
    func added() {
        let origins = ["Push.example.org", "http://127.0.0.1:8000/"].compactMap {
            PushOrigin(argument: $0)
        }
        let hosts = PushHosts(added: origins)
        let endpoints = [
            "https://push.example.org/a", "http://127.0.0.1:8000/a", "http://push.example.org/a",
            "https://a.push.example.org/a", "http://127.0.0.1:8001/a", "http://127.0.0.1/a",
        ]
        #expect(endpoints.filter { hosts.origin(of: $0) != nil } == Array(endpoints.prefix(2)))
        #expect(PushOrigin(argument: "https://example.org/path") == nil)
    }
}
