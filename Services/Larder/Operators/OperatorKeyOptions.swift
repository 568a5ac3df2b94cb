import Accounts
import ArgumentParser
import Bus
import ListCRDT
import Observability
import ReplicaStore

/// The options with which the operator of the servers is let in by a gateway.
struct OperatorKeyOptions: ParsableArguments {
    @Option(
        variable: "LARDER_SIGNING_KEY",
        help: "File of the key with which gateways sign access tokens, to act as the operator.",
        valueName: "file")
    var signingKey = "larder-signing-key.pem"

    @Option(
        variable: "LARDER_SERVER", help: "The server's address, to act as the operator.",
        valueName: "url")
    var server = EntryOptions.standardServer

    func validate() throws { try OptionEnvironment.current.validate() }

    func administration() async throws -> Administration {
        let issuer = await AccessTokenIssuer(try SigningKey.load(path: signingKey))
        let token = try await issuer.issue(
            user: .operators, username: "operators", family: .zero, now: wallClockMilliseconds())
        return Administration(server: server, token: token)
    }
}
