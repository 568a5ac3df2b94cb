package import ListCRDT

/// What the coordinator of a change tells a shard: the payload of `change`. Whatever the order, the
/// shard first commits the table, and refuses requests of older epochs from then on.
package struct ChangePayload: Sendable, Equatable {
    package enum Order: Sendable, Equatable {
        /// Nothing else.
        case fence
        case promise(Ballot)
        /// - Parameter owner: the number of the shard's owner that has promised.
        case accept(Vote.Proposal, owner: Int64)
        /// Take returns from devices like a shard that was restored at this time.
        case takeReturns(since: UInt64)
        /// Delete a portion of the partitions that have left in this group.
        case cleanUp
    }

    /// A table that was decided.
    package let table: PlacementTable
    package let order: Order

    package init(_ table: PlacementTable, _ order: Order) {
        (self.table, self.order) = (table, order)
    }

    package var isBallot: Bool {
        switch order {
        case .promise, .accept: true
        case .fence, .takeReturns, .cleanUp: false
        }
    }

    /// The shard's vote after this order.
    package func vote(after former: Vote, owner: Int64) -> Vote {
        var vote = former
        switch order {
        case .promise(let ballot): vote.promise(ballot, after: table.epoch)
        case .accept(let proposal, owner): vote.accept(proposal, after: table.epoch)
        default: break
        }
        return vote
    }

    /// The partitions that the shard is to delete.
    package func leaving(_ shard: ShardID) -> [Partition] {
        guard order == .cleanUp, let change = table.change, change.stage == .cleanUp else {
            return []
        }
        return change.moves.filter { $0.from == shard }.map(\.partition)
    }
}

/// The payload of `changed`.
package enum ChangeResult: Sendable, Equatable {
    /// The order was not carried out, because the shard knows this newer table.
    case newer(PlacementTable)
    case done(ShardStanding)
}

/// How a shard stands after it has carried out an order.
package struct ShardStanding: Sendable, Equatable {
    /// The number of its owner. It is another one after every restore.
    package let owner: Int64
    /// Partitions in which it may lack operations that it once acknowledged.
    package let behind: Set<Partition>
    /// Since when it takes returns from devices, in milliseconds since 1970; 0 if it takes none.
    package let returnsSince: UInt64
    /// After `cleanUp`: whether there may be more to delete.
    package var hasMore = false
    /// After `promise` and `accept`.
    package var vote: Vote?

    package init(owner: Int64, behind: Set<Partition>, returnsSince: UInt64) {
        (self.owner, self.behind, self.returnsSince) = (owner, behind, returnsSince)
    }
}

// MARK: - Binary form

extension ChangePayload {
    package var encoded: [UInt8] {
        var writer = ByteWriter()
        writer.bytes(table.encoded())
        switch order {
        case .fence: writer.byte(0)
        case .promise(let ballot):
            writer.byte(1)
            ballot.write(to: &writer)
        case .accept(let proposal, let owner):
            writer.tagged(2, UInt64(bitPattern: owner))
            proposal.write(to: &writer)
        case .takeReturns(let since): writer.tagged(3, since)
        case .cleanUp: writer.byte(4)
        }
        return writer.bytes
    }

    package init(decoding payload: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        table = try PlacementTable(decoding: try reader.bytes())
        switch try reader.byte() {
        case 0: order = .fence
        case 1: order = .promise(try Ballot(from: &reader))
        case 2:
            let owner = Int64(bitPattern: try reader.varint())
            order = .accept(try Vote.Proposal(from: &reader), owner: owner)
        case 3: order = .takeReturns(since: try reader.varint())
        case 4: order = .cleanUp
        default: throw .malformed(.tag)
        }
        try reader.finish()
    }
}

extension ChangeResult {
    package var encoded: [UInt8] {
        var writer = ByteWriter()
        switch self {
        case .newer(let table):
            writer.byte(0)
            writer.bytes(table.encoded())
        case .done(let standing):
            writer.tagged(standing.hasMore ? 2 : 1, UInt64(bitPattern: standing.owner))
            writer.bytes(standing.behind.sorted().map(\.number))
            writer.varint(standing.returnsSince)
            if let vote = standing.vote { writer.bytes(vote.encoded) }
        }
        return writer.bytes
    }

    package init(decoding payload: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(payload)
        let tag = try reader.byte()
        switch tag {
        case 0: self = .newer(try PlacementTable(decoding: try reader.bytes()))
        case 1, 2:
            var standing = ShardStanding(
                owner: Int64(bitPattern: try reader.varint()),
                behind: Set(try reader.bytes().map(Partition.init(number:))),
                returnsSince: try reader.varint())
            standing.hasMore = tag == 2
            if !reader.atEnd { standing.vote = try Vote(decoding: try reader.bytes()) }
            self = .done(standing)
        default: throw .malformed(.tag)
        }
        try reader.finish()
    }
}
