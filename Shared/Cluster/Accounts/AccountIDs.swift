import Crypto
package import ListCRDT

/// Document ids that are computed: an account's from the user name, a shelf's (the document of a
/// person's lists) from the user id. So both are found without an index.
///
/// Computed ids end in 16 fixed bits, and lists may not have such ids. So nobody can create a list
/// in the place of an account or a shelf.
extension Identifier {
    private static let accountEnding: UInt16 = 0xACC0
    private static let shelfEnding: UInt16 = 0x5E1F

    /// Whether the id ends like that of an account or a shelf. One in 32,768 random ids does.
    package var isDerived: Bool {
        let ending = UInt16(truncatingIfNeeded: low)
        return ending == Self.accountEnding || ending == Self.shelfEnding
    }

    /// Whether the id ends like that of a shelf.
    package var isShelf: Bool { UInt16(truncatingIfNeeded: low) == Self.shelfEnding }

    /// The id consists of the first 14 bytes of SHA-256 of `larder.account.` and the name, then
    /// `ac c0`.
    package static func accountDocument(_ username: Username) -> DocumentID {
        hashing(Array("larder.account.\(username.text)".utf8), ending: accountEnding)
    }

    /// The document that tells the user name of an account that was lost and came back. Its id is
    /// made of `larder.returned.` and the 16 bytes of the user id, and ends like an account's.
    package static func returnedAccount(of user: UserID) -> DocumentID {
        hashing(Array("larder.returned.".utf8) + user.bytes, ending: accountEnding)
    }

    /// The root of the directory, see `DirectoryLayout`. Its id is made of `larder.directory` and ends
    /// like an account's, as do those of the next three.
    package static let directory = hashing(
        Array("larder.directory".utf8), ending: accountEnding)

    /// The document with the account's entry. Its id is made of `larder.directory.entries.` and the
    /// 8 hexadecimal digits with which the account's replica ids begin.
    package static func directoryEntries(of user: UserID) -> DocumentID {
        let prefix = ReplicaID(of: user, random: 0).hex.prefix(8)
        return hashing(Array("larder.directory.entries.\(prefix)".utf8), ending: accountEnding)
    }

    /// A node of the trie of names. Its id is made of `larder.directory.names.` and the prefix.
    package static func directoryNames(_ prefix: String) -> DocumentID {
        hashing(Array("larder.directory.names.\(prefix)".utf8), ending: accountEnding)
    }

    /// The accounts beyond the root that were ever made administrators. Its id is made of
    /// `larder.directory.administrators`.
    package static let directoryAdministrators = hashing(
        Array("larder.directory.administrators".utf8), ending: accountEnding)

    /// The document that says which account a person of an identity provider uses. Its id is made of
    /// `larder.identity.`, the provider's address, a line feed and its id of the person, and ends
    /// like an account's.
    package static func identityDocument(issuer: String, subject: String) -> DocumentID {
        hashing(Array("larder.identity.\(issuer)\n\(subject)".utf8), ending: accountEnding)
    }

    /// The id consists of the first 14 bytes of SHA-256 of `larder.shelf.` and the 16 bytes of the
    /// user id, then `5e 1f`.
    package static func shelfDocument(_ user: UserID) -> DocumentID {
        hashing(Array("larder.shelf.".utf8) + user.bytes, ending: shelfEnding)
    }

    /// The document of a person's subscriptions to notifications. Its id is made of
    /// `larder.subscriptions.` and the 16 bytes of the user id, and ends like an account's.
    package static func subscriptionsDocument(of user: UserID) -> DocumentID {
        hashing(Array("larder.subscriptions.".utf8) + user.bytes, ending: accountEnding)
    }

    /// The documents that list who has subscriptions. Their ids are made of `larder.subscribers.`
    /// and a digit, and end like an account's.
    package static let rosters = (0..<8).map {
        hashing(Array("larder.subscribers.\($0)".utf8), ending: accountEnding)
    }

    package static func roster(of user: UserID) -> DocumentID {
        rosters[Int(user.low % UInt64(rosters.count))]
    }

    /// The document of a person's sessions.
    package static func sessionsDocument(of user: UserID) -> DocumentID {
        sessionsDocument(naming: newSession(of: user))
    }

    /// The document in which a session is looked for. Its id is made of `larder.sessions.` and the
    /// last 8 bytes of the session's id, and ends like an account's.
    static func sessionsDocument(naming session: Identifier) -> DocumentID {
        hashing(Array("larder.sessions.".utf8) + session.bytes.suffix(8), ending: accountEnding)
    }

