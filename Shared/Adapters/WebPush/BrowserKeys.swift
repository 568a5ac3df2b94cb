internal import Accounts
package import Crypto
internal import Foundation

/// The keys of a subscription, with which messages are encrypted for its browser (RFC 8291).
package struct BrowserKeys: Sendable {
    /// Push services need accept only 4,096 bytes, of which the header, the delimiter and the tag
    /// take 103.
    package static let textBytesMax = 3_993

    package struct TextTooLong: Error {}

    private static let recordSize: [UInt8] = [0, 0, 0x10, 0]
    private static let lastRecordDelimiter: UInt8 = 2

    private let key: P256.KeyAgreement.PublicKey
    private let secret: [UInt8]

    /// Takes both in base64url. Nil unless they are a point on P-256 and 16 bytes.
    package init?(p256dh: String, auth: String) {
        guard let point = Base64URL.bytes(p256dh), let secret = Base64URL.bytes(auth),
            secret.count == 16,
            let key = try? P256.KeyAgreement.PublicKey(x963Representation: point)
        else { return nil }
        (self.key, self.secret) = (key, secret)
    }

    /// Returns a body in the content coding `aes128gcm`, with a single record. Each message needs
    /// a new `sender` and `salt`.
    package func encrypt(
        _ text: [UInt8], sender: P256.KeyAgreement.PrivateKey = .init(),
        salt: SymmetricKey = SymmetricKey(size: .bits128)
    ) throws -> [UInt8] {
        guard text.count <= Self.textBytesMax else { throw TextTooLong() }
        let (point, salt) = (Array(sender.publicKey.x963Representation), salt.bytes)
        let material = try sender.sharedSecretFromKeyAgreement(with: key).hkdfDerivedSymmetricKey(
            using: SHA256.self, salt: secret,
            sharedInfo: Array("WebPush: info\0".utf8) + Array(key.x963Representation) + point,
            outputByteCount: 32)
        func derived(_ what: String, _ count: Int) -> SymmetricKey {
            HKDF<SHA256>.deriveKey(
                inputKeyMaterial: material, salt: salt,
                info: Array("Content-Encoding: \(what)\0".utf8), outputByteCount: count)
        }
        let record = try AES.GCM.seal(
            text + [Self.lastRecordDelimiter], using: derived("aes128gcm", 16),
            nonce: AES.GCM.Nonce(data: derived("nonce", 12).bytes))
        let header: [UInt8] = salt + Self.recordSize + [UInt8(point.count)] + point
        return header + Array(record.ciphertext) + Array(record.tag)
    }
}

extension SymmetricKey {
    fileprivate var bytes: [UInt8] { withUnsafeBytes { Array($0) } }
}
