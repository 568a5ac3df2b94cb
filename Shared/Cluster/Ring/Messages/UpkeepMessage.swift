package import ListCRDT

/// A step of upkeep in one shard, or its result: the payload of `tend` and `tended`. It names both
/// ends, so that routers pass it on without remembering anything.
package struct UpkeepMessage: Sendable, Equatable {
    package enum Content: Sendable, Equatable {
        /// Remove some of the operations that are too old for the history.
        case prune
        /// - Parameter isEnd: whether none is left to remove.
        case pruned(Int, isEnd: Bool)
        /// Look at some of the lists with greater ids than this one.
        case findTrash(after: DocumentID)
        /// Those of them that this copy has in the trash, or that may have no members.
        ///
        /// - Parameter last: the last list that was looked at; nil if there are no more.
        case trash([DocumentID], last: DocumentID?)
        /// Take returns from devices from now on, like a shard that was restored.
        case takeReturns
        case takesReturns
        /// Name some of the lists with greater ids than `after` that have an entry which was unlisted
        /// before this time, or a late edit to carry.
        case findUnlisted(beforeMilliseconds: UInt64, after: DocumentID)
        /// In ascending order. Empty if there are no more.
        case unlisted([DocumentID])
    }

    package var shard: ShardID
    /// The instance that waits for the result.
    package var asker: String
    package var content: Content

    package init(shard: ShardID, asker: String, _ content: Content) {
        self.shard = shard
        self.asker = asker
        self.content = content
    }

    package var encoded: [UInt8] {
        var writer = ByteWriter()
        writer.string(shard.name)
        writer.string(asker)
        switch content {
        case .prune: writer.byte(0)
        case .pruned(let count, let isEnd):
            writer.byte(isEnd ? 2 : 1)
            writer.varint(UInt64(count))
        case .findTrash(let after):
            writer.byte(3)
            writer.identifier(after)
        case .trash(let lists, let last):
            writer.byte(last == nil ? 5 : 4)
            if let last { writer.identifier(last) }
            for list in lists { writer.identifier(list) }
        case .takeReturns: writer.byte(6)
        case .takesReturns: writer.byte(7)
        case .findUnlisted(let time, let after):
            writer.byte(8)
            writer.varint(time)
            writer.identifier(after)
        case .unlisted(let lists):
            writer.byte(9)
            for list in lists { writer.identifier(list) }
        }
        return writer.bytes
    }

    package init(decoding payload: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        guard let shard = ShardID(try reader.string()) else { throw .malformed(.shape) }
        self.shard = shard
        asker = try reader.string()
        let tag = try reader.byte()
        switch tag {
        case 0: content = .prune
        case 1, 2: content = .pruned(Int(clamping: try reader.varint()), isEnd: tag == 2)
        case 3: content = .findTrash(after: try reader.identifier())
        case 4, 5:
            let last = tag == 4 ? try reader.identifier() : nil
            content = .trash(try Self.lists(&reader), last: last)
        case 6: content = .takeReturns
        case 7: content = .takesReturns
        case 8:
            content = .findUnlisted(
                beforeMilliseconds: try reader.varint(), after: try reader.identifier())
        case 9: content = .unlisted(try Self.lists(&reader))
        default: throw .malformed(.tag)
        }
        guard reader.atEnd else { throw .trailingBytes }
    }

    private static func lists(_ reader: inout ByteReader) throws(DecodingFailure) -> [DocumentID] {
        var lists: [DocumentID] = []
        while !reader.atEnd { lists.append(try reader.identifier()) }
        return lists
    }
}
