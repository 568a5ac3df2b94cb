internal import Redis
internal import Synchronization

// The calls to Redis that a worker makes.
extension JobQueue {
    package func exchange(_ exchange: Exchange, _ options: WorkerOptions)
        async throws(JobQueueError) -> ExchangeReply
    {
        let reply = try await run(Scripts.exchange, arguments(exchange, options))
        return try ExchangeReply(reply, for: exchange, now: now(), optionsRead)
    }

    /// Waits for the queue's marker, and then exchanges at once: Redis has both commands already.
    func exchange(
        _ exchange: Exchange, _ options: WorkerOptions, afterMarkerWithin milliseconds: UInt64,
        on connection: DedicatedConnection
    ) async throws -> ExchangeReply {
        let seconds = "\(Double(milliseconds) / 1_000)"
        let reply = try await connection.run(
            Scripts.exchange, keys: keys.forScripts,
            arguments: head + arguments(exchange, options),
            after: RedisCommand("BZPOPMIN", .string(keys.marker), .string(seconds)),
            upTo: .milliseconds(milliseconds))
        return try ExchangeReply(reply, for: exchange, now: now(), optionsRead)
    }

    private func arguments(_ exchange: Exchange, _ options: WorkerOptions) -> [RedisArgument] {
        var arguments: [RedisArgument] = [
            RedisArgument(exchange.take), RedisArgument(options.lockDuration.wholeMilliseconds),
            .string(exchange.token),
            .string(options.name), exchange.isRepeated ? "1" : "0",
        ]
        for finish in exchange.finishes {
            arguments += [
                .string(finish.ticket.id), .string(finish.ticket.token),
                .string(finish.kind.rawValue),
                RedisArgument(finish.attemptsMade), .string(finish.text),
                .string(finish.stackTrace),
                RedisArgument(finish.delayMilliseconds),
                .string(finish.retention.argument),
            ]
        }
        return arguments
    }

    /// Renews the locks of jobs, and returns the tickets whose lock was lost.
    package func renew(_ tickets: [JobTicket], _ options: WorkerOptions) async throws(JobQueueError)
        -> [JobTicket]
    {
        var arguments = [RedisArgument(options.lockDuration.wholeMilliseconds)]
        for ticket in tickets { arguments += [.string(ticket.id), .string(ticket.token)] }
        let lost = Set(try await run(Scripts.renew, arguments).strings())
        return tickets.filter { lost.contains($0.id) }
    }

    /// Puts jobs back whose worker disappeared, and returns their ids.
    package func recoverStalled(_ options: WorkerOptions) async throws(JobQueueError) -> [String] {
        let interval = RedisArgument(options.stalledInterval.wholeMilliseconds)
        return try await run(Scripts.recover, [interval, RedisArgument(options.stalledCountMax)])
            .strings()
    }
}

extension ExchangeReply {
    /// Reads the reply of the exchange script.
    init(
        _ reply: RedisValue, for exchange: Exchange, now: UInt64, _ optionsRead: OptionsRead
    ) throws(JobQueueError) {
        guard let parts = reply.array, parts.count == 6, let verdicts = parts[0].array,
            let taken = parts[1].array, let runs = parts[4].array,
            verdicts.count == exchange.finishes.count, taken.count.isMultiple(of: 2)
        else { throw .unexpectedReply("\(reply)") }
        let due = parts[3].int.flatMap { UInt64(exactly: $0) } ?? 0
        self.init(
            recorded: verdicts.map { $0.int == 1 },
            jobs: stride(from: 0, to: taken.count, by: 2).compactMap { index in
                guard let id = taken[index].text, let fields = taken[index + 1].array else {
                    return nil
                }
                return Job(id: id, values: fields.map(\.text), readOptions: optionsRead.of)
            },
            more: parts[2].int == 1,
            dueInMilliseconds: due == 0 ? nil : due - min(due, now),
            patternRuns: runs.compactMap { $0.array.flatMap(PatternRun.init) },
            troubles: try parts[5].strings())
    }
}

extension PatternRun {
    fileprivate init?(_ values: [RedisValue]) {
        let texts = values.compactMap(\.text)
        guard texts.count == 5, let due = UInt64(texts[4]) else { return nil }
        (job, schedule, pattern, timeZone) = (texts[0], texts[1], texts[2], texts[3])
        dueMilliseconds = due
    }
}

/// Remembers the options that were parsed last. The jobs of a queue mostly have the same ones, and
/// parsing JSON would cost more than most of the other work for a job.
final class OptionsRead: Sendable {
    private let latest = Mutex((json: "{}", options: JobOptions()))

    func of(_ json: String) -> JobOptions {
        latest.withLock { latest in
            if json != latest.json { latest = (json, JobOptions(json: json)) }
            return latest.options
        }
    }
}

extension RedisValue {
    /// The text of a reply. Any client may have written it, so invalid UTF-8 is replaced, not
    /// refused.
    var text: String? { bytes.map { String(decoding: $0, as: UTF8.self) } ?? int.map(String.init) }

    func strings() throws(JobQueueError) -> [String] {
        guard let array else { throw .unexpectedReply("\(self)") }
        return array.compactMap(\.text)
    }
}

extension RedisArgument {
    init(_ number: some BinaryInteger) { self = .int(Int64(clamping: number)) }
}
