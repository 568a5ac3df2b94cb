import Bus
import ListCRDT
package import Redis
import Ring

/// The way of one request through the services, from the stream entries that bear its trace id.
/// All times are those of Redis, in milliseconds since 1970. Pure.
package struct Waterfall: Encodable, Sendable {
    package struct Span: Encodable, Sendable {
        package let who, what: String
        /// 0 for the gateway and what follows it, 1 for the router, 2 for shards.
        package let depth: Int
        package let document: String
        package let start: UInt64
        /// Nil if no answer was found.
        package let end: UInt64?
        package var isSlow = false
    }

    private static let spansMax = 300
    /// A shard is slow if it takes this long, and so many times as long as the fastest.
    private static let slow = (milliseconds: 50 as UInt64, factor: 3 as UInt64)

    package private(set) var spans: [Span] = []
    /// What stands out, in sentences.
    package private(set) var findings: [String] = []

    /// - Parameter found: in the order of time.
    package init(_ trace: UInt64, _ found: [(stream: String, entry: StreamEntry)]) {
        let exchanges = Exchange.all(of: trace, in: found)
        let requests = exchanges.filter { Keys.isRing($0.request.stream) }
        let asks = Dictionary(grouping: exchanges.filter { !Keys.isRing($0.request.stream) }) {
            ask in
            requests.lastIndex { $0.mayHaveCaused(ask) }
        }
        add(shards: asks[nil] ?? [])
        for (index, request) in requests.enumerated() { add(request, asks[index] ?? []) }
        addAnnouncements(trace, found, writes: requests.filter { $0.request.kind == .write })
        if spans.count > Self.spansMax {
            findings.append("Only the first \(Self.spansMax) of \(spans.count) steps are shown.")
            spans.removeLast(spans.count - Self.spansMax)
        }
        var told: Set<String> = []
        findings = findings.filter { told.insert($0).inserted }
    }

    private mutating func add(_ exchange: Exchange, _ asks: [Exchange]) {
        spans.append(exchange.span(who: exchange.request.from, depth: 0))
        guard let first = asks.first?.request else {
            if exchange.answer == nil { findings.append("No ring-router has passed it on.") }
            return
        }
        spans.append(
            Span(
                who: first.from, what: "waits for a quorum", depth: 1,
                document: first.part.document.hex, start: first.at, end: exchange.answer?.at))
        add(shards: asks)
    }

    private mutating func add(shards asks: [Exchange]) {
        let fastest = asks.compactMap(\.milliseconds).min() ?? 0
        for ask in asks.sorted(by: { $0.request.stream < $1.request.stream }) {
            let shard = TailFilter.receiver(of: ask.request.stream)
            var span = ask.span(who: shard, depth: 2)
            if let time = ask.milliseconds, let worker = ask.answer?.from {
                span.isSlow = time >= Self.slow.milliseconds && time > Self.slow.factor * fastest
                if span.isSlow {
                    findings.append(
                        "The \(shard) on \(worker) took \(time) ms; the fastest took \(fastest) ms."
                    )
                }
            } else {
                span.isSlow = true
                findings.append("No answer of the \(shard) was found.")
            }
            spans.append(span)
        }
    }

    private mutating func addAnnouncements(
        _ trace: UInt64, _ found: [(stream: String, entry: StreamEntry)], writes: [Exchange]
    ) {
        var announced: [String: UInt64] = [:]
        for (stream, entry) in found where stream == Keys.changes {
            let (document, end) = (entry.text("document") ?? "", entry.milliseconds)
            let saved = writes.compactMap(\.answer).last {
                $0.part.document.hex == document && $0.at <= end
            }
            announced[document] = end
            spans.append(
                Span(
                    who: "queue \(SyncJob.queue)", what: TailFilter.what(stream, entry), depth: 0,
                    document: document, start: saved?.at ?? end, end: end))
        }
        for (stream, entry) in found where stream == Keys.deliveries {
            for delivery in Delivery.all(in: entry) where delivery.trace == trace {
                // A bridge's idea of Redis' time may be a little early.
                let start = announced[delivery.document.hex] ?? delivery.atMilliseconds
                spans.append(
                    Span(
                        who: entry.text("from") ?? "",
                        what: "delivered \(TailFilter.words(followers: delivery.followers))",
                        depth: 0, document: delivery.document.hex, start: start,
                        end: max(start, delivery.atMilliseconds)))
            }
        }
    }
}

/// A request to the ring or to a shard, and its answer.
private struct Exchange {
    struct Message {
        let stream, from: String
        let at: UInt64
        let kind: MessageKind
        let part: MessagePart

        var words: String {
            TailFilter.what(Envelope(kind: kind, from: from, epoch: 0, parts: [part]))
        }
    }

    let request: Message
    let answer: Message?

    static func all(of trace: UInt64, in found: [(stream: String, entry: StreamEntry)])
        -> [Exchange]
    {
        let messages = found.flatMap { stream, entry -> [Message] in
            guard stream != Keys.dead, let envelope = try? Envelope(entry) else { return [] }
            return envelope.parts.filter { $0.trace == trace }.map {
                Message(
                    stream: stream, from: envelope.from, at: entry.milliseconds,
                    kind: envelope.kind, part: $0)
            }
        }
        let replies = Keys.reply("")
        let answers = Dictionary(grouping: messages.filter { $0.stream.hasPrefix(replies) }) {
            $0.part.id
        }
        return messages.filter { !$0.stream.hasPrefix(replies) }.map { request in
            let answer = answers[request.part.id]?.first {
                $0.stream == Keys.reply(request.from) && $0.at >= request.at
            }
            return Exchange(request: request, answer: answer)
        }
    }

    var milliseconds: UInt64? { answer.map { $0.at - request.at } }

    func mayHaveCaused(_ ask: Exchange) -> Bool {
        request.part.document == ask.request.part.document && request.at <= ask.request.at
            && (request.kind == .write) == (ask.request.kind == .apply)
    }

    func span(who: String, depth: Int) -> Waterfall.Span {
        Waterfall.Span(
            who: who, what: "\(request.words) → \(answer?.words ?? "no answer")", depth: depth,
            document: request.part.document.hex, start: request.at, end: answer?.at)
    }
}
