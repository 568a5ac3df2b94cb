package import ListCRDT

/// A question about all documents of a shard, with which routers compare copies: the payload of
/// `survey`.
package enum SurveyPayload: Sendable, Equatable {
    /// One sum for each partition. Homes whose sums are equal have equal copies.
    case sums
    /// The marks of a partition's documents with greater ids than this one, in their order.
    case marks(Partition, after: DocumentID)
    /// All homes of these partitions have been joined since the shard's owner with this number said
    /// that the shard is behind. Not answered.
    case whole(Set<Partition>, owner: Int64)
    /// Whether devices may return to the shard what it has lost.
    case takesReturns
    /// The shard was filled from homes that lost nothing, so devices have nothing to return to it.
    /// Not answered.
    case refilled(owner: Int64)
}

/// Names the state of one copy of a document in few bytes. Copies that contain the same operations
/// have equal marks.
package struct DocumentMark: Hashable, Sendable {
    package let document: DocumentID
    package let kind: DocumentKind
    package let hash: UInt64

    package init(_ document: DocumentID, _ kind: DocumentKind, _ context: Context) {
        self.document = document
        self.kind = kind
        hash = Self.hash(document, context)
    }

    /// 0 for a document without operations, since other homes need not have a row for it.
    package static func hash(_ document: DocumentID, _ context: Context) -> UInt64 {
        if context.isEmpty { return 0 }
        var hash = mixed(mixed(document.high) ^ document.low)
        for (replica, range) in context.ranges {
            hash = mixed(hash ^ replica.rawValue)
            hash = mixed(hash ^ range.lowerBound)
            hash = mixed(hash ^ range.upperBound)
        }
        return hash
    }
}

/// The payload of `surveyed`.
package enum SurveyResult: Sendable, Equatable {
    /// The shard cannot tell yet, for example because it is still adding up.
    case unknown
    case sums(ShardSums)
    /// - Parameter isEnd: whether the partition has no more documents after these.
    case marks([DocumentMark], isEnd: Bool)
    case takesReturns(Bool)
}

/// What a shard has, partition by partition.
package struct ShardSums: Sendable, Equatable {
    /// The number of the shard's owner.
    package var owner: Int64
    /// For each partition the sum of its documents' hashes.
    package var sums: [UInt64]
    /// Partitions in which the shard may lack operations that it once acknowledged.
    package var behind: Set<Partition>

    package init(owner: Int64, sums: [UInt64], behind: Set<Partition>) {
        self.owner = owner
        self.sums = sums
        self.behind = behind
    }
}

// MARK: - Binary form

extension SurveyPayload {
    package var encoded: [UInt8] {
        var writer = ByteWriter()
        switch self {
        case .sums: writer.byte(0)
        case .marks(let partition, let document):
            writer.byte(1)
            writer.byte(partition.number)
            writer.identifier(document)
        case .whole(let partitions, let owner):
            writer.byte(2)
            writer.bytes(partitions.sorted().map(\.number))
            writer.fixed64(UInt64(bitPattern: owner))
        case .takesReturns: writer.byte(3)
        case .refilled(let owner):
            writer.byte(4)
            writer.fixed64(UInt64(bitPattern: owner))
        }
        return writer.bytes
    }

    package init(decoding payload: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        switch try reader.byte() {
        case 0: self = .sums
        case 1:
            let partition = Partition(number: try reader.byte())
            self = .marks(partition, after: try reader.identifier())
        case 2:
            let partitions = Set(try reader.bytes().map(Partition.init(number:)))
            self = .whole(partitions, owner: Int64(bitPattern: try reader.fixed64()))
        case 3: self = .takesReturns
        case 4: self = .refilled(owner: Int64(bitPattern: try reader.fixed64()))
        default: throw .malformed(.tag)
        }
        guard reader.atEnd else { throw .trailingBytes }
    }
}

extension SurveyResult {
    package var encoded: [UInt8] {
        var writer = ByteWriter()
        switch self {
        case .unknown: writer.byte(0)
        case .sums(let shard):
            writer.byte(1)
            writer.fixed64(UInt64(bitPattern: shard.owner))
            writer.bytes(shard.behind.sorted().map(\.number))
            for sum in shard.sums { writer.fixed64(sum) }
        case .marks(let marks, let isEnd):
            writer.byte(isEnd ? 3 : 2)
            writer.varint(UInt64(marks.count))
            for mark in marks {
                writer.identifier(mark.document)
                writer.byte(mark.kind.rawValue)
                writer.fixed64(mark.hash)
            }
        case .takesReturns(let isTaking): writer.byte(isTaking ? 5 : 4)
        }
        return writer.bytes
    }

    package init(decoding payload: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        let tag = try reader.byte()
        switch tag {
        case 0: self = .unknown
        case 1: self = .sums(try ShardSums(from: &reader))
        case 2, 3: self = .marks(try Self.marks(&reader), isEnd: tag == 3)
        case 4, 5: self = .takesReturns(tag == 5)
        default: throw .malformed(.tag)
        }
        guard reader.atEnd else { throw .trailingBytes }
    }

    private static func marks(_ reader: inout ByteReader) throws(DecodingFailure)
        -> [DocumentMark]
    {
        let count = try reader.varint()
        guard count <= UInt64(reader.remaining) else { throw .truncated }
        var marks: [DocumentMark] = []
        for _ in 0..<count { marks.append(try DocumentMark(from: &reader)) }
        return marks
    }
}

extension ShardSums {
    fileprivate init(from reader: inout ByteReader) throws(DecodingFailure) {
        let owner = Int64(bitPattern: try reader.fixed64())
        let behind = Set(try reader.bytes().map(Partition.init(number:)))
        var sums: [UInt64] = []
        for _ in 0..<Partition.count { sums.append(try reader.fixed64()) }
        self.init(owner: owner, sums: sums, behind: behind)
    }
}

extension DocumentMark {
    fileprivate init(from reader: inout ByteReader) throws(DecodingFailure) {
        document = try reader.identifier()
        let code = try reader.byte()
        guard let kind = DocumentKind(rawValue: code) else { throw .unknownKind(code) }
        self.kind = kind
        hash = try reader.fixed64()
    }
}

extension ByteWriter {
    mutating func identifier(_ id: Identifier) {
        fixed64(id.high)
        fixed64(id.low)
    }
}

extension ByteReader {
    mutating func identifier() throws(DecodingFailure) -> Identifier {
        Identifier(high: try fixed64(), low: try fixed64())
    }
}
