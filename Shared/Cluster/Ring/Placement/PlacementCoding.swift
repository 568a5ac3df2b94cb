package import ListCRDT

/// The table's binary form, version 1: the version, the epoch, the number of replicas, the shards
/// with their zones in the order of their ids, and then the homes, one byte for each shard of a
/// home. Takes about 1.5 KB for 32 shards.
///
/// Version 2 is written only for what version 1 cannot say. It adds the suffix of each shard's
/// server after its zone, and at the end `retiredNumber` and the change, if there is one.
extension PlacementTable {
    /// The newest version that this program reads.
    package static let version: UInt8 = 2

    package func encoded() -> [UInt8] {
        let isPlain = change == nil && retiredNumber == 0 && shards.allSatisfy(\.server.isFirst)
        var writer = ByteWriter()
        writer.byte(isPlain ? 1 : 2)
        writer.varint(epoch)
        writer.byte(UInt8(replicas))
        writer.byte(UInt8(shards.count))
        for shard in shards {
            writer.string(shard.id.name)
            writer.string(shard.zone.name)
            if !isPlain { writer.string(shard.server.suffix) }
        }
        writer.raw(slots)
        if !isPlain { writer.varint(UInt64(retiredNumber)) }
        if let change { write(change, to: &writer) }
        return writer.bytes
    }

    private func write(_ change: RingChange, to writer: inout ByteWriter) {
        writer.varint(change.firstEpoch)
        writer.byte(UInt8(change.groupSize - 1))
        writer.raw(change.origin + change.target)
        writer.byte(change.stage.rawValue)
        writer.byte((change.isPaused ? 1 : 0) | (change.isCancelled ? 2 : 0))
        for move in change.moves {
            writer.byte(move.partition.number)
            writer.byte(UInt8(index(of: move.from) ?? 0))
            writer.byte(UInt8(index(of: move.to) ?? 0))
        }
    }

    package init(decoding bytes: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(bytes)
        let version = try reader.byte()
        guard (1...Self.version).contains(version) else { throw .unsupportedVersion(version) }
        let epoch = try reader.varint()
        let replicas = Int(try reader.byte())
        guard Balancer.replicasAllowed.contains(replicas) else { throw .malformed(.number) }
        let shards = try Self.readShards(&reader, hasServers: version > 1)
        self.init(epoch: epoch, shards: shards, replicas: replicas, slots: [])
        slots = try readHomes(&reader)
        if version > 1 {
            guard let number = UInt32(exactly: try reader.varint()) else { throw .tooLarge }
            retiredNumber = Int(number)
            if !reader.atEnd { change = try readChange(&reader) }
        }
        try reader.finish()
    }

    private static func readShards(_ reader: inout ByteReader, hasServers: Bool)
        throws(DecodingFailure) -> [Shard]
    {
        var shards: [Shard] = []
        for _ in 0..<(try reader.byte()) {
            guard let id = ShardID(try reader.string()), let zone = Zone(try reader.string()),
                let server = ServerID(zone, suffix: hasServers ? try reader.string() : "")
            else { throw .malformed(.text) }
            if let last = shards.last, last.id >= id { throw .malformed(.order) }
            shards.append(Shard(id: id, server: server))
        }
        return shards
    }

    private func readHomes(_ reader: inout ByteReader) throws(DecodingFailure) -> [UInt8] {
        let slots = Array(try reader.raw(Partition.count * replicas))
        guard Int(slots.reduce(0, max)) < shards.count else { throw .malformed(.shape) }
        for first in stride(from: 0, to: slots.count, by: replicas) {
            // There are at most three.
            let (one, last) = (slots[first], slots[first + replicas - 1])
            let middle = replicas > 2 ? slots[first + 1] : nil
            guard replicas == 1 || one != last && middle != one && middle != last else {
                throw .malformed(.shape)
            }
        }
        return slots
    }

    private func readChange(_ reader: inout ByteReader) throws(DecodingFailure) -> RingChange {
        var change = RingChange(
            firstEpoch: try reader.varint(), groupSize: Int(try reader.byte()) + 1,
            origin: try readHomes(&reader), target: try readHomes(&reader))
        let (code, flags) = (try reader.byte(), try reader.byte())
        guard let stage = RingChange.Stage(rawValue: code), flags < 4 else {
            throw .malformed(.tag)
        }
        (change.stage, change.isPaused, change.isCancelled) = (stage, flags & 1 > 0, flags & 2 > 0)
        while !reader.atEnd {
            let partition = Partition(number: try reader.byte())
            let (from, to) = (try reader.byte(), try reader.byte())
            let home = homeIndices(of: Int(partition.number))
            let (inside, outside) = stage == .writeBoth ? (from, to) : (to, from)
            guard home.contains(inside), !home.contains(outside), Int(outside) < shards.count,
                change.moves.last.map({ $0.partition < partition }) ?? true
            else { throw .malformed(.shape) }
            change.moves.append(
                .init(partition: partition, from: shards[Int(from)].id, to: shards[Int(to)].id))
        }
        return change
    }
}
