import CLibZMQ

/// A key pair for CURVE, ZeroMQ's encryption. Each key is 40 characters of Z85 text.
package struct CurveKeyPair: Sendable, Equatable {
    package let publicKey: String
    package let secretKey: String

    package init(publicKey: String, secretKey: String) throws(ZeroMQError) {
        guard publicKey.utf8.count == 40, secretKey.utf8.count == 40 else {
            throw .misuse("a CURVE key has 40 characters (Z85)")
        }
        self.publicKey = publicKey
        self.secretKey = secretKey
    }

    package static func generate() throws(ZeroMQError) -> CurveKeyPair {
        var publicKey = [CChar](repeating: 0, count: 41)
        var secretKey = [CChar](repeating: 0, count: 41)
        guard isCurveSupported, zmq_curve_keypair(&publicKey, &secretKey) == 0 else {
            throw .misuse("this build of libzmq has no CURVE")
        }
        return try CurveKeyPair(publicKey: text(publicKey), secretKey: text(secretKey))
    }

    package static var isCurveSupported: Bool { zmq_has("curve") == 1 }

    /// The text of a key's 32 bytes.
    static func text(ofKey bytes: [UInt8]) -> String? {
        var characters = [CChar](repeating: 0, count: 41)
        guard bytes.count == 32, zmq_z85_encode(&characters, bytes, bytes.count) != nil else {
            return nil
        }
        return text(characters)
    }

    private static func text(_ characters: [CChar]) -> String {
        String(decoding: characters.prefix(40).map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
}

/// The part that a socket plays in an encrypted connection.
enum CurveRole: Sendable {
    /// For sockets that bind. Accepts the clients that the context's `Doorkeeper` admits.
    case server(CurveKeyPair)
    /// For sockets that connect. Accepts only the server whose public key this is.
    case client(CurveKeyPair, serverPublicKey: String)
}
