import NIOCore
package import SocketIO

/// An Engine.IO session, as the application sees it: the same whatever carries it.
package final class EngineConnection: Sendable {
    package let id: String
    private let loop: any EventLoop
    private let link: NIOLoopBound<EngineLink>

    /// To be called on the event loop.
    init(_ link: EngineLink, on loop: any EventLoop) {
        id = link.id
        self.loop = loop
        self.link = NIOLoopBound(link, eventLoop: loop)
    }

    /// The client's next message, or nil when the session is over. Only one task may wait for it.
    /// Cancelling that task closes the session.
    package func next() async -> EngineMessage? {
        await withTaskCancellationHandler {
            try? await loop.flatSubmit { [link] in link.value.next() }.get()
        } onCancel: {
            close()
        }
    }

    /// Sends messages, and waits until they have been handed to the client. An application that
    /// waits before it sends more never makes this end hold more than that.
    package func send(_ messages: [EngineMessage]) async throws {
        try await withTaskCancellationHandler {
            try await loop.flatSubmit { [link] in link.value.send(messages) }.get()
        } onCancel: {
            close()
        }
    }

    /// Closes the session.
    ///
    /// - Parameter farewell: tells a client that is to stay away why. Without any, the client sees a
    ///   lost connection, and makes a new one.
    package func close(after farewell: [EngineMessage] = []) {
        loop.execute { [link] in link.value.close(after: farewell) }
    }
}
