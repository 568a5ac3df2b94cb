internal import ArgumentParser
internal import Foundation
package import Logging
package import Observability

/// The options that name the household's identity provider.
package struct ProviderOptions: ParsableArguments {
    private static let secretVariable = "LARDER_OIDC_SECRET"

    @Option(
        variable: "LARDER_OIDC_ISSUER",
        help: "Address of an OpenID Connect provider through which people can log in.",
        valueName: "url")
    var oidcIssuer = ""

    @Option(
        variable: "LARDER_OIDC_FIRST_ISSUER",
        help:
            "After the provider has moved: the address under which its people got their accounts.",
        valueName: "url")
    var oidcFirstIssuer = ""

    @Option(
        variable: "LARDER_OIDC_AUTH_METHOD",
        help:
            "How the secret is sent: client_secret_basic or client_secret_post. If not set, as the provider offers.",
        valueName: "method")
    var oidcAuthMethod = ""

    @Option(
        variable: "LARDER_OIDC_CLIENT_ID", help: "Larder's client id at the provider.",
        valueName: "id")
    var oidcClientId = "larder"

    // An option would show the secret in the process list.
    @Option(
        variable: "LARDER_OIDC_SECRET_FILE",
        help:
            "File with the client's secret, which can also be the variable LARDER_OIDC_SECRET. Without either, the client has none.",
        valueName: "file")
    var oidcSecretFile = ""

    @Option(
        variable: "LARDER_OIDC_NAME", help: "What people call the provider; shown on the button.",
        valueName: "name")
    var oidcName = "OpenID"

    @Option(
        variable: "LARDER_OIDC_ONLY",
        help: "Whether the provider is the only way in, without passwords.",
        valueName: "true|false")
    var oidcOnly = false

    private var authentication: ProviderSettings.Authentication? { .init(rawValue: oidcAuthMethod) }

    package init() {}

    package func validate() throws {
        guard oidcAuthMethod.isEmpty || authentication != nil else {
            throw ValidationError(
                "--oidc-auth-method is client_secret_basic or client_secret_post.")
        }
        guard !oidcIssuer.isEmpty else {
            if oidcOnly { throw ValidationError("--oidc-only needs --oidc-issuer.") }
            return
        }
        guard let url = URL(string: oidcIssuer), ["http", "https"].contains(url.scheme),
            url.host() != nil, url.query() == nil, url.fragment() == nil
        else {
            throw ValidationError(
                "--oidc-issuer is an address such as https://login.example.org/realms/home.")
        }
    }

    /// The provider, and the service that sends requests to it. Neither if none is configured.
    package func connect(now: @escaping @Sendable () -> UInt64, logger: Logger) throws
        -> (provider: IdentityProvider?, services: [NamedService])
    {
        guard !oidcIssuer.isEmpty else { return (nil, []) }
        var settings = ProviderSettings(
            issuer: oidcIssuer, clientID: oidcClientId, secret: try secret(), name: oidcName,
            isOnlyWay: oidcOnly)
        settings.firstIssuer = oidcFirstIssuer.isEmpty ? nil : oidcFirstIssuer
        settings.authentication = authentication
        let client = ProviderClient()
        let provider = IdentityProvider(settings, now: now, logger: logger, fetch: client.fetch)
        return (provider, [NamedService("identity-provider", client)])
    }

    private func secret() throws -> String? {
        guard !oidcSecretFile.isEmpty else {
            return OptionEnvironment.current.value(of: Self.secretVariable)
        }
        guard let text = try? String(contentsOfFile: oidcSecretFile, encoding: .utf8) else {
            throw ValidationError("The file \(oidcSecretFile) cannot be read.")
        }
        return text.trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
