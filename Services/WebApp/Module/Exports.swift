import ListCRDT
import ListCommands
import ReplicaCore

/// The calls of `larder.wasm`, each with its input and output. Packing.swift describes their parts.
private enum Call: Int32 {
    /// `JSON` → `JSON`; see `ruleAnswer`.
    case rules
    /// See `runCommands` and `SyncSession`.
    case commands, sync
    /// `document · delta: the rest, if any` → `context: bytes · n × view`
    case merge
    /// `delta: bytes · durable context: bytes · replica` → `1 if it has loose dots · latest stamp's time
    /// · operations of the replica · n × key · the context that is durable with it`
    case subjects
    /// `delta: bytes · delta: bytes · …` → one delta
    case join
    /// `context: bytes · another: bytes` → 1 if the first has all dots of the other
    case covers
    /// `entry: bytes · snapshot: bytes` → 1 if `PendingMove.hides`
    case hides
    /// `snapshot: bytes · entry: bytes · replica` → 1 if `PendingMove.isReplayed`
    case isReplayed
    /// `replay · trouble · 1 if operations wait` → 1 if `StoredDocument.isDue`
    case isDue
    /// `occasion · policy · 1 if connected · 1 if set back` → 1 if `SyncOccasion.beginsSync`
    case beginsSync
    /// `context: bytes · replica` → its highest counter there
    case highest

    func run(_ reader: inout ByteReader, _ writer: inout ByteWriter) throws(DecodingFailure) {
        switch self {
        case .rules:
            let request = try reader.json()
            try writer.json(catalogueAnswer(to: request) ?? ruleAnswer(to: request))
        case .commands: try runCommands(&reader, &writer)
        case .sync: try SyncSession.run(&reader, &writer)
        case .merge:
            var document = try reader.document()
            if !reader.atEnd { document.merge(try Delta(decoding: reader.rest())) }
            writer.views(of: document)
        case .subjects:
            let (delta, known, replica) = (
                try reader.delta(), try reader.context(), try reader.replica()
            )
            writer.flag(!delta.loose.isEmpty)
            writer.varint(delta.latestStamp?.time ?? 0)
            writer.varint(delta.operationCount(of: replica))
            writer.varint(UInt64(delta.entries.count))
            for entry in delta.entries { writer.key(entry.key) }
            writer.raw(known.acknowledging(delta, at: replica).encoded())
        case .join:
            var joined = try reader.delta()
            while !reader.atEnd { joined.merge(try reader.delta()) }
            writer.raw(joined.encoded())
        case .covers:
            let context = try reader.context()
            writer.flag(try reader.context().isSubset(of: context))
        case .highest: writer.varint(try reader.context().highest(of: reader.replica()))
        case .hides:
            writer.flag(
                PendingMove.hides(
                    try reader.entry() ?? Entry(), leftAs: try reader.entry() ?? Entry()))
        case .isReplayed:
            let (snapshot, entry) = (try reader.entry() ?? Entry(), try reader.entry() ?? Entry())
            writer.flag(PendingMove.isReplayed(snapshot, as: entry, by: try reader.replica()))
        case .isDue:
            var stored = StoredDocument(Standing(id: .zero, kind: .list))
            stored.take(replay: try reader.byte(), try reader.byte(), 0)
            stored.waiting = Int(try reader.byte())
            writer.flag(stored.isDue)
        case .beginsSync:
            guard let occasion = SyncOccasion(rawValue: try reader.byte()),
                let policy = SyncOccasion.Policy(rawValue: try reader.byte())
            else { throw .malformed(.tag) }
            writer.flag(
                occasion.beginsSync(
                    by: policy, isConnected: try reader.flag(), isSetBack: try reader.flag()))
        }
    }
}

// larder.wasm can run only the first of these two; see split.mjs.

@_cdecl("larder_app")
public func callApp(_ number: Int32, _ start: UnsafeRawPointer, _ count: Int32) -> Int32 {
    answer(start, count) { (reader, writer) throws(DecodingFailure) in
        guard let call = Call(rawValue: number) else { throw .malformed(.tag) }
        try call.run(&reader, &writer)
    }
}

/// `JSON · file: the rest` → `JSON`
@_cdecl("larder_files")
public func callFiles(_ number: Int32, _ start: UnsafeRawPointer, _ count: Int32) -> Int32 {
    answer(start, count) { (reader, writer) throws(DecodingFailure) in
        try writer.json(fileAnswer(to: reader.json(), reader.rest()))
    }
}
