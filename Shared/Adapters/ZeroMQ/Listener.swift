/// A subscriber's bound socket. It has a context of its own, so that the address is free again as
/// soon as the listener is gone.
struct Listener {
    let socket: Socket
    /// Nil if connections are not encrypted.
    var doorkeeper: Doorkeeper?

    init(bind address: String, highWaterMark: Int, keys: CurveKeyPair?) throws(ZeroMQError) {
        let context = try ZeroMQContext()
        if keys != nil { doorkeeper = try Doorkeeper(in: context) }
        socket = try Socket(
            .subscriber, in: context, highWaterMark: highWaterMark, curve: keys.map { .server($0) })
        try socket.bind(address)
    }

    var sockets: [Socket] { [socket, doorkeeper?.socket].compactMap(\.self) }
}
