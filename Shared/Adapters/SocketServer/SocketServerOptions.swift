package import NIOCore
package import SocketIO

package struct SocketServerOptions: Sendable {
    package var host: String
    package var port: Int
    /// The path of Engine.IO, with a slash at its end.
    package var enginePath = "/socket.io/"
    package var limits: EngineLimits
    /// The sites whose pages may use HTTP polling, such as `https://example.org`, or `*` for all.
    /// WebSockets are open to all: what a client may do depends on what it says, not on cookies.
    package var origins: Set<String> = []
    /// What the ids of Engine.IO's sessions begin with, for a proxy in front of several servers.
    package var sessionPrefix = ""
    /// The path of WebSockets without Engine.IO.
    package var framesPath: String?
    /// What requests for other paths are told, in JSON.
    package var notFound = "{}"
    /// Open connections. Further ones are closed at once.
    package var connectionsMax = 20_000
    /// Time for a new connection to complete its request or its upgrade.
    package var arrivalTime = TimeAmount.seconds(10)
    /// Time after which a connection that is silent is taken for dead.
    package var silenceMax = TimeAmount.seconds(60)

    package init(host: String, port: Int, limits: EngineLimits) {
        self.host = host
        self.port = port
        self.limits = limits
    }
}
