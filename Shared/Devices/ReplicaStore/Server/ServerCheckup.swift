internal import Foundation
internal import NIOHTTP1

/// What one check has found.
package struct CheckAnswer: Codable, Equatable, Sendable {
    package var name: String
    /// `ok`, `warning` or `fault`.
    package var state: String
    package var finding: String
    /// What to do, unless all is well.
    package var advice: String?

    package init(_ name: String, _ state: String, _ finding: String, _ advice: String? = nil) {
        (self.name, self.state, self.finding, self.advice) = (name, state, finding, advice)
    }
}

/// The gateway's checks of the servers, and those of the way to them from here.
extension Administration {
    private struct Report: Decodable {
        var address: String
        var checks: [CheckAnswer]
    }

    /// Throws only if this person may not ask. A server that does not answer is a finding.
    ///
    /// - Parameter ofTheWay: whether to judge also the way from here to the server.
    package func checks(ofTheWay: Bool = true) async throws -> [CheckAnswer] {
        let client = try await client()
        let report: Report
        do { report = try await ask(.POST, "/v1/admin/checks") } catch let error as DeviceError
            where error.kind == .tryAgain && error.code != "rate_limited"
        {
            let advice =
                error.code == "unreachable"
                ? "Start the gateway, or name its address. Its log says why it has ended."
                : "The gateway runs, but could make no check. Its log says why, and so does, on the server: larder doctor --as-operator"
            return [CheckAnswer("services", "fault", error.description, advice)]
        }
        guard ofTheWay else { return report.checks }
        return report.checks + [
            Self.address(asked: client.server, told: report.address), Self.https(report.address),
            await Self.webSocket(client),
        ]
    }

    private static func address(asked: String, told: String) -> CheckAnswer {
        guard isLocal(asked) || origin(asked) == origin(told) else {
            return CheckAnswer(
                "address", "fault", "Links begin with \(told), not with \(asked).",
                "Name the proxy in LARDER_TRUSTED_PROXIES, or correct LARDER_PUBLIC_URL.")
        }
        guard isLocal(told) else {
            return CheckAnswer("address", "ok", "Links begin with \(told).")
        }
        return CheckAnswer(
            "address", "warning", "Only \(told) was tried, which other devices do not reach.",
            "Ask at the address that people use: with --server, or on the app's page People.")
    }

    private static func https(_ address: String) -> CheckAnswer {
        if address.hasPrefix("https:") { return CheckAnswer("https", "ok", "It is on.") }
        if isLocal(address) { return CheckAnswer("https", "ok", "This machine needs none.") }
        return CheckAnswer(
            "https", "warning",
            "Passwords travel unencrypted, and the app can be neither installed nor opened offline.",
            "Put a proxy with a certificate in front: Shared/Manual/host/https.md")
    }

    private static func webSocket(_ client: GatewayClient) async -> CheckAnswer {
        let address: String
        do { address = try await client.liveAddress() } catch {
            return CheckAnswer(
                "websocket", "fault", "The gateway names no live address. \(error)",
                "See the checks services and live.")
        }
        do {
            try await LiveConnection(address: address, token: "").knock()
            return CheckAnswer("websocket", "ok", "\(address) can be opened.")
        } catch {
            return CheckAnswer(
                "websocket", "fault", "\(error)",
                "Let the proxy pass WebSockets on, or correct LARDER_LIVE_URL: Shared/Manual/host/https.md"
            )
        }
    }

    private static func isLocal(_ address: String) -> Bool {
        ["localhost", "127.0.0.1", "::1", "[::1]"].contains(URLComponents(string: address)?.host)
    }

    /// An address without what people may write or leave out.
    private static func origin(_ address: String) -> String {
        address.lowercased().replacing(/:(80|443)(?=\/|$)/, with: "")
    }
}
