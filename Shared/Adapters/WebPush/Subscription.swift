package import ListCRDT

/// What a person can be told of a list.
package enum Occasion: String, Codable, CaseIterable, Sendable {
    case added, shopping, assigned, due
}

/// Where the notifications of one session go, and which it wants.
package struct Subscription: Codable, Equatable, Sendable {
    package static let listsMax = 200

    package var endpoint, p256dh, auth: String
    /// `SenderKey.secretText`. Sync-batchers have no key file, and find the key here.
    package var senderKey: String
    package var language, timeZone: String
    /// Where the app is, with a slash at the end.
    package var appURL: String
    /// By the text of a list's id.
    package var lists: [String: [Occasion]]
    /// Set once the push service has ended it. It is kept, so that its browser learns of that.
    package var isGone: Bool?

    package init(
        endpoint: String, p256dh: String, auth: String, senderKey: String, language: String,
        timeZone: String, appURL: String, lists: [String: [Occasion]]
    ) {
        (self.endpoint, self.p256dh, self.auth) = (endpoint, p256dh, auth)
        (self.senderKey, self.language, self.timeZone) = (senderKey, language, timeZone)
        (self.appURL, self.lists) = (appURL, lists)
    }

    package func wants(_ occasion: Occasion, of list: DocumentID) -> Bool {
        isGone != true && lists[list.hex]?.contains(occasion) == true
    }

    /// The lists of which it wants any of these, sorted.
    package func lists(wanting occasions: Occasion...) -> [DocumentID] {
        lists.filter { isGone != true && $0.value.contains(where: occasions.contains) }.keys
            .compactMap { DocumentID(hex: $0) }.sorted()
    }
}
