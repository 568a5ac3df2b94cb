import NIOCore
import NIOHTTP1

/// The way back to the client of one HTTP request.
///
/// Each connection carries one request. So a proxy that keeps connections never asks for a
/// WebSocket on one that has served something else, which could no longer become one.
struct HTTPReply {
    let channel: any Channel
    /// What allows the page of another site to read the answer.
    let permission: HTTPHeaders

    /// The future completes when the answer has been handed to the system.
    @discardableResult
    func send(
        _ status: HTTPResponseStatus, _ text: String = "",
        type: String = "text/plain; charset=UTF-8"
    ) -> EventLoopFuture<Void> {
        var headers = permission
        headers.add(name: "cache-control", value: "no-store")
        headers.add(name: "connection", value: "close")
        if status != .noContent {
            headers.add(name: "content-type", value: type)
            headers.add(name: "content-length", value: "\(text.utf8.count)")
        }
        let head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
        channel.write(HTTPServerResponsePart.head(head), promise: nil)
        if !text.isEmpty {
            channel.write(
                HTTPServerResponsePart.body(.byteBuffer(ByteBuffer(string: text))), promise: nil)
        }
        let sent = channel.writeAndFlush(HTTPServerResponsePart.end(nil))
        sent.whenComplete { [channel] _ in channel.close(promise: nil) }
        return sent
    }

    func sendJSON(_ status: HTTPResponseStatus, _ json: String) {
        send(status, json, type: "application/json")
    }
}
