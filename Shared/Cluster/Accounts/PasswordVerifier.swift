import CryptoExtras
import Foundation
import ListCRDT

/// Cost parameters of scrypt. A hash takes 128·N·r bytes of memory, and time in proportion to
/// N·r·p.
package struct ScryptCost: Hashable, Sendable {
    /// Takes 32 MiB and some 270 ms of one core. It is one of the costs that the OWASP Password
    /// Storage Cheat Sheet recommends.
    package static let standard = ScryptCost(log2N: 15, r: 8, p: 3)

    package let log2N: Int
    package let r: Int
    package let p: Int

    package init(log2N: Int, r: Int, p: Int) {
        self.log2N = log2N
        self.r = r
        self.p = p
    }

    /// Whether a stored verifier may ask for this cost. The bound is 512 MiB.
    var isAcceptable: Bool {
        (1...18).contains(log2N) && (1...16).contains(r) && (1...4).contains(p)
    }

    /// Derives a key with scrypt (RFC 7914). Throws only if memory is short or a parameter is
    /// invalid.
    package func deriveKey(from password: [UInt8], salt: [UInt8], byteCount: Int) throws -> [UInt8]
    {
        let key = try KDF.Scrypt.deriveKey(
            from: password, salt: salt, outputByteCount: byteCount, rounds: 1 << log2N,
            blockSize: r, parallelism: p)
        return key.withUnsafeBytes { Array($0) }
    }
}

/// What is stored instead of a password: `$scrypt$ln=15,r=8,p=3$<salt>$<key>`, with salt and key in
/// base64 without padding. Its description and mirror never show it.
package struct PasswordVerifier: Hashable, Sendable, CustomStringConvertible, CustomReflectable {
    static let saltBytes = 16
    static let keyBytes = 32

    package let cost: ScryptCost
    let salt: [UInt8]
    let key: [UInt8]

    init(cost: ScryptCost, salt: [UInt8], key: [UInt8]) {
        self.cost = cost
        self.salt = salt
        self.key = key
    }

    /// Returns nil for anything that ``bytes`` would not write, and for a cost that is not
    /// acceptable.
    package init?(bytes: [UInt8]) {
        guard let text = String(validating: bytes, as: UTF8.self) else { return nil }
        let parts = text.split(separator: "$", omittingEmptySubsequences: false)
        guard parts.count == 5, parts[0].isEmpty, parts[1] == "scrypt",
            let cost = Self.cost(parts[2]),
            let salt = Self.decode(parts[3]), let key = Self.decode(parts[4]),
            salt.count == Self.saltBytes, key.count == Self.keyBytes
        else { return nil }
        self.init(cost: cost, salt: salt, key: key)
    }

    /// A verifier that no password matches, for accounts without one.
    package static func matchingNothing() -> PasswordVerifier {
        let key = Identifier.secureRandom().bytes + Identifier.secureRandom().bytes
        return PasswordVerifier(
            cost: .standard, salt: Identifier.secureRandom().bytes, key: key)
    }

    package var bytes: [UInt8] {
        Array(
            "$scrypt$ln=\(cost.log2N),r=\(cost.r),p=\(cost.p)$\(Self.encode(salt))$\(Self.encode(key))"
                .utf8)
    }

    package var description: String { "scrypt verifier" }
    package var customMirror: Mirror { Mirror(reflecting: description) }

    /// Compares in constant time, so that the duration does not tell where the two keys differ.
    func matches(_ candidate: [UInt8]) -> Bool {
        candidate.count == key.count && zip(candidate, key).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
    }

    private static func cost(_ text: Substring) -> ScryptCost? {
        let numbers = zip(
            ["ln=", "r=", "p="], text.split(separator: ",", omittingEmptySubsequences: false)
        ).compactMap {
            $1.hasPrefix($0) ? UInt8($1.dropFirst($0.count)).map(Int.init) : nil
        }
        guard numbers.count == 3 else { return nil }
        let cost = ScryptCost(log2N: numbers[0], r: numbers[1], p: numbers[2])
        return cost.isAcceptable ? cost : nil
    }

    private static func encode(_ bytes: [UInt8]) -> String {
        String(Data(bytes).base64EncodedString().prefix { $0 != "=" })
    }

    private static func decode(_ text: Substring) -> [UInt8]? {
        let padding = String(repeating: "=", count: (4 - text.utf8.count % 4) % 4)
        return Data(base64Encoded: text + padding).map(Array.init)
    }
}
