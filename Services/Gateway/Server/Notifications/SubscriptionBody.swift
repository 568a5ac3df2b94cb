internal import Foundation
internal import GatewayHTTP
internal import ListCRDT
internal import TimeZones
internal import WebPush

/// The body of `PUT /v1/notifications/subscription`: a browser's `PushSubscription`, and more.
struct SubscriptionBody: Decodable {
    private static let appURLBytesMax = 300
    private static let wordBytesMax = 64

    struct BrowserSecrets: Decodable {
        var p256dh, auth: String
    }

    struct Wish: Decodable {
        var id: String
        var occasions: [Occasion]
    }

    var endpoint: String
    var keys: BrowserSecrets
    var lists: [Wish]
    var language, timeZone, appUrl: String?

    /// - Parameter address: where the request came.
    func checked(_ hosts: PushHosts, key: SenderKey, address: String) throws -> Subscription {
        try Self.check(endpoint, keys, hosts)
        let (language, zone) = (language ?? "en", timeZone ?? "UTC")
        for (name, word) in [("language", language), ("timeZone", zone)] {
            try Self.require(
                word.utf8.count <= Self.wordBytesMax, name, "at most \(Self.wordBytesMax) bytes")
        }
        try Self.require(
            SystemTimeZone(named: zone) != nil, "timeZone", "a zone such as Europe/Berlin")
        let app = appUrl ?? address + "/"
        try Self.require(
            app.utf8.count <= Self.appURLBytesMax
                && app.wholeMatch(of: #/https?://[!-~]+//#) != nil,
            "appUrl", "a URL of at most \(Self.appURLBytesMax) bytes that ends with a slash")
        return Subscription(
            endpoint: endpoint, p256dh: keys.p256dh, auth: keys.auth, senderKey: key.secretText,
            language: language, timeZone: zone, appURL: app, lists: try wishes())
    }

    static func check(_ endpoint: String, _ keys: BrowserSecrets, _ hosts: PushHosts) throws {
        try require(
            hosts.origin(of: endpoint) != nil, "endpoint",
            "the address of a push service that this server allows (LARDER_PUSH_HOSTS)")
        try require(
            BrowserKeys(p256dh: keys.p256dh, auth: keys.auth) != nil, "keys",
            "a P-256 public key and a secret of 16 bytes, both in base64url")
    }

    private func wishes() throws -> [String: [Occasion]] {
        guard lists.count <= Subscription.listsMax else {
            throw APIError(
                .limitExceeded,
                "A device can be notified of at most \(Subscription.listsMax) lists.")
        }
        return try lists.enumerated().reduce(into: [:]) { wishes, next in
            let (index, wish) = next
            try Self.require(
                DocumentID(hex: wish.id) != nil, "lists[\(index)].id",
                "32 lowercase hexadecimal digits")
            wishes[wish.id] = Occasion.allCases.filter(
                (wishes[wish.id, default: []] + wish.occasions).contains)
        }
    }

    private static func require(_ holds: Bool, _ field: String, _ form: String) throws {
        if !holds { throw APIError(.invalidField, "The field `\(field)` must be \(form).") }
    }
}