    /// The ids of a person's sessions end alike, so that a refresh token leads to their document: with
    /// 8 bytes of SHA-256 of `larder.session.` and the user id. The first 8 are random, because the
    /// command line names a session by its beginning.
    static func newSession(of user: UserID) -> Identifier {
        let end = hashing(Array("larder.session.".utf8) + user.bytes, ending: 0).high
        return Identifier(high: secureRandom().high, low: end)
    }

    /// The document of a person's newest requests with an `Idempotency-Key`. Its id is made of
    /// `larder.requests.` and the 16 bytes of the user id, and ends like an account's.
    package static func requestsDocument(of user: UserID) -> DocumentID {
        hashing(Array("larder.requests.".utf8) + user.bytes, ending: accountEnding)
    }

    /// The document of a person's personal tokens. Its id is made of `larder.tokens.` and the 16 bytes
    /// of the user id, and ends like an account's.
    package static func tokensDocument(of user: UserID) -> DocumentID {
        hashing(Array("larder.tokens.".utf8) + user.bytes, ending: accountEnding)
    }

    /// The document of a person's refresh token from the identity provider. Its id is made of
    /// `larder.grant.` and the 16 bytes of the user id, and ends like an account's.
    package static func grantDocument(of user: UserID) -> DocumentID {
        hashing(Array("larder.grant.".utf8) + user.bytes, ending: accountEnding)
    }

    /// The document that counts what a person has stored in each list. Its id is made of
    /// `larder.storage.` and the 16 bytes of the user id, and ends like an account's.
    package static func storageDocument(of user: UserID) -> DocumentID {
        hashing(Array("larder.storage.".utf8) + user.bytes, ending: accountEnding)
    }

    /// The jobs that have to outlast Redis. Its id is made of `larder.duties` and ends like an
    /// account's, as do those of the next two.
    package static let duties = hashing(Array("larder.duties".utf8), ending: accountEnding)

    /// Whose devices have changes that the servers lost. Its id is made of `larder.rollback`.
    package static let rollbackReports = hashing(
        Array("larder.rollback".utf8), ending: accountEnding)

    /// The copies of lists that wait for an owner to accept them. Its id is made of `larder.copies.`
    /// and the 32 bits by which a list's id names its founder, because a lost list tells no more.
    package static func offeredCopies(to owner: UserID) -> DocumentID {
        offeredCopies(toFounderOf: DocumentID(ofListBy: owner, random: 0))
    }

    package static func offeredCopies(toFounderOf list: DocumentID) -> DocumentID {
        hashing(Array("larder.copies.".utf8) + list.bytes[8..<12], ending: accountEnding)
    }

    /// The entry of one person's copy in that document: `larder.copy.` and the 16 bytes of each id.
    package static func offeredCopy(of list: DocumentID, by holder: UserID) -> EntryID {
        hashing(Array("larder.copy.".utf8) + list.bytes + holder.bytes, ending: accountEnding)
    }

    /// The document that says since when the list is in the trash. Its id is made of `larder.trash.`
    /// and the last hexadecimal digit of the list's id.
    package static func trashDates(of list: DocumentID) -> DocumentID {
        hashing(Array("larder.trash.\(list.hex.suffix(1))".utf8), ending: accountEnding)
    }

    /// The document that lists the photos of a list. Its id is made of `larder.album.` and the 16 bytes
    /// of the list's id, and ends like an account's, as do those of the next two.
    package static func album(of list: DocumentID) -> DocumentID {
        hashing(Array("larder.album.".utf8) + list.bytes, ending: accountEnding)
    }

    /// Its id is made of `larder.photo.` and the 16 bytes of each id.
    package static func photoDocument(_ photo: Identifier, of list: DocumentID) -> DocumentID {
        hashing(Array("larder.photo.".utf8) + list.bytes + photo.bytes, ending: accountEnding)
    }

    /// Lists the lists that have photos, and whose ids begin with this byte. Its id is made of
    /// `larder.albums.` and that byte.
    package static func albums(_ first: UInt8) -> DocumentID {
        hashing(Array("larder.albums.".utf8) + [first], ending: accountEnding)
    }

    package static func newUser() -> UserID { secureRandom() }

    /// Whoever runs the servers, in access tokens that they have signed with the servers' own key.
    /// No account has this id.
    package static let operators = UserID.zero

    static func secureRandom() -> Identifier {
        Identifier(high: .random(in: .min ... .max), low: .random(in: .min ... .max))
    }

    private static func hashing(_ bytes: [UInt8], ending: UInt16) -> Identifier {
        let start: [UInt8] = Array(SHA256.hash(data: bytes).prefix(14))
        return Identifier(bytes: start + [UInt8(ending >> 8), UInt8(truncatingIfNeeded: ending)])
            ?? .zero
    }
}
