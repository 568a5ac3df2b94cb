package import ListCRDT

/// The body of `POST /v1/sync`: what a device has of some documents, and what it pushes to them.
package struct SyncRequest: Hashable, Sendable {
    package struct Part: Hashable, Sendable {
        package var id: DocumentID
        package var kind: DocumentKind
        /// All operations that the device has, including those that it pushes here. An empty
        /// context asks for the whole document.
        package var context: Context
        /// What the device pushes: only operations of its own. Nil if it only asks.
        package var delta: Delta?
        /// Whether `delta` is instead a part of the document that the device returns, because the
        /// servers have lost it. It may hold operations of anybody. An empty one asks whether
        /// the servers take anything back.
        package var isReturn: Bool
        /// The highest counter of the sender in this document that the server has acknowledged to
        /// it. 0 if there is none, and `.max` if the sender cannot tell.
        package var acknowledgedCounter: UInt64

        package init(
            id: DocumentID, kind: DocumentKind, context: Context, delta: Delta? = nil,
            isReturn: Bool = false, acknowledgedCounter: UInt64 = .max
        ) {
            self.id = id
            self.kind = kind
            self.context = context
            self.delta = delta
            self.isReturn = isReturn
            self.acknowledgedCounter = acknowledgedCounter
        }

        /// Whether the server knows operations of the sender that it never acknowledged to the
        /// sender. Then an answer was lost, or a clone of the device (a restored backup, for
        /// example) has used the same dots. Nothing of the push may be merged, and the answer is
        /// `staleReplica`.
        ///
        /// - Parameter knownCounter: the highest counter of the sender that the server knows in
        ///   this document, before the push.
        package func isStale(knownCounter: UInt64) -> Bool {
            delta != nil && knownCounter > acknowledgedCounter
        }
    }

    /// The replica that sends the request. It made all operations in the deltas.
    package var replica: ReplicaID
    /// At most `SyncFormat.documentsMax`, each document once.
    package var documents: [Part]

    package init(replica: ReplicaID, documents: [Part]) {
        self.replica = replica
        self.documents = documents
    }

    package func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.byte(SyncFormat.version)
        writer.fixed64(replica.rawValue)
        writer.varint(UInt64(documents.count))
        for part in documents {
            SyncFormat.write(part.id, to: &writer)
            writer.byte(part.kind.rawValue)
            writer.bytes(part.context.encoded())
            part.writeDelta(to: &writer)
            writer.varint(part.acknowledgedCounter)
        }
        return writer.bytes
    }

    /// Refuses more bytes, documents or operations than `SyncFormat` allows, a document named
    /// twice, and a delta of another kind than its part's.
    package init(decoding bytes: [UInt8]) throws(DecodingFailure) {
        guard bytes.count <= SyncFormat.requestBytesMax else { throw .tooLarge }
        var reader = try SyncFormat.open(bytes)
        self.init(replica: ReplicaID(rawValue: try reader.fixed64()), documents: [])
        for _ in 0..<(try SyncFormat.readCount(&reader)) {
            documents.append(try Part(from: &reader))
        }
        try reader.finish()
        guard Set(documents.map { $0.id }).count == documents.count else {
            throw .malformed(.shape)
        }
        guard operationCount <= UInt64(SyncFormat.operationsMax) else { throw .tooLarge }
    }

    /// The number of operations in all pushes, including those that later ones in the same push
    /// replace.
    package var operationCount: UInt64 {
        documents.reduce(0) { total, part in
            if part.isReturn { return total }
            let (sum, overflow) = total.addingReportingOverflow(
                part.delta?.operationCount(of: replica) ?? 0)
            return overflow ? .max : sum
        }
    }
}

extension SyncRequest.Part {
    fileprivate init(from reader: inout ByteReader) throws(DecodingFailure) {
        let id = try SyncFormat.readIdentifier(&reader)
        let number = try reader.byte()
        guard let kind = DocumentKind(rawValue: number) else { throw .unknownKind(number) }
        let context = try Context(decoding: try reader.bytes())
        let tag = try reader.byte()
        guard tag <= Self.returnTag else { throw .malformed(.tag) }
        let delta = tag == 0 ? nil : try Delta(decoding: try reader.bytes())
        guard delta == nil || delta?.kind == kind else { throw .malformed(.shape) }
        self.init(
            id: id, kind: kind, context: context, delta: delta, isReturn: tag == Self.returnTag,
            acknowledgedCounter: try reader.varint())
    }

    fileprivate func writeDelta(to writer: inout ByteWriter) {
        writer.byte(delta == nil ? 0 : isReturn ? Self.returnTag : 1)
        if let delta { writer.bytes(delta.encoded()) }
    }

    private static let returnTag: UInt8 = 2
}
