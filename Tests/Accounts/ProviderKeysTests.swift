import Accounts
import Foundation
import JWTKit
import ListCRDT
import Testing

@Suite("Identity tokens of a provider")
struct ProviderKeysTests {
    private struct Claims: JWTPayload {
        var iss = "https://login.test"
        var sub = "17"
        var aud = ["larder"]
        var azp: String?
        var exp = 2_000
        var iat = 1_000
        var nonce: String? = "n"
        var preferred_username: String? = "Ada"

        func verify(using algorithm: some JWTAlgorithm) throws {}
    }

    private let now: UInt64 = 1_500_000
    private let key = ES256PrivateKey()

    /// The provider's key set, with `more` behind the key.
    private func keySet(_ more: String = "", algorithm: String = #""alg":"ES256","#) throws
        -> [UInt8]
    {
        let point = try #require(key.publicKey.parameters)
        return Array(
            """
            {"keys":[{"kty":"oct","kid":"o","k":"c2VjcmV0"},{"kty":"EC","crv":"P-256",\(algorithm)
            "kid":"a","use":"sig","x":"\(point.x)","y":"\(point.y)"}\(more)]}
            """.utf8)
    }

    private func signed(_ claims: Claims, id: String = "a") async throws -> String {
        let id = JWKIdentifier(string: id)
        return try await JWTKeyCollection().add(ecdsa: key, kid: id).sign(claims, kid: id)
    }

    private func verify(_ token: String, by keys: ProviderKeys, now: UInt64? = nil) async throws
        -> ProvidersPerson
    {
        try await keys.verify(
            token, from: "https://login.test", for: "larder", nonce: "n", now: now ?? self.now)
    }

    @Test("They tell who somebody is, also if the key does not say what it is for")
    func good() async throws {
        for algorithm in [#""alg":"ES256","#, ""] {
            let keys = try await ProviderKeys(keySet(algorithm: algorithm))
            var claims = Claims()
            var person = try await verify(signed(claims), by: keys)
            #expect(person.subject == "17" && person.name == "Ada")
            claims.aud.append("others")
            claims.azp = "larder"
            claims.preferred_username = nil
            person = try await verify(signed(claims), by: keys)
            #expect(person.subject == "17" && person.name == nil)
        }
    }

    @Test("Those for another log-in, client or time, or from another provider, are refused")
    func bad() async throws {
        let keys = try await ProviderKeys(keySet())
        let changes: [@Sendable (inout Claims) -> Void] = [
            { $0.iss = "https://login.test/" }, { $0.aud = ["others"] }, { $0.aud = [] },
            { $0.aud.append("others") }, { $0.azp = "others" }, { $0.nonce = "m" },
            { $0.nonce = nil }, { $0.exp = 1_440 }, { $0.iat = 1_560 }, { $0.sub = "" },
            { $0.sub = String(repeating: "x", count: 256) },
        ]
        let named = [
            "iss", "aud", "aud", "azp", "azp", "nonce", "nonce", "exp", "iat", "sub", "sub",
        ]
        for (index, change) in changes.enumerated() {
            var claims = Claims()
            change(&claims)
            let token = try await signed(claims)
            await #expect(throws: IdentityTokenError.wrongClaim(named[index]), "\(index)") {
                try await verify(token, by: keys)
            }
        }
    }

    @Test("Only the provider's own keys sign, and an unknown one is told apart")
    func keys() async throws {
        let keys = try await ProviderKeys(keySet())
        let unknown = try await signed(Claims(), id: "b")
        await #expect(throws: IdentityTokenError.unknownKey) { try await verify(unknown, by: keys) }

        let stranger = try await JWTKeyCollection().add(
            ecdsa: ES256PrivateKey(), kid: JWKIdentifier(string: "a")
        ).sign(Claims(), kid: JWKIdentifier(string: "a"))
        // What the provider publishes is no secret with which tokens are signed.
        let shared = try await JWTKeyCollection().add(
            hmac: HMACKey(from: "secret"), digestAlgorithm: .sha256
        ).sign(Claims())
        let parts = try await signed(Claims()).split(separator: ".")
        let none = Data(#"{"alg":"none"}"#.utf8).base64EncodedString().prefix { $0 != "=" }
        for token in [stranger, shared, "\(none).\(parts[1])."] {
            await #expect(throws: IdentityTokenError.wrongSignature, "\(token)") {
                try await verify(token, by: keys)
            }
        }
        for token in ["", "..", "a.b.c"] {
            await #expect(throws: IdentityTokenError.invalid, "\(token)") {
                try await verify(token, by: keys)
            }
        }
        for set in ["", "[]", #"{"keys":[]}"#, #"{"keys":[{"kty":"oct","kid":"o","k":"YQ"}]}"#] {
            await #expect(throws: IdentityTokenError.invalid, "\(set)") {
                _ = try await ProviderKeys(Array(set.utf8))
            }
        }
    }

    @Test("What a browser keeps during a log-in is good for ten minutes, and for its purpose")
    func cookies() async throws {
        let tokens = await SignOnTokens(.generate())
        let flow = SignOnFlow(invitation: "abc")
        let token = try await tokens.token(for: flow, now: now)
        #expect(await tokens.content(of: token, now: now + 599_000) == flow)
        #expect(await tokens.content(of: token, now: now + 600_000) as SignOnFlow? == nil)
        #expect(await tokens.content(of: token, now: now) as ProvedPerson? == nil)
        #expect(await tokens.content(of: token + "A", now: now) as SignOnFlow? == nil)
        let others = await SignOnTokens(.generate())
        #expect(await others.content(of: token, now: now) as SignOnFlow? == nil)
        #expect(Set([flow.state, flow.nonce, flow.verifier]).count == 3)
        #expect(flow.verifier.count == 64 && flow.challenge.count == 43)
    }
}
