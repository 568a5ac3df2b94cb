import Bus
import Logging
import Observability
import Ring
import Synchronization

/// Passes a router's messages to the sender.
///
/// A gateway that has read one answer from a distant Redis reads the next only a round trip later. So
/// answers wait a moment for those of other open requests, and leave together.
final class RouterOutbox: Sendable {
    struct Message {
        let kind: MessageKind
        let part: MessagePart
        let stream: String
        let epoch: UInt64
    }

    private struct Held {
        var messages: [Message] = []
        var cancelTimer: @Sendable () -> Void = {}
    }

    /// Answers wait for this part of a round trip at most.
    private static let waitDivisor = 4

    private let sender: BusSender
    private let logger: Logger
    private let held = Mutex(Held())

    init(sender: BusSender, logger: Logger) {
        self.sender = sender
        self.logger = logger
    }

    func post(_ message: Message) {
        let isAnswer = message.kind == .answer || message.kind == .written
        guard isAnswer, let distance = sender.distance else { return send(message) }
        held.withLock { held in
            if held.messages.isEmpty {
                held.cancelTimer = ServiceThread.shared.schedule(
                    after: distance / Self.waitDivisor, release)
            }
            held.messages.append(message)
        }
    }

    /// To be called when no request is open, so that no further answer can join.
    @Sendable func release() {
        let released = held.withLock { held in
            defer { held = Held() }
            return held
        }
        released.cancelTimer()
        released.messages.forEach(send)
    }

    private func send(_ message: Message) {
        if sender.post(message.kind, message.part, to: message.stream, epoch: message.epoch) {
            return
        }
        logger.warning(
            "A message was dropped: too many wait", metadata: ["kind": "\(message.kind)"])
    }
}
