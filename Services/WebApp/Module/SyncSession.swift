import ListCRDT
import ReplicaCore
import SyncProtocol

// `SyncMachine` for the page. SyncPacking.swift describes `need`, `stored`, `device` and `writes`.

/// A machine with at most one exchange under way.
final class SyncSession {
    /// Each with what it takes, and what it returns.
    enum Call: UInt8 {
        /// `patience`. The page chooses the handle.
        case open
        case close
        /// `n × id`
        case want
        case hurry
        /// Returns milliseconds.
        case pause
        /// Returns `Step: byte · time`.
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
        /// `n × id` of the lists that were edited, and of those that are missing an item.
        case stored
        /// `HTTP status, or 0 · seconds to wait`. The status 200 stands for an outdated answer.
        case failed
    }

    enum Step: UInt8 { case exchange, wait, complete, unconfirmed, stalled, failed }

    nonisolated(unsafe) private static var open: [SyncSession] = []  // guard: there is one thread
    private let handle: UInt64
    private var machine: SyncMachine
    private var exchange: Exchange?

    private init(_ handle: UInt64, patience: UInt64) {
        var limits = SyncLimits.browser
        limits.patience = patience
        if patience > 0 { limits.firstPause = SyncLimits().firstPause }
        (self.handle, machine) = (handle, SyncMachine(limits, seed: .random(in: 1...(.max))))
    }

    /// `handle · call: byte · milliseconds of a monotonic clock · what the call takes`
    static func run(_ reader: inout ByteReader, _ writer: inout ByteWriter) throws(DecodingFailure)
    {
        let (handle, call, now) = (
            try reader.varint(), Call(rawValue: try reader.byte()), try reader.varint()
        )
        if call == .open { open.append(SyncSession(handle, patience: try reader.varint())) }
        guard let call, let session = open.first(where: { $0.handle == handle }) else {
            throw .malformed(.tag)
        }
        if call == .close { open = open.filter { $0 !== session } }
        try session.answer(call, &reader, &writer, now)
    }

    private func answer(
        _ call: Call, _ reader: inout ByteReader, _ writer: inout ByteWriter, _ now: UInt64
    ) throws(DecodingFailure) {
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
    }

    private func next(_ now: UInt64, _ writer: inout ByteWriter) {
        let next = machine.next(now: now)
        if case .exchange(let planned) = next { exchange = planned }
        let (step, time): (Step, UInt64) =
            switch next {
            case .exchange: (.exchange, 0)
            case .wait(let until): (.wait, until)
            case .finish(.complete, _): (.complete, 0)
            case .finish(.unconfirmed, let retryAt): (.unconfirmed, retryAt)
            case .finish(.stalled, let retryAt): (.stalled, retryAt)
            case .finish(.failed, let retryAt): (.failed, retryAt)
            }
        writer.byte(step.rawValue)
        writer.varint(time)
    }

    private func answer(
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
            let response = try SyncResponse(decoding: reader.rest())
            writer.varint(response.serverTimeMilliseconds)
            writer.needs(exchange.hear(response))
        case .writes:
            let (device, time, spare) = (
                try reader.device(), try reader.varint(), try reader.replica()
            )
            writer.writes(
                exchange.writes(to: device, try reader.stored(), wallClock: time, spare: spare))
        case .stored:
            machine.stored(
                exchange, edited: try reader.identifiers(), missing: try reader.identifiers(),
                now: now)
        default:
            let (status, seconds) = (try reader.varint(), UInt32(clamping: try reader.varint()))
            let failure = SyncMachine.Failure(
                status: UInt(clamping: status), retryAfterSeconds: seconds)
            machine.failed(exchange, status == 200 ? .outdated : failure, now: now)
        }
    }
}
