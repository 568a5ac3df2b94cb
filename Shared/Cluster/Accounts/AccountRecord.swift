package import ListCRDT

/// The content of an account document: user name, user id and password verifier. They are the
/// fields of its head entry.
package struct AccountRecord: Hashable, Sendable {
    package let username: String
    package let user: UserID
    package let verifier: PasswordVerifier
    package let createdMilliseconds: UInt64
    /// The document of the person at the identity provider who may use this account.
    package let identity: DocumentID?

    package init(
        username: Username, user: UserID, verifier: PasswordVerifier, createdMilliseconds: UInt64,
        identity: DocumentID? = nil
    ) {
        self.username = username.text
        self.user = user
        self.verifier = verifier
        self.createdMilliseconds = createdMilliseconds
        self.identity = identity
    }

    /// Returns nil if the document is not an account, is empty (nobody has registered the name), or
    /// cannot be read.
    package init?(_ document: Document) {
        guard document.kind == .account, let head = document.entries[.head]?.shown,
            let username = head[.username]?.text,
            let user = head[.userID]?.data.flatMap({ UserID(bytes: $0) }),
            let verifier = head[.passwordVerifier]?.data.flatMap({ PasswordVerifier(bytes: $0) })
        else { return nil }
        self.username = username
        self.user = user
        self.verifier = verifier
        createdMilliseconds = head[.createdMilliseconds]?.integer.map { UInt64(clamping: $0) } ?? 0
        identity = head[.identity]?.data.flatMap { DocumentID(bytes: $0) }
    }

    /// The fields of its entry in the directory.
    package var listing: [FieldChange] {
        [
            .set(.username, .string(username)),
            .set(.createdMilliseconds, .int(Int64(clamping: createdMilliseconds))),
        ]
    }

    /// The fields that registration writes, in one operation on the head entry.
    package var changes: [FieldChange] {
        [
            .set(.username, .string(username)),
            .set(.userID, .bytes(user.bytes)),
            .set(.passwordVerifier, .bytes(verifier.bytes)),
            .set(.createdMilliseconds, .int(Int64(clamping: createdMilliseconds))),
        ] + (identity.map { [.set(.identity, .bytes($0.bytes))] } ?? [])
    }
}
