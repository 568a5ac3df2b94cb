/// Decides which publishers may connect to the encrypted socket of its context, by their public
/// keys. libzmq asks it in each handshake (ZAP, RFC 27 of ZeroMQ).
///
/// It refuses nobody, but leaves a publisher waiting until its key is known. A refused one would
/// never connect again, and keys may become known a moment after their owners connect.
struct Doorkeeper {
    private struct Request {
        /// The frames that lead the reply back, the version and the request's id.
        let beginning: [[UInt8]]
        let key: String

        /// After the beginning come domain, address, identity, mechanism and key.
        init?(_ frames: [[UInt8]]) {
            guard frames.count == 9, frames[7] == Array("CURVE".utf8),
                let key = CurveKeyPair.text(ofKey: frames[8])
            else { return nil }
            beginning = Array(frames.prefix(4))
            self.key = key
        }
    }

    let socket: Socket
    private var waiting: [Request] = []

    init(in context: ZeroMQContext) throws(ZeroMQError) {
        socket = try Socket(.doorkeeper, in: context, highWaterMark: 0, curve: nil)
        try socket.bind("inproc://zeromq.zap.01")
    }

    /// Lets in those who have one of the keys. Returns the keys of all who have come since the last
    /// call, admitted or not.
    mutating func admit(_ keys: Set<String>) -> [String] {
        var arrivals: [Request] = []
        while arrivals.count < ZeroMQLimits.receivedInTurn, let frames = socket.receive() {
            if let request = Request(frames) { arrivals.append(request) }
        }
        if waiting.isEmpty, arrivals.isEmpty { return [] }
        let all = waiting + arrivals
        for request in all where keys.contains(request.key) {
            // The status, its text, a user id and metadata. The publisher may be gone by now.
            _ = socket.send(request.beginning + [Array("200".utf8), Array("OK".utf8), [], []])
        }
        waiting = all.filter { !keys.contains($0.key) }.suffix(ZeroMQLimits.endpoints)
        return arrivals.map(\.key)
    }
}
