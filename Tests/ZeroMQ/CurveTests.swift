import TestSupport
import Testing
import ZeroMQ

@Suite("CURVE", .enabled(if: CurveKeyPair.isCurveSupported), .timeLimit(.minutes(1)))
struct CurveTests {
    private func publisher(
        _ keys: CurveKeyPair?, to subscriber: ZeroMQSubscriber, knowing key: String?
    ) throws -> ZeroMQPublisher {
        let publisher = try ZeroMQPublisher(logger: quiet, keys: keys)
        publisher.setEndpoints([ZeroMQAddress(endpoint: subscriber.endpoint, key: key).text])
        return publisher
    }

    @Test("A publisher gets through if it knows the subscriber's key, once its own is admitted")
    func keys() async throws {
        let (server, client) = (try CurveKeyPair.generate(), try CurveKeyPair.generate())
        let (subscriber, later) = (try subscriber(keys: server), try CurveKeyPair.generate())
        subscriber.admit([client.publicKey])
        let known = try publisher(client, to: subscriber, knowing: server.publicKey)
        let unknown = try publisher(later, to: subscriber, knowing: server.publicKey)
        let wrong = try publisher(client, to: subscriber, knowing: client.publicKey)
        let plain = try publisher(nil, to: subscriber, knowing: nil)
        try await running([subscriber, known, unknown, wrong, plain]) {
            let inbox = Inbox(subscriber)
            _ = await subscriber.arrivals.first { $0 == later.publicKey }
            try await eventually("the known one gets through") {
                unknown.publish(message("unknown"))
                wrong.publish(message("wrong"))
                plain.publish(message("plain"))
                known.publish(message("known"))
                return inbox.texts.count >= 20
            }
            #expect(Set(inbox.texts) == ["known"])
            subscriber.admit([later.publicKey])
            try await publish("admitted", with: unknown, until: inbox)
        }
    }

    @Test("A key of another length is refused")
    func length() {
        #expect(throws: ZeroMQError.self) {
            try CurveKeyPair(publicKey: "short", secretKey: "short")
        }
    }
}
