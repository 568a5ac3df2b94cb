internal import HTTPTypes
internal import Hummingbird

/// Where a person reaches the gateway, without a slash at the end: what the operator has configured,
/// or else the address at which their request came. It is told to nobody else, so a forged `Host`
/// misleads only its sender.
struct PublicAddress: Sendable {
    private static let forwardedHost = HTTPField.Name("X-Forwarded-Host")
    private static let forwardedProto = HTTPField.Name("X-Forwarded-Proto")

    /// The configured address, or where the gateway listens.
    let fixed: @Sendable () -> String
    let followsRequests: Bool
    let proxies: TrustedProxies

    func of(_ call: Call) -> String {
        guard followsRequests else { return fixed() }
        let isBelieved = proxies.trusts(call.context.address)
        // Each proxy appends what it was asked for, so the first is the person's.
        func forwarded(_ name: HTTPField.Name?) -> String? {
            guard isBelieved, let value = name.flatMap({ call.request.headers[$0] }) else {
                return nil
            }
            return value.split { $0 == "," || $0 == " " }.first.map(String.init)
        }
        guard let host = forwarded(Self.forwardedHost) ?? call.request.head.authority,
            Self.isHost(host)
        else { return fixed() }
        let isSecure = ["https", "wss"].contains(forwarded(Self.forwardedProto)?.lowercased())
        return "\(isSecure ? "https" : "http")://\(host)"
    }

    /// Whether it has only the characters of a name or an address, and of a port.
    private static func isHost(_ text: String) -> Bool {
        (1...262).contains(text.utf8.count)
            && text.allSatisfy {
                $0.isASCII && ($0.isLetter || $0.isNumber || ".-_:[]".contains($0))
            }
    }
}
