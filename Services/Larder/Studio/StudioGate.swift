import Crypto
import Foundation
import Observability

/// Decides which requests the studio answers: those with its token, under a name of this machine,
/// and from no other site.
struct StudioGate: Sendable {
    private static let loopback = ["127.0.0.1", "localhost", "[::1]"]

    private let token = SymmetricKey(size: .bits192).withUnsafeBytes { bytes in
        bytes.map { String(format: "%02x", $0) }.joined()
    }
    /// As in a URL.
    private let host: String

    init(listen: HostPort) {
        let name = listen.host.contains(":") ? "[\(listen.host)]" : listen.host
        host = listen.isEverywhere ? Self.loopback[0] : name.lowercased()
    }

    func address(port: Int) -> String { "http://\(host):\(port)/\(token)/" }

    /// Returns the path below the token, or nil if the request is refused.
    ///
    /// Any port will do, since tunnels and containers change it. The name must not be one that
    /// another site could point at this machine.
    func admit(path: String, authority: String?, origin: String?) -> String? {
        guard let authority = authority?.lowercased(),
            (Self.loopback + [host]).contains(authority.replacing(/:\d+$/, with: "")),
            origin == nil || origin == "http://\(authority)"
        else { return nil }
        let parts = path.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: false)
        // Comparing digests tells nothing of the token by the time that it takes.
        guard parts.count == 3,
            SHA256.hash(data: Array(parts[1].utf8)) == SHA256.hash(data: Array(token.utf8))
        else { return nil }
        return String(parts[2])
    }
}
