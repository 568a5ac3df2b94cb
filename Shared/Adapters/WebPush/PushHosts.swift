internal import ArgumentParser
internal import Foundation
internal import Observability

/// The scheme, host and port of an address: `https://push.example.org`.
package struct PushOrigin: Hashable, OptionValue, CustomStringConvertible {
    package static let expected = "a host, or an origin such as https://push.example.org:8443"

    package let description: String
    /// With the port, unless that is the scheme's own.
    package let host: String

    /// The origin of a URL that has a path. It accepts so little that no two parsers can disagree
    /// about the host: no user name, no capitals, no escapes.
    package init?(of url: String) {
        let form = #/(https?)://([a-z0-9][a-z0-9.\-]*)(?::([1-9][0-9]{0,4}))?/[!-\[\]-~]*/#
        guard let (_, scheme, name, port) = url.wholeMatch(of: form)?.output,
            port.map({ UInt16($0) != nil }) ?? true, URL(string: url) != nil
        else { return nil }
        let usual: Substring = scheme == "https" ? "443" : "80"
        host = name + (port.flatMap { $0 == usual ? nil : ":\($0)" } ?? "")
        description = "\(scheme)://\(host)"
    }

    package init?(argument: String) {
        let text = argument.contains("://") ? argument : "https://\(argument)"
        let url = text.lowercased() + (text.hasSuffix("/") ? "" : "/")
        guard url.count(where: { $0 == "/" }) == 3 else { return nil }
        self.init(of: url)
    }
}

/// Where messages may be posted. Endpoints are addresses that users supply, so any other could make
/// the server call into its own network.
package struct PushHosts: Sendable {
    package static let endpointBytesMax = 2_048

    /// Chrome uses the first, and other builds of Chromium the second.
    private static let google = ["fcm.googleapis.com", "jmt17.google.com"]
    private static let domains = [
        ".push.apple.com", ".push.services.mozilla.com", ".notify.windows.com",
    ]

    private let added: [PushOrigin]

    /// - Parameter added: what the operator allows beside the services of the browsers' vendors.
    package init(added: [PushOrigin] = []) { self.added = added }

    /// Nil if nothing may be posted to this endpoint.
    package func origin(of endpoint: String) -> PushOrigin? {
        guard endpoint.utf8.count <= Self.endpointBytesMax, let origin = PushOrigin(of: endpoint)
        else { return nil }
        let isVendors =
            Self.google.contains(origin.host) || Self.domains.contains(where: origin.host.hasSuffix)
        return isVendors && endpoint.hasPrefix("https:") || added.contains(origin) ? origin : nil
    }
}
