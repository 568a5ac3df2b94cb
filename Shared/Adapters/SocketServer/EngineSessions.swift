import NIOCore
import NIOHTTP1
import SocketIO

/// The open sessions of Engine.IO, by their ids. Everything here happens on the event loop.
final class EngineSessions {
    let options: SocketServerOptions
    private let loop: any EventLoop
    private var links: [String: EngineLink] = [:]

    init(_ options: SocketServerOptions, on loop: any EventLoop) {
        self.options = options
        self.loop = loop
    }

    subscript(id: String) -> EngineLink? { links[id] }

    func open(get: HTTPReply? = nil, socket: (any Channel)? = nil) -> EngineLink {
        let link = EngineLink(
            options.limits, prefix: options.sessionPrefix, get: get, socket: socket, on: loop
        ) { [weak self] in
            self?.links[$0] = nil
        }
        // Its client may be gone already.
        if link.isOpen { links[link.id] = link }
        return link
    }

    /// What the request asks of Engine.IO, or nil if its path is another's.
    func request(_ head: HTTPRequestHead) -> Result<EngineRequest, EngineRefusal>? {
        let path = head.uri.prefix { $0 != "?" }
        guard path == options.enginePath || path + "/" == options.enginePath else { return nil }
        let isUpgrade = head.headers[canonicalForm: "upgrade"].contains {
            $0.lowercased() == "websocket"
        }
        return Result { () throws(EngineRefusal) in
            let request = try EngineRequest(
                method: head.method.rawValue, uri: head.uri, isUpgrade: isUpgrade)
            switch request {
            case .poll(let id), .post(let id), .upgrade(let id):
                if links[id] == nil { throw .unknownSession }
            case .open: break
            }
            return request
        }
    }

    /// The headers that let pages of a configured site read answers.
    func permission(for origin: String?) -> HTTPHeaders {
        guard let origin, options.origins.contains(origin) || options.origins.contains("*") else {
            return [:]
        }
        return ["access-control-allow-origin": origin, "vary": "origin"]
    }
}
