internal import Foundation
internal import NIOCore
internal import NIOPosix
internal import TestSupport

/// The loads of `Fleet` for CouchDB, where an item is a document.
extension CouchCluster {
    private static let driver = MultiThreadedEventLoopGroup(numberOfThreads: 1)

    /// Each connection edits its own items, all in one request. The nodes share the connections.
    func edit(connections: Int, items: Int, measured: Duration) async throws -> PushRun {
        let start = NIODeadline.now() + .seconds(2)
        let ends = ports.enumerated().map { node, port in
            let orders = PushOrders(
                measuredFrom: start, until: start + TimeAmount(measured), port: port)
            let share = (connections + node) / ports.count
            return Task { try await Self.write(share, items: items, orders) }
        }
        var result = PushResult()
        for end in ends { result.merge(try await end.value) }
        result.edits *= items
        return PushRun(result: result, seconds: measured / .seconds(1))
    }

    /// The times from sending an edit to its arrival in the continuous feed of the same node.
    func follow(perSecond: Double, measured: Duration) async throws -> Distribution {
        let start = NIODeadline.now() + .seconds(2)
        var orders = PushOrders(
            measuredFrom: start, until: start + TimeAmount(measured), port: ports[0])
        orders.pace = .every(.nanoseconds(Int64(1e9 / perSecond)), after: .zero)
        async let heard = Self.driver.connect(1, to: ports[0]) { [orders] _, done in
            FeedConnection(orders: orders, done: done)
        }
        let written = try await Self.write(1, items: 1, orders).edits
        let times = try await heard[0]
        // The feed leaves out a revision that the next one has replaced already.
        guard written > 0, times.count > written / 2 else {
            throw TestSupportError("\(times.count) of \(written) edits have arrived")
        }
        return times
    }

    /// Stores a document for each list and each item, and returns their number.
    func store(baskets file: String) async throws -> Int {
        let lines = try String(contentsOfFile: file, encoding: .utf8).split(separator: "\n")
        let documents = lines.enumerated().flatMap { list, line -> [[String: any Sendable]] in
            [["_id": "\(list)", "name": "List \(list)"]]
                + line.split(separator: ",").enumerated().map {
                    ["_id": "\(list):\($0)", "name": String($1), "checked": false]
                }
        }
        for start in stride(from: 0, to: documents.count, by: 1_000) {
            try await send(
                "POST", "/lists/_bulk_docs", ["docs": Array(documents[start...].prefix(1_000))])
        }
        return documents.count
    }

    /// The seconds until this one has replicated so many documents from the other.
    func replicate(_ count: Int, from source: CouchCluster) async throws -> Double {
        let began = ContinuousClock.now
        // A request that waited for the end would time out.
        try await send(
            "POST", "/_replicate",
            [
                "source": source.database, "target": database, "continuous": true,
                "worker_batch_size": 2_000,
            ])
        try await eventually(within: .seconds(600), every: .milliseconds(100), "all is there") {
            try await send("GET", "/lists")["doc_count"] as? Int == count
        }
        return began.duration(to: .now) / .seconds(1)
    }

    private static func write(_ connections: Int, items: Int, _ orders: PushOrders) async throws
        -> PushResult
    {
        let results = try await driver.connect(connections, to: orders.port) { _, done in
            let list = UInt64.random(in: .min ... .max)
            return CallConnection(token: "", orders: orders, done: done) { number, answer in
                edit(of: list, items: items, number, after: answer)
            }
        }
        return results.reduce(into: PushResult()) { $0.merge($1) }
    }

    /// A document is edited 20 times, since a long history of revisions would slow it down. One
    /// whose last edit had a conflict is given up too.
    private static func edit(of list: UInt64, items: Int, _ number: Int, after answer: ByteBuffer)
        -> APICall
    {
        let words = answer.readableBytesView.split(separator: UInt8(ascii: "\""))
        func values(_ name: String) -> [String] {
            zip(words, words.dropFirst(2)).filter { $0.0.elementsEqual(name.utf8) }
                .map { String(decoding: $1, as: UTF8.self) }
        }
        let (ids, revisions) = (values("id"), values("rev"))
        let sent = NIODeadline.now().uptimeNanoseconds
        let documents = (0..<items).map { item in
            let head =
                number % 20 == 0 || revisions.count != items
                ? #""_id":"\#(list):\#(number):\#(item)""#
                : #""_id":"\#(ids[item])","_rev":"\#(revisions[item])""#
            return
                #"{\#(head),"name":"item \#(item)","checked":\#(number % 2 == 0),"sent":\#(sent)}"#
        }
        return items == 1
            ? APICall(method: "POST", path: "/lists", body: documents[0])
            : APICall(
                method: "POST", path: "/lists/_bulk_docs",
                body: #"{"docs":[\#(documents.joined(separator: ","))]}"#)
    }
}

/// Follows the changes of the database, and notes how long ago each was sent.
private final class FeedConnection: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let orders: PushOrders
    private let done: EventLoopPromise<Distribution>
    private var times = Distribution()
    private var unread: Substring = ""

    init(orders: PushOrders, done: EventLoopPromise<Distribution>) {
        (self.orders, self.done) = (orders, done)
    }

    func channelActive(context: ChannelHandlerContext) {
        let request = """
            GET /lists/_changes?feed=continuous&since=now&include_docs=true HTTP/1.1\r
            Host: 127.0.0.1:\(orders.port)\r
            \r

            """
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: request)), promise: nil)
        let channel = context.channel
        context.eventLoop.scheduleTask(deadline: orders.until + .seconds(1)) {
            channel.close(promise: nil)
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let now = NIODeadline.now().uptimeNanoseconds
        unread += String(buffer: unwrapInboundIn(data))
        while let match = unread.firstMatch(of: /"sent":(\d+)\}/) {
            if let sent = UInt64(match.1), sent >= orders.measuredFrom.uptimeNanoseconds {
                times.record(now - sent)
            }
            unread = unread[match.range.upperBound...]
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        done.fail(error)
        context.close(promise: nil)
    }

    func channelInactive(context: ChannelHandlerContext) { done.succeed(times) }
}
