import ListCRDT

// Functions about deltas, contexts and positions. DocumentExports.swift explains how they are
// called.

/// Tells which entries a delta changes, and what is known to be durable with it:
///
///     1 if it has loose dots, else 0 · latest stamp's time or 0 · n × key · context
///
/// The second argument is what this replica knows to have been durable. The returned context adds
/// to it what the delta tells about other replicas.
@_expose(wasm, "larder_delta_subjects") @_cdecl("larder_delta_subjects")
func deltaSubjects(
    _ start: UnsafeRawPointer, _ count: Int32, _ knownStart: UnsafeRawPointer, _ knownCount: Int32,
    _ replica: Int64
) -> Int32 {
    answer { () throws(CallFailure) in
        let (delta, known) = try decoding { () throws(DecodingFailure) in
            (try Delta(decoding: array(start, count)), try context(array(knownStart, knownCount)))
        }
        var writer = ByteWriter()
        writer.byte(delta.loose.isEmpty ? 0 : 1)
        writer.varint(delta.latestStamp?.time ?? 0)
        writer.varint(UInt64(delta.entries.count))
        for entry in delta.entries { writer.key(entry.key) }
        writer.raw(
            known.acknowledging(delta, at: ReplicaID(rawValue: UInt64(bitPattern: replica)))
                .encoded())
        return writer.bytes
    }
}

/// Joins encoded deltas of one document (`n × delta: bytes`, at least one) into one.
@_expose(wasm, "larder_delta_join") @_cdecl("larder_delta_join")
func deltaJoin(_ start: UnsafeRawPointer, _ count: Int32) -> Int32 {
    answer { () throws(CallFailure) in
        try decoding { () throws(DecodingFailure) in
            var reader = ByteReader(array(start, count))
            let number = try reader.count()
            var joined = try Delta(decoding: try reader.bytes())
            for _ in 1..<max(1, number) { joined.merge(try Delta(decoding: try reader.bytes())) }
            return joined.encoded()
        }
    }
}

/// How many operations of the replica a delta has.
@_expose(wasm, "larder_delta_weight") @_cdecl("larder_delta_weight")
func deltaWeight(_ start: UnsafeRawPointer, _ count: Int32, _ replica: Int64) -> Int32 {
    number { () throws(CallFailure) in
        let delta = try decoding { () throws(DecodingFailure) in
            try Delta(decoding: array(start, count))
        }
        return Int32(
            clamping: delta.operationCount(of: ReplicaID(rawValue: UInt64(bitPattern: replica))))
    }
}

/// The highest counter of a replica in a context, or -1 if the context cannot be decoded.
@_expose(wasm, "larder_context_highest") @_cdecl("larder_context_highest")
func contextHighest(_ start: UnsafeRawPointer, _ count: Int32, _ replica: Int64) -> Int64 {
    guard let context = try? context(array(start, count)) else { return -1 }
    return Int64(clamping: context.highest(of: ReplicaID(rawValue: UInt64(bitPattern: replica))))
}

/// Whether a context has all dots of another one: 1 or 0.
@_expose(wasm, "larder_context_covers") @_cdecl("larder_context_covers")
func contextCovers(
    _ start: UnsafeRawPointer, _ count: Int32, _ otherStart: UnsafeRawPointer, _ otherCount: Int32
) -> Int32 {
    number { () throws(CallFailure) in
        try decoding { () throws(DecodingFailure) in
            let other = try Context(decoding: array(otherStart, otherCount))
            return other.isSubset(of: try context(array(start, count))) ? 1 : 0
        }
    }
}

/// A position between two others. An empty one stands for the beginning or the end.
@_expose(wasm, "larder_position_between") @_cdecl("larder_position_between")
func positionBetween(
    _ left: UnsafeRawPointer, _ leftCount: Int32, _ right: UnsafeRawPointer, _ rightCount: Int32,
    _ replica: Int64, _ counter: Int64
) -> Int32 {
    let dot = Dot(ReplicaID(rawValue: UInt64(bitPattern: replica)), UInt64(clamping: counter))
    let right = rightCount > 0 ? array(right, rightCount) : nil
    return memory.giveBack(Position.between(array(left, leftCount), right, dot: dot))
}
