import Accounts
import Bridge
import Bus
import Foundation
import ListCRDT
import Logging
import NIOCore
import NIOWebSocket
import Redis
import Ring
import SyncProtocol
import Synchronization
import ZeroMQ

/// A bridge without a network: the test is the device, and says what the shards answer.
struct QuietBridge {
    static let ana = UserID(high: 2, low: 1)

    let key = SigningKey.generate()
    /// It never connects.
    let redis: RedisClient
    let hub: LiveHub
    let subscriber: ZeroMQSubscriber
    let time = ManualTime()

    init(
        changesKeys: CurveKeyPair? = nil,
        read: @escaping LiveAccess.Read = { _, _ in ReadResult(.unreachable) }
    ) throws {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        redis = RedisClient(
            try RedisConfiguration(url: "redis://127.0.0.1:1"), name: "test", logger: logger)
        subscriber = try ZeroMQSubscriber(
            bind: "tcp://127.0.0.1:*", keys: changesKeys, logger: logger)
        hub = LiveHub(
            subscriber: subscriber,
            access: LiveAccess(read: read),
            presence: PresenceExchange(redis: redis, instance: "bridge-1", logger: logger),
            logger: logger, now: { [time] in time.now })
    }

    func session(_ form: LiveForm = .plain, accounts: MemoryAccounts = MemoryAccounts()) async
        -> LiveSession
    {
        let verifier = await AccessTokenVerifier(key.verifyingKey, sessions: accounts)
        return LiveSession(hub: hub, verifier: verifier, form: form) {}
    }

    /// - Parameter age: how long ago the token was issued.
    func token(age: Duration = .zero) async throws -> String {
        try await AccessTokenIssuer(key).issue(
            user: Self.ana, username: "ana", family: .zero,
            now: wallClockMilliseconds() - UInt64(age / .milliseconds(1)))
    }

    func token(of guest: Guest) async throws -> String {
        try await AccessTokenIssuer(key).issue(
            user: UserID(high: 9 << 32, low: 1), username: Guest.mark, guest: guest,
            now: wallClockMilliseconds())
    }

    /// Connects a device to the session for as long as `body` runs.
    func connect(_ session: LiveSession, _ body: (inout LiveDevice) async throws -> Void)
        async throws
    {
        let (inbound, source) = NIOAsyncChannelInboundStream<WebSocketFrame>.makeTestingStream()
        let (outbound, sink) = NIOAsyncChannelOutboundWriter<WebSocketFrame>.makeTestingWriter()
        async let life: Void = session.run(FrameLine(inbound, outbound))
        var device = LiveDevice(source: source, frames: sink.makeAsyncIterator())
        try await body(&device)
        source.finish()
        await life
    }

    /// The same with a device that has shown Ana's token.
    func connectAna(_ session: LiveSession, _ body: (inout LiveDevice) async throws -> Void)
        async throws
    {
        let token = try await token()
        try await connect(session) { device in
            device.say(#"{"token":"\#(token)"}"#)
            _ = await device.next()
            try await body(&device)
        }
    }
}

/// A clock that moves only when the test says so.
final class ManualTime: Sendable {
    private let instant = Mutex(ContinuousClock.now)

    var now: ContinuousClock.Instant { instant.withLock { $0 } }

    func pass(_ duration: Duration) { instant.withLock { $0 += duration } }
}

/// The device's end of a live connection.
struct LiveDevice {
    let source: NIOAsyncChannelInboundStream<WebSocketFrame>.TestSource
    var frames: NIOAsyncChannelOutboundWriter<WebSocketFrame>.TestSink.AsyncIterator

    /// Follows a list as a device that keeps a replica does.
    func follow(_ list: DocumentID, since context: Context) {
        let (text, number) = (
            Data(context.encoded()).base64EncodedString(), SyncFormat.protocolNumber
        )
        say(#"{"follow":[{"list":"\#(list.hex)","context":"\#(text)","protocol":\#(number)}]}"#)
    }

    func say(_ text: String) {
        source.yield(WebSocketFrame(fin: true, opcode: .text, data: ByteBuffer(string: text)))
    }

    /// The next message of the bridge, or `closed` with the code if it closes the connection.
    mutating func next() async -> String {
        guard let frame = await frames.next() else { return "ended" }
        guard frame.opcode == .connectionClose else { return String(buffer: frame.data) }
        return frame.data.peekWebSocketErrorCode().map {
            "closed \(UInt16(webSocketErrorCode: $0))"
        }
            ?? "closed"
    }
}

/// The account documents of a ring. They are empty at first.
final class MemoryAccounts: UnloggedDocuments {
    let isSilent = Atomic(false)
    private let documents = Mutex<[DocumentID: Document]>([:])
    private let unused = UnloggedDots()

    func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document? {
        if isSilent.load(ordering: .relaxed) { return nil }
        return documents.withLock { $0[id] } ?? Document(kind: .account)
    }

    func dots(_ count: Int, in id: DocumentID) -> [Dot] { unused.next(count, in: id) }

    func write(_ delta: Delta, to id: DocumentID) async -> Bool {
        documents.withLock { _ = $0[id, default: Document(kind: .account)].merge(delta) }
        return true
    }

    /// Replaces an entry, or removes it if there are no values.
    func set(_ content: EntryContent, in id: DocumentID) async {
        let document = documents.withLock { $0[id] } ?? Document(kind: .account)
        _ = await replace([content], over: document, in: id)
    }
}
