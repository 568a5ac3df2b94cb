import Accounts
internal import GatewayAccounts
import ListCRDT
import Synchronization
import Testing

@Suite("Identity providers that differ, or change")
struct ProviderChangeTests {
    private let provider = FakeProvider()

    @Test("One that takes the secret only in the form gets it there")
    func post() async throws {
        provider.require(method: "client_secret_post")
        try await GatewayHarness.run(provider: provider.asGatewaySees()) { [provider] gateway in
            var browser = Browser(gateway: gateway)
            let entered = try await browser.logIn(by: provider, as: "1", called: "ada")
            #expect(entered.status == 200)
        }
    }

    @Test("A new key with the old id is fetched")
    func newKey() async throws {
        try await GatewayHarness.run(provider: provider.asGatewaySees()) { [provider] gateway in
            var browser = Browser(gateway: gateway)
            let entered = try await browser.logIn(by: provider, as: "1", called: "ada")
            #expect(entered.status == 200)
            provider.replaceKey()
            provider.pass(milliseconds: 60_000)
            let again = try await browser.logIn(by: provider, as: "1", called: "ada")
            #expect(again.status == 200)
        }
    }

    @Test("The log names the claim for which a token is refused")
    func reason() async throws {
        let lines = Mutex<[String]>([])
        let seen = provider.asGatewaySees(log: { line in lines.withLock { $0.append(line) } })
        try await GatewayHarness.run(provider: seen) { [provider] gateway in
            var browser = Browser(gateway: gateway)
            let page = try await browser.open("/v1/oidc")
            let back = try provider.logIn(at: page, as: "1", called: "ada") { $0.aud = "others" }
            #expect(try await browser.open(back) == "/enter#sign_on_failed")
        }
        #expect(lines.withLock { $0.joined() }.contains("claim aud"))
    }

    @Test("After a move, accounts are still linked under the first address")
    func moved() async throws {
        let seen = provider.asGatewaySees(only: false, log: { _ in }) {
            $0.firstIssuer = "https://old.test"
        }
        try await GatewayHarness.run(provider: seen) { [provider] gateway in
            var browser = Browser(gateway: gateway)
            let entered = try await browser.logIn(by: provider, as: "1", called: "ada")
            #expect(entered.status == 200)
            for (issuer, isLinked) in [("https://old.test", true), ("https://login.test", false)] {
                let link = gateway.ring.document(.identityDocument(issuer: issuer, subject: "1"))
                #expect((link != nil) == isLinked)
            }
        }
    }
}
