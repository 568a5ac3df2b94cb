internal import HTTPTypes
package import NIOCore
package import NIOHTTPTypes

/// The path below which a proxy offers Larder, such as `/larder`. Empty at the root of a host.
package struct SubPath: Sendable {
    package static let root = SubPath(text: "")
    /// What the gateway's own paths begin with.
    private static let own = WebApp.firstParts.union(["socket.io"])

    /// Needs no escaping in a page, a cookie or a header.
    package let text: String

    private init(text: String) { self.text = text }

    /// Nil if it is no plain path.
    package init?(_ path: some StringProtocol) {
        let parts = path.split(separator: "/")
        let isPlain = parts.allSatisfy { part in
            part != "." && part != ".."
                && part.allSatisfy {
                    $0.isASCII && ($0.isLetter || $0.isNumber || "._~%-".contains($0))
                }
        }
        guard isPlain, path.utf8.count <= 255 else { return nil }
        text = parts.map { "/\($0)" }.joined()
    }

    package init?(of url: String) {
        self.init(url.split(separator: "/").dropFirst(2).joined(separator: "/"))
    }

    /// A request's target without this path, whether or not the proxy has removed it. A path that
    /// begins like one of the gateway's own could not be told from it, and is left to the proxy.
    func removed(from target: String) -> String {
        guard let first = text.split(separator: "/").first, !Self.own.contains(first),
            target.hasPrefix(text)
        else { return target }
        let rest = target.dropFirst(text.count)
        if rest.hasPrefix("/") { return String(rest) }
        return rest.isEmpty || rest.hasPrefix("?") ? "/\(rest)" : target
    }
}

/// Removes the sub-path from requests, so that nothing behind it has to know of one.
package final class SubPathHandler: ChannelInboundHandler, RemovableChannelHandler {
    package typealias InboundIn = HTTPRequestPart
    package typealias InboundOut = HTTPRequestPart

    private let address: PublicAddress

    package init(_ address: PublicAddress) { self.address = address }

    package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard case .head(var head) = unwrapInboundIn(data) else {
            return context.fireChannelRead(data)
        }
        let path = address.subPath(head.headerFields, from: context.remoteAddress?.ipAddress)
        guard !path.text.isEmpty else { return context.fireChannelRead(data) }
        head.path = head.path.map(path.removed)
        context.fireChannelRead(wrapInboundOut(.head(head)))
    }
}
