internal import Crypto
package import ListCRDT

/// The shelf is the document that names the lists a person has.
package enum Shelf {
    /// The id of a user's shelf. It is computed from the user's id, in the same way as
    /// `Identifier.shelfDocument` of the server, so that nobody has to ask for it.
    package static func document(of user: UserID) -> DocumentID {
        let digest = SHA256.hash(data: Array("larder.shelf.".utf8) + user.bytes)
        let start: [UInt8] = Array(digest.prefix(14))
        return DocumentID(bytes: start + [0x5E, 0x1F]) ?? .zero
    }
}
