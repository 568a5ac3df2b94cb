package import ListCRDT

/// Numbers an attempt to decide the table of an epoch.
package struct Ballot: Hashable, Comparable, Sendable {
    package var round: UInt64
    /// Differs from coordinator to coordinator.
    package var coordinator: UInt64

    package init(round: UInt64 = 0, coordinator: UInt64 = 0) {
        (self.round, self.coordinator) = (round, coordinator)
    }

    package static func < (left: Ballot, right: Ballot) -> Bool {
        (left.round, left.coordinator) < (right.round, right.coordinator)
    }
}

/// What a shard has promised and accepted about the table that is to follow an epoch: an acceptor
/// of single-decree Paxos. It is committed before anybody hears of it.
package struct Vote: Hashable, Sendable {
    package struct Proposal: Hashable, Sendable {
        package let ballot: Ballot
        package let table: PlacementTable

        package init(_ ballot: Ballot, _ table: PlacementTable) {
            (self.ballot, self.table) = (ballot, table)
        }
    }

    private var epoch: UInt64 = 0
    package private(set) var promised = Ballot()
    package private(set) var accepted: Proposal?
    /// Whether the shard may have forgotten a vote, because it was restored or emptied.
    package private(set) var isDoubtful: Bool

    package init(isDoubtful: Bool = false) { self.isDoubtful = isDoubtful }

    /// - Parameter epoch: of the newest table that the shard knows.
    package mutating func promise(_ ballot: Ballot, after epoch: UInt64) {
        if epoch > self.epoch { (self.epoch, promised, accepted) = (epoch, Ballot(), nil) }
        promised = max(promised, ballot)
    }

    /// Accepts only the very ballot that it has promised, which a shard that has forgotten its
    /// promises therefore does not.
    package mutating func accept(_ proposal: Proposal, after epoch: UInt64) {
        guard epoch == self.epoch, proposal.ballot == promised else { return }
        (accepted, isDoubtful) = (proposal, false)
    }
}

extension PlacementTable {
    /// The shards that decide the next table: in each zone the oldest one that has a partition.
    package var acceptors: [ShardID] {
        let used = shards.indices.filter { slots.contains(UInt8($0)) }.map { shards[$0] }
        let oldestFirst = used.sorted { $0.id.isListed(before: $1.id) }
        var zones: Set<Zone> = []
        return oldestFirst.filter { zones.insert($0.zone).inserted }.map(\.id)
    }
}

// MARK: - Binary form

extension Vote {
    package var encoded: [UInt8] {
        var writer = ByteWriter()
        writer.tagged(isDoubtful ? 1 : 0, epoch)
        promised.write(to: &writer)
        accepted?.write(to: &writer)
        return writer.bytes
    }

    package init(decoding bytes: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(bytes)
        isDoubtful = try reader.byte() != 0
        epoch = try reader.varint()
        promised = try Ballot(from: &reader)
        if !reader.atEnd { accepted = try Proposal(from: &reader) }
        try reader.finish()
    }
}

extension Vote.Proposal {
    func write(to writer: inout ByteWriter) {
        ballot.write(to: &writer)
        writer.bytes(table.encoded())
    }

    init(from reader: inout ByteReader) throws(DecodingFailure) {
        self.init(try Ballot(from: &reader), try PlacementTable(decoding: try reader.bytes()))
    }
}

extension Ballot {
    func write(to writer: inout ByteWriter) {
        writer.varint(round)
        writer.fixed64(coordinator)
    }

    init(from reader: inout ByteReader) throws(DecodingFailure) {
        self.init(round: try reader.varint(), coordinator: try reader.fixed64())
    }
}
