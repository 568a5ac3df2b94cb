internal import Foundation
package import ListCRDT
internal import Ring

/// A job on the queue `bulk`: writes or reads of one account's large sync. A sync-batcher sends
/// them to the ring when it is their turn, and passes the answers on to the gateway. An empty
/// answer means that the ring gave none.
package struct BulkJob: Sendable, Equatable {
    package static let queue = "bulk"
    package static let name = "relay"
    /// How long a sync may wait for the sync-batchers. After that, its gateway asks the ring itself.
    /// With the time that this may take, it has to stay below the 20 s that the app waits.
    package static let waitMilliseconds: UInt64 = 12_000

    package var username: String
    /// The requests, whose deadlines say until when the gateway waits for a sync-batcher.
    package var envelope: Envelope
    /// How long the ring may take for each of them.
    package var patienceMilliseconds: UInt64

    package init(username: String, envelope: Envelope, patienceMilliseconds: UInt64) {
        self.username = username
        self.envelope = envelope
        self.patienceMilliseconds = patienceMilliseconds
    }

    private struct Wire: Codable {
        var by, kind, from, documents, traces: String
        var patience: UInt64
        var body: Data
    }

    package func json() throws(DecodingFailure) -> String {
        try JobData.json(
            Wire(
                by: username, kind: envelope.kind.rawValue, from: envelope.from,
                documents: Words.hex(envelope.parts.map(\.document)),
                traces: Words.hex(envelope.parts.map(\.trace)), patience: patienceMilliseconds,
                body: Data(envelope.body)))
    }

    package init(json: String) throws(DecodingFailure) {
        let wire = try JobData.decode(Wire.self, json)
        guard let kind = MessageKind(rawValue: wire.kind), kind == .write || kind == .read,
            wire.patience <= MessagePart.waitMillisecondsMax
        else { throw .malformed(.shape) }
        let parts = try Envelope.parts([UInt8](wire.body))
        // Reads and writes begin with the document's kind. No sync concerns an account, and tools
        // that may add jobs must not reach passwords or sessions.
        guard !parts.contains(where: { $0.payload.first == DocumentKind.account.rawValue }) else {
            throw .malformed(.shape)
        }
        self.init(
            username: wire.by,
            envelope: Envelope(kind: kind, from: wire.from, epoch: 0, parts: parts),
            patienceMilliseconds: wire.patience)
    }
}
