import ListCRDT
import ReplicaCore
import SyncProtocol

// `SyncMachine` for the page. DocumentExports.swift explains how functions are called, and
// SyncPacking.swift describes `need`, `stored`, `device` and `writes`.

/// A machine with at most one exchange under way.
struct Sync {
    /// Each with what it takes, and what it returns.
    enum Call: Int32 {
        /// `patience`. The page chooses the handle.
        case open
        case close
        /// `n × id`
        case want
        case hurry
        /// Returns milliseconds.
        case pause
        /// Returns `step: byte · time`. The steps are 0 exchange, 1 wait, 2 complete, 3 unconfirmed,
        /// 4 stalled and 5 failed.
        case next
        /// `replica: 8 bytes · wall clock`. Returns `n × need`, at most one.
        case begin
        /// `n × stored`, at most one. Returns the same as `begin`.
        case pack
        /// Returns the request, or no bytes if there is none.
        case packed
        /// The server's answer. Returns `server's time · n × need`.
        case hear
        /// `device · wall clock · spare replica: 8 bytes · n × stored`. Returns `writes`.
        case writes
        /// `n × id` of the lists that were edited.
        case stored
        /// `HTTP status, or 0 · seconds to wait`. The status 200 stands for an outdated answer.
        case failed
    }

    let handle: Int32
    var machine: SyncMachine
    var exchange: Exchange?

    fileprivate mutating func answer(_ call: Call, _ bytes: [UInt8], now: UInt64)
        throws(DecodingFailure) -> [UInt8]
    {
        var reader = ByteReader(bytes)
        var writer = ByteWriter()
        switch call {
        case .open, .close: break
        case .want: machine.want(try reader.identifiers(), now: now)
        case .hurry: machine.hurry()
        case .pause: writer.varint(machine.pause())
        case .next: next(now, &writer)
        case .begin, .pack, .packed, .hear, .writes, .stored, .failed:
            guard var exchange else { throw .malformed(.shape) }
            self.exchange = nil
            defer { if call != .stored, call != .failed { self.exchange = exchange } }
            try answer(call, about: &exchange, &reader, &writer, now)
        }
        return writer.bytes
    }

    private mutating func next(_ now: UInt64, _ writer: inout ByteWriter) {
        var (step, time): (UInt8, UInt64) = (1, 0)
        switch machine.next(now: now) {
        case .exchange(let next): (exchange, step) = (next, 0)
        case .wait(let until): time = until
        case .finish(.complete, _): step = 2
        case .finish(.unconfirmed, let retryAt): (step, time) = (3, retryAt)
        case .finish(.stalled, let retryAt): (step, time) = (4, retryAt)
        case .finish(.failed, let retryAt): (step, time) = (5, retryAt)
        }
        writer.byte(step)
        writer.varint(time)
    }

    private mutating func answer(
        _ call: Call, about exchange: inout Exchange, _ reader: inout ByteReader,
        _ writer: inout ByteWriter, _ now: UInt64
    ) throws(DecodingFailure) {
        switch call {
        case .begin, .pack:
            let need =
                call == .begin
                ? exchange.begin(as: try reader.replica(), wallClock: try reader.varint())
                : exchange.pack(try reader.stored().first)
            writer.needs(need.map { [$0] } ?? [])
        case .packed: if machine.packed(exchange) { writer.raw(exchange.request.encoded()) }
        case .hear:
            let response = try SyncResponse(decoding: Array(try reader.raw(reader.remaining)))
            writer.varint(response.serverTimeMilliseconds)
            writer.needs(exchange.hear(response))
        case .writes:
            let (device, time, spare) = (
                try reader.device(), try reader.varint(), try reader.replica()
            )
            writer.writes(
                exchange.writes(to: device, try reader.stored(), wallClock: time, spare: spare))
        case .stored: machine.stored(exchange, edited: try reader.identifiers(), now: now)
        default:
            let (status, seconds) = (try reader.varint(), UInt32(clamping: try reader.varint()))
            let failure = SyncMachine.Failure(
                status: UInt(clamping: status), retryAfterSeconds: seconds)
            machine.failed(exchange, status == 200 ? .outdated : failure, now: now)
        }
    }
}

/// - Parameter now: milliseconds of a monotonic clock.
@_expose(wasm, "larder_sync") @_cdecl("larder_sync")
func sync(_ handle: Int32, _ call: Int32, _ now: Int64, _ start: UnsafeRawPointer, _ count: Int32)
    -> Int32
{
    answer { () throws(CallFailure) in
        let (bytes, call) = (array(start, count), Sync.Call(rawValue: call))
        if call == .open {
            var (limits, reader) = (SyncLimits.browser, ByteReader(bytes))
            limits.patience = (try? reader.varint()) ?? 0
            if limits.patience > 0 { limits.firstPause = SyncLimits().firstPause }
            memory.syncs.append(
                Sync(handle: handle, machine: SyncMachine(limits, seed: .random(in: 1...(.max)))))
        }
        guard let call, let index = memory.syncs.firstIndex(where: { $0.handle == handle }) else {
            throw .unknownHandle
        }
        defer { if call == .close { memory.syncs.remove(at: index) } }
        return try decoding { () throws(DecodingFailure) in
            try memory.syncs[index].answer(call, bytes, now: UInt64(clamping: now))
        }
    }
}

/// What `StoredDocument` says of rows with these values: 1 if it is due, plus 2 if the person may
/// edit it, plus 4 if it is mendable.
@_expose(wasm, "larder_standing") @_cdecl("larder_standing")
func standing(_ replay: Int32, _ trouble: Int32, _ flags: Int32, _ waiting: Int32) -> Int32 {
    var stored = StoredDocument(Standing(id: .zero, kind: .list))
    stored.waiting = Int(waiting)
    stored.take(replay: UInt8(clamping: replay), UInt8(clamping: trouble), UInt8(clamping: flags))
    return (stored.isDue ? 1 : 0) + (stored.mayEdit ? 2 : 0) + (stored.isMendable ? 4 : 0)
}

/// 1 if a `SyncOccasion` begins a sync, else 0.
@_expose(wasm, "larder_begins_sync") @_cdecl("larder_begins_sync")
func beginsSync(_ occasion: UInt8, _ policy: UInt8, _ isConnected: Bool, _ isSetBack: Bool) -> Bool
{
    let policy = SyncOccasion.Policy(rawValue: policy) ?? .manual
    return SyncOccasion(rawValue: occasion)?
        .beginsSync(by: policy, isConnected: isConnected, isSetBack: isSetBack) == true
}

/// Returns a `MoveEnding`. Takes `2 · source: stored · target: stored · 1 if a copy waits, else 0
/// · n × dot of a copy`.
@_expose(wasm, "larder_move_ending") @_cdecl("larder_move_ending")
func moveEnding(_ start: UnsafeRawPointer, _ count: Int32) -> Int32 {
    number { () throws(CallFailure) in
        try decoding { () throws(DecodingFailure) in
            var reader = ByteReader(array(start, count))
            let (lists, areWaiting) = (try reader.stored(), try reader.byte() == 1)
            var copies: [Dot] = []
            for _ in 0..<(try reader.count()) { copies.append(try reader.dot()) }
            guard lists.count == 2 else { throw .malformed(.shape) }
            return Int32(
                MoveEnding(copies: copies, areWaiting: areWaiting, from: lists[0], to: lists[1])
                    .rawValue)
        }
    }
}
