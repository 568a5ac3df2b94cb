import Crypto
import Foundation
import JWTKit

/// Says in a sentence why a key file cannot be used.
package struct KeyFileError: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String
}

/// Public key that verifies access tokens. It is all that the bridge has, so the bridge cannot
/// issue any.
package struct VerifyingKey: Sendable, Equatable {
    let key: EdDSA.PublicKey

    /// Reads a key in PEM form (`-----BEGIN PUBLIC KEY-----`).
    package init(pem: String) throws(KeyFileError) {
        do {
            key = try EdDSA.PublicKey(pem: pem)
        } catch {
            throw KeyFileError(description: "This is no Ed25519 public key in PEM form.")
        }
    }

    init(_ key: EdDSA.PublicKey) {
        self.key = key
    }

    package var pem: String { key.pemRepresentation }

    package static func load(path: String) throws(KeyFileError) -> VerifyingKey {
        guard let text = try? String(contentsOfFile: path, encoding: .utf8) else {
            throw KeyFileError(description: "The public key \(path) cannot be read.")
        }
        do {
            return try VerifyingKey(pem: text)
        } catch {
            throw KeyFileError(description: "\(path): \(error)")
        }
    }
}

/// Private Ed25519 key that signs access tokens. Whoever holds it can act as any user, so its
/// description and mirror never show it.
package struct SigningKey: Sendable, CustomStringConvertible, CustomReflectable {
    let key: EdDSA.PrivateKey

    package var verifyingKey: VerifyingKey { VerifyingKey(key.publicKey) }
    package var description: String { "Ed25519 signing key" }
    package var customMirror: Mirror { Mirror(reflecting: description) }

    /// 32 bytes for another key, which tell nothing of this one or of those for other purposes.
    package func derivedSecret(for purpose: String) -> [UInt8] {
        Array(SHA256.hash(data: Data("larder.\(purpose).\(key.pemRepresentation)".utf8)))
    }

    package static func generate() -> SigningKey {
        SigningKey(key: EdDSA.PrivateKey(backing: Curve25519.Signing.PrivateKey()))
    }

    /// Reads a key in PEM form (`-----BEGIN PRIVATE KEY-----`) or as base64 of its 32 raw bytes.
    /// Lines that begin with `#` are comments.
    package init(text: String) throws(KeyFileError) {
        let trimmed = text.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("#") }
            .joined(separator: "\n").trimmingCharacters(in: .whitespacesAndNewlines)
        if let key = try? EdDSA.PrivateKey(pem: trimmed) {
            self.key = key
        } else if let raw = Data(base64Encoded: trimmed),
            let key = try? Curve25519.Signing.PrivateKey(rawRepresentation: raw)
        {
            self.key = EdDSA.PrivateKey(backing: key)
        } else {
            throw KeyFileError(
                description:
                    "This is no Ed25519 private key, neither in PEM form nor as base64 of 32 bytes."
            )
        }
    }

    private init(key: EdDSA.PrivateKey) {
        self.key = key
    }

    /// Reads the key in the file. If there is no file, that is an error.
    package static func load(path: String) throws(KeyFileError) -> SigningKey {
        guard let text = try? String(contentsOfFile: path, encoding: .utf8) else {
            throw KeyFileError(description: "The signing key \(path) cannot be read.")
        }
        do {
            return try SigningKey(text: text)
        } catch {
            throw KeyFileError(description: "The signing key \(path) cannot be used: \(error)")
        }
    }

    /// Returns the key in the file. If there is no file, it makes one of mode 0600 with `new`. Any
    /// number of programs may call this at the same time and get the same key. The public half is
    /// written to `<path>.pub` if that file is missing.
    package static func loadOrCreate(path: String, new: SigningKey = generate())
        throws(KeyFileError) -> SigningKey
    {
        do {
            if !FileManager.default.fileExists(atPath: path) {
                try createAtomically(
                    Data(new.key.pemRepresentation.utf8), at: path, mode: 0o600)
            }
        } catch {
            throw KeyFileError(description: "The signing key \(path) cannot be made: \(error)")
        }
        let key = try load(path: path)
        // The public half is a convenience for bridges: where this folder is read-only, an operator
        // has to provide it.
        try? createAtomically(Data(key.verifyingKey.pem.utf8), at: path + ".pub", mode: 0o644)
        return key
    }

    /// Creates the file with its whole content or not at all, and never replaces an existing one:
    /// the content goes to a temporary file, which is linked under its final name when it is
    /// complete.
    private static func createAtomically(_ content: Data, at path: String, mode: Int) throws {
        guard !FileManager.default.fileExists(atPath: path) else { return }
        let temporary = "\(path).\(UInt64.random(in: .min ... .max))"
        let attributes: [FileAttributeKey: Any] = [.posixPermissions: mode]
        guard
            FileManager.default.createFile(atPath: temporary, contents: nil, attributes: attributes)
        else {
            throw KeyFileError(description: "no file can be created there")
        }
        defer { try? FileManager.default.removeItem(atPath: temporary) }
        // The file is still empty while its mode is set, so nobody can read the key in between.
        try FileManager.default.setAttributes(attributes, ofItemAtPath: temporary)
        try content.write(to: URL(fileURLWithPath: temporary))
        // A restore runs as root, and the gateways have to read its key, however it ends. This comes
        // last, because in a container root may not change the mode of another's file.
        if geteuid() == 0 {
            let folder = URL(filePath: path).deletingLastPathComponent().resolvingSymlinksInPath()
            let owner = try FileManager.default.attributesOfItem(atPath: folder.path).filter {
                [.ownerAccountID, .groupOwnerAccountID].contains($0.key)
            }
            try FileManager.default.setAttributes(owner, ofItemAtPath: temporary)
        }
        guard link(temporary, path) == 0 || errno == EEXIST else {
            throw KeyFileError(description: String(cString: strerror(errno)))
        }
    }
}
