package import ListCRDT

/// The answer to a `SyncRequest`: what became of each document, in the order of the request.
package struct SyncResponse: Hashable, Sendable {
    package struct Part: Hashable, Sendable {
        package var id: DocumentID
        package var status: SyncStatus
        /// All operations that the server knows to be durable on two of three shards. With the
        /// status `ok` that includes what was pushed. With a delta after `staleReplica`, only those
        /// in the delta.
        package var context: Context
        /// What the device lacks of `context`, or nil if it lacks nothing. After `staleReplica`:
        /// the operations of the sender that were never acknowledged to it, as they came, if the
        /// server can still tell.
        package var delta: Delta?
        /// The highest counter of the sender that the server knew before this push, or 0. It tells
        /// the device whether a clone uses the same replica id; README.md explains how.
        package var knownCounter: UInt64

        /// Whether the push was refused because the list or the account is full. An empty delta says
        /// so.
        package var lacksRoom: Bool { status == .invalid && delta?.isEmpty == true }

        package init(
            id: DocumentID, status: SyncStatus, context: Context = Context(), delta: Delta? = nil,
            knownCounter: UInt64 = 0
        ) {
            self.id = id
            self.status = status
            self.context = context
            self.delta = delta
            self.knownCounter = knownCounter
        }
    }

    /// The server's clock as it answered: milliseconds since 1970.
    package var serverTimeMilliseconds: UInt64
    package var documents: [Part]

    package init(serverTimeMilliseconds: UInt64, documents: [Part]) {
        self.serverTimeMilliseconds = serverTimeMilliseconds
        self.documents = documents
    }

    package func encoded() -> [UInt8] {
        // Reserves about as much as the deltas need, so that the buffer is not copied as it grows.
        let told = documents.reduce(64) { $0 + ($1.delta?.weight ?? 0) }
        var writer = ByteWriter(reservingCapacity: told)
        writer.byte(SyncFormat.version)
        writer.varint(serverTimeMilliseconds)
        writer.varint(UInt64(documents.count))
        for part in documents {
            SyncFormat.write(part.id, to: &writer)
            writer.byte(part.status.rawValue)
            writer.bytes(part.context.encoded())
            SyncFormat.write(part.delta, to: &writer)
            writer.varint(part.knownCounter)
        }
        return writer.bytes
    }

    package init(decoding bytes: [UInt8]) throws(DecodingFailure) {
        var reader = try SyncFormat.open(bytes)
        self.init(serverTimeMilliseconds: try reader.varint(), documents: [])
        for _ in 0..<(try SyncFormat.readCount(&reader)) {
            documents.append(try Part(from: &reader))
        }
        try reader.finish()
    }
}

extension SyncResponse.Part {
    fileprivate init(from reader: inout ByteReader) throws(DecodingFailure) {
        let id = try SyncFormat.readIdentifier(&reader)
        guard let status = SyncStatus(rawValue: try reader.byte()) else { throw .malformed(.tag) }
        self.init(
            id: id, status: status, context: try Context(decoding: try reader.bytes()),
            delta: try SyncFormat.readDelta(&reader), knownCounter: try reader.varint())
    }
}
