import ListCRDT
import Ring
import ZeroMQ

/// What a bridge asks sync-batchers for.
package enum ChangeTopics: Sendable {
    case document
    /// As in 0.2.0: all changes of the partitions that followed documents are in.
    case partition
}

/// Keeps the subscriber subscribed to the topics of the followed documents.
struct Subscriptions {
    private let subscriber: ZeroMQSubscriber
    /// Nothing is subscribed to until this is known.
    private var topics: ChangeTopics?
    /// How many followed documents each topic has.
    private var counts: [String: Int] = [:]

    init(_ subscriber: ZeroMQSubscriber) { self.subscriber = subscriber }

    mutating func use(_ topics: ChangeTopics, for documents: some Sequence<DocumentID>) {
        for topic in counts.keys { subscriber.unsubscribe(prefix: topic) }
        (self.topics, counts) = (topics, [:])
        for document in documents { add(document) }
    }

    mutating func add(_ document: DocumentID) {
        guard let topic = topic(of: document) else { return }
        counts[topic, default: 0] += 1
        if counts[topic] == 1 { subscriber.subscribe(prefix: topic) }
    }

    mutating func remove(_ document: DocumentID) {
        guard let topic = topic(of: document), let count = counts[topic] else { return }
        counts[topic] = count == 1 ? nil : count - 1
        if count == 1 { subscriber.unsubscribe(prefix: topic) }
    }

    private func topic(of document: DocumentID) -> String? {
        topics.map { topics in
            switch topics {
            case .document: LiveChange.topic(of: document)
            case .partition: LiveChange.topic(of: Partition(of: document))
            }
        }
    }
}
