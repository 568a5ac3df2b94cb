import Crypto
import ListCRDT

/// A refresh token has the form `<family>.<secret>`, with 32 and 64 hexadecimal digits.
struct RefreshToken {
    let family: Identifier
    let secret: [UInt8]

    static func random(family: Identifier) -> RefreshToken {
        RefreshToken(
            family: family,
            secret: Identifier.secureRandom().bytes + Identifier.secureRandom().bytes)
    }

    private init(family: Identifier, secret: [UInt8]) {
        self.family = family
        self.secret = secret
    }

    init?(_ text: String) {
        let digits = Array(text.utf8)
        guard digits.count == 97, digits[32] == UInt8(ascii: "."),
            let family = Identifier(hex: String(decoding: digits[..<32], as: UTF8.self)),
            let left = Identifier(hex: String(decoding: digits[33..<65], as: UTF8.self)),
            let right = Identifier(hex: String(decoding: digits[65...], as: UTF8.self))
        else { return nil }
        self.init(family: family, secret: left.bytes + right.bytes)
    }

    var text: String {
        let halves = [secret.prefix(16), secret.suffix(16)].compactMap {
            Identifier(bytes: $0)?.hex
        }
        return "\(family.hex).\(halves.joined())"
    }

    /// Only this hash is stored, so nobody can use what they read there. The secret is random,
    /// so a plain hash is enough.
    var secretHash: [UInt8] { Array(SHA256.hash(data: secret)) }
}

/// The hashes of a session's valid refresh tokens. A token is valid until one of its successors is
/// used, so a client may repeat a refresh whose answer was lost.
struct ValidTokens: Hashable, Sendable {
    static let hashBytes = SHA256.byteCount
    /// Most successors of one token that are valid at once; the newest stay.
    private static let successorsMax = 8

    /// How many tokens were used, each a successor of the one before.
    var generation: Int64 = 0
    /// The token that was used last.
    var used: [UInt8]?
    /// Its successors, the newest last.
    var issued: [[UInt8]]

    func contains(_ hash: [UInt8]) -> Bool { hash == used || issued.contains(hash) }

    /// Gives a valid token a successor. Each repeat gets another one, because requests may arrive in
    /// any order.
    mutating func use(_ hash: [UInt8], issuing successor: [UInt8]) {
        if hash != used { self = ValidTokens(generation: generation + 1, used: hash, issued: []) }
        issued = (issued + [successor]).suffix(Self.successorsMax)
    }

    /// The later generation wins. Within one, every token that was issued counts.
    func joined(_ other: ValidTokens) -> ValidTokens {
        if generation != other.generation { return generation > other.generation ? self : other }
        return ValidTokens(
            generation: generation, used: used ?? other.used,
            issued: issued + other.issued.filter { !issued.contains($0) })
    }
}

extension [UInt8] {
    /// The hashes of refresh tokens that stand here one after the other.
    var tokenHashes: [[UInt8]] {
        stride(from: 0, to: count, by: ValidTokens.hashBytes).map {
            Array(self[$0...].prefix(ValidTokens.hashBytes))
        }
    }
}
