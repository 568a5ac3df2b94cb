import ListCRDT
import Ring
import ZeroMQ

/// Keeps the subscriber subscribed to the topics of the followed documents.
struct Subscriptions {
    private let subscriber: ZeroMQSubscriber
    /// How many followed documents each topic has.
    private var counts: [String: Int] = [:]

    init(_ subscriber: ZeroMQSubscriber) { self.subscriber = subscriber }

    mutating func add(_ document: DocumentID) {
        let topic = topic(of: document)
        counts[topic, default: 0] += 1
        if counts[topic] == 1 { subscriber.subscribe(prefix: topic) }
    }

    mutating func remove(_ document: DocumentID) {
        let topic = topic(of: document)
        guard let count = counts[topic] else { return }
        counts[topic] = count == 1 ? nil : count - 1
        if count == 1 { subscriber.unsubscribe(prefix: topic) }
    }

    /// On plain connections, changes are published under the topic of their partition.
    private func topic(of document: DocumentID) -> String {
        let isPlain = subscriber.publicKey == nil
        return isPlain
            ? LiveChange.topic(of: Partition(of: document)) : LiveChange.topic(of: document)
    }
}
