import Crypto
package import ListCRDT

/// What a personal token may do with its person's lists.
package struct TokenScope: Hashable, Sendable {
    package let isReadOnly: Bool
    /// Sorted. Nil for all lists, also those that come later.
    package let lists: [DocumentID]?
    /// For CalDAV clients, whose requests tell neither.
    package let timeZone, language: String?

    package init(
        isReadOnly: Bool, lists: [DocumentID]?, timeZone: String? = nil, language: String? = nil
    ) {
        (self.timeZone, self.language) = (timeZone, language)
        self.isReadOnly = isReadOnly
        self.lists = lists.map { Set($0).sorted() }
    }

    /// Only a token for all lists covers the shelf, which names them.
    package func covers(_ document: DocumentID) -> Bool { lists?.contains(document) ?? true }
}

/// The text of a personal token: `larder_`, then the person's id and a secret, each in 32 hexadecimal
/// digits.
struct TokenSecret {
    static let prefix = "larder_"

    let user: UserID
    private let secret: Identifier

    init(newOf user: UserID) { (self.user, secret) = (user, .secureRandom()) }

    init?(_ text: String) {
        guard text.utf8.count == Self.prefix.utf8.count + 64, text.hasPrefix(Self.prefix),
            let user = UserID(hex: String(text.suffix(64).prefix(32))),
            let secret = Identifier(hex: String(text.suffix(32)))
        else { return nil }
        (self.user, self.secret) = (user, secret)
    }

    var text: String { Self.prefix + user.hex + secret.hex }

    /// All that is stored of it. The secret is random, so a plain hash is enough.
    var id: Identifier {
        Identifier(bytes: Array(SHA256.hash(data: Array(text.utf8)).prefix(16))) ?? .zero
    }
}

/// A personal token as its person's document has it: an entry that never changes, and one for its
/// last use. So noting a use cannot bring back a token that is being revoked.
package struct PersonalToken: Hashable, Sendable {
    package let id: Identifier
    package let name: String
    package let scope: TokenScope
    package let createdMilliseconds: UInt64
    package let expiresMilliseconds: UInt64?
    package var usedMilliseconds: UInt64?

    package static func isWellFormed(_ text: String) -> Bool { TokenSecret(text) != nil }

    static func key(_ id: Identifier) -> EntryKey { EntryKey(.items, id) }

    static func keyOfUse(_ id: Identifier) -> EntryKey {
        EntryKey(.items, Identifier(high: ~id.high, low: ~id.low))
    }

    var values: [(field: Field, value: Value)] {
        [
            (.name, .string(name)), (.readOnly, .bool(scope.isReadOnly)),
            (.lists, scope.lists.map { .bytes($0.flatMap(\.bytes)) } ?? .null),
            (.timeZone, scope.timeZone.map(Value.string) ?? .null),
            (.language, scope.language.map(Value.string) ?? .null),
            (.createdMilliseconds, .int(Int64(clamping: createdMilliseconds))),
            (.expiresMilliseconds, expiresMilliseconds.map { .int(Int64(clamping: $0)) } ?? .null),
        ]
    }
}

extension PersonalToken {
    init?(_ id: Identifier, in document: Document) {
        func time(_ value: Value?) -> UInt64? { value?.integer.map { UInt64(clamping: $0) } }
        guard let fields = document.entries[Self.key(id)]?.shown, let name = fields[.name]?.text,
            let isReadOnly = fields[.readOnly]?.truth,
            let created = time(fields[.createdMilliseconds])
        else { return nil }
        let lists = fields[.lists]?.data.map { bytes in
            stride(from: 0, to: bytes.count, by: 16).compactMap {
                DocumentID(bytes: Array(bytes[$0...].prefix(16)))
            }
        }
        let uses = document.entries[Self.keyOfUse(id)]?.versions ?? []
        self.init(
            id: id, name: name,
            scope: TokenScope(
                isReadOnly: isReadOnly, lists: lists, timeZone: fields[.timeZone]?.text,
                language: fields[.language]?.text),
            createdMilliseconds: created, expiresMilliseconds: time(fields[.expiresMilliseconds]),
            usedMilliseconds: uses.compactMap { time($0.fields[.seenMilliseconds]) }.max())
    }
}
