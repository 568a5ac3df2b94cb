package import Bus
internal import ListCRDT
package import Logging
internal import Metrics
internal import Observability
package import Redis
package import Ring
internal import ServiceLifecycle
internal import Synchronization

/// Connects `RouterCore` to the message bus: feeds it requests, responses, the state of the ring
/// and the time, and carries out the effects that it returns.
package final class Router: Service {
    /// How often the router looks at the ring while every shard has an owner.
    private static let calmInterval = Duration.seconds(1)
    private static let interval = Duration.milliseconds(250)
    /// How soon a stream of requests that could not be read is tried again.
    private static let retryPause = Duration.seconds(1)
    /// How often shutdown checks whether requests are still under way.
    private static let drainInterval = Duration.milliseconds(5)

    private let redis: RedisClient
    private let sender: BusSender
    private let outbox: RouterOutbox
    private let events: EventLog
    private let view: RingView
    private let board: SurveyBoard
    private let lead: ChangeLead
    private let logger: Logger
    private let core: Mutex<RouterCore>
    private let refresh = DeadlineTimer()
    private let alarm = DeadlineTimer()
    private let underWay = Gauge(label: "larder_ring_requests_in_flight")
    private let documentsBehind = Gauge(label: "larder_ring_documents_behind")
    private let shardsBehind = Gauge(label: "larder_ring_shards_behind")
    private let surveyAge = Gauge(label: "larder_ring_survey_age_seconds")
    private let isPlaced: @Sendable (Bool) -> Void
    private let standsBy: @Sendable () -> Bool

    /// - Parameter standsBy: whether it leaves requests to other routers, as far as they take them.
    /// - Parameter isPlaced: told whether a placement table is known.
    package init(
        redis: RedisClient, sender: BusSender, configuration: QuorumConfiguration, logger: Logger,
        standsBy: @escaping @Sendable () -> Bool = { false },
        isPlaced: @escaping @Sendable (Bool) -> Void
    ) {
        self.redis = redis
        self.sender = sender
        outbox = RouterOutbox(sender: sender, logger: logger)
        events = EventLog(sender: sender)
        view = RingView(redis: redis)
        board = SurveyBoard(redis: redis, instance: sender.instance)
        lead = ChangeLead(redis: redis, sender: sender, logger: logger)
        self.logger = logger
        core = Mutex(RouterCore(configuration: configuration, firstID: .random(in: 1...(1 << 62))))
        self.isPlaced = isPlaced
        self.standsBy = standsBy
    }

    /// Runs until graceful shutdown. Then it takes no more requests and finishes those under way.
    package func run() async throws {
        let requests = Task(executorPreference: ServiceThread.shared) {
            await cancelWhenGracefulShutdown { await self.readRequests() }
        }
        // These tasks do not hear of the shutdown. They go on until the last request is answered or
        // has reached its deadline.
        let rest = Task(executorPreference: ServiceThread.shared) {
            await withTaskGroup { group in
                group.addTask { await self.watchRing() }
                group.addTask { await self.readAnswers() }
                group.addTask { while await self.alarm.wait() { self.feed(.tick) } }
                await group.waitForAll()
            }
        }
        await withGracefulShutdownHandler {
            await withTaskCancellationHandler {
                await requests.value
            } onCancel: {
                requests.cancel()
            }
        } onGracefulShutdown: {
            requests.cancel()
        }
        while core.withLock({ $0.operationCount > 0 }), !Task.isCancelled {
            guard (try? await ServiceThread.shared.sleep(for: Self.drainInterval)) != nil else {
                break
            }
        }
        rest.cancel()
        await rest.value
        outbox.release()
        // Another router begins anew what this one leaves.
        if core.withLock({ $0.isSurveying }) { try? await board.giveTurnBack() }
    }

    private func feed(_ event: RouterCore.Event) {
        let (effects, next, isIdle) = core.withLock {
            ($0.handle(event, now: BusClock.now), $0.nextAlarm, $0.operationCount == 0)
        }
        for effect in effects { carryOut(effect) }
        if isIdle { outbox.release() }
        if let next { alarm.set(at: next) }
    }

    private func carryOut(_ effect: RouterCore.Effect) {
        switch effect {
        case .send(let kind, let part, let receiver, let epoch):
            outbox.post(.init(kind: kind, part: part, stream: receiver.stream, epoch: epoch))
        case .refreshPlacement: refresh.set(at: 0)
        case .surveyed(let report):
            sender.post(board.commands(for: report, now: BusClock.now))
            guard report.isOver, report.documentsMended > 0 else { return }
            Counter(label: "larder_ring_documents_mended_total").increment(
                by: report.documentsMended)
            events.note("mended", [("documents", String(report.documentsMended))])
        case .mending(let shard, let document, let trace):
            Counter(label: "larder_read_repairs_total").increment()
            events.note(
                "repair",
                [("shard", shard.name), ("document", document.hex), ("trace", hexDigits(trace))])
        case .decided(let table): lead.note(decided: table)
        case .awaiting(let shards): lead.note(awaiting: shards)
        }
    }

    // MARK: - Receiving

    private func readRequests() async {
        await withDiscardingTaskGroup { group in
            for stream in redis.ringStreams { group.addTask { await self.read(stream) } }
        }
    }

    /// Requests are acknowledged as soon as the core has them: if one is lost after that, whoever
    /// sent it notices at its deadline.
    private func read(_ stream: String) async {
        let requests = StreamConsumer(
            redis, stream: stream, group: Keys.ringGroup, consumer: sender.instance,
            pastBytesMax: StreamBounds.readBytesMax, standsBy: standsBy)
        let decoder = EnvelopeDecoder(stream: stream, sender: sender, logger: logger)
        let isTold = Atomic(false)
        repeat {
            do throws(RedisError) {
                try await requests.read { [self] entries in
                    entries.compactMap(decoder.envelope).forEach(take)
                    sender.post(requests.commandsForAck(entries.map(\.id)))
                    isTold.store(false, ordering: .relaxed)
                }
                return
            } catch {
                if !isTold.load(ordering: .relaxed) {
                    logger.error("Requests cannot be read", metadata: ["error": "\(error)"])
                }
            }
            isTold.store(true, ordering: .relaxed)
        } while (try? await ServiceThread.shared.sleep(for: Self.retryPause)) != nil
    }

    private func take(_ envelope: Envelope) {
        for part in envelope.parts {
            if envelope.kind == .tend {
                pass(.tend, part) { .shard($0.shard) }
            } else {
                feed(.request(envelope.kind, from: envelope.from, part))
            }
        }
    }

    private func readAnswers() async {
        let answers = EnvelopeTail(redis: redis, sender: sender, logger: logger)
        await answers.runReadingAhead { [self] envelope in
            for part in envelope.parts {
                if envelope.kind == .tended {
                    pass(.tended, part) { .instance($0.asker) }
                } else {
                    feed(.answer(envelope.kind, part))
                }
            }
        }
    }

    /// Upkeep concerns one shard, and needs no quorum.
    private func pass(
        _ kind: MessageKind, _ part: MessagePart,
        to receiver: (UpkeepMessage) -> RouterCore.Receiver
    ) {
        guard let message = try? UpkeepMessage(decoding: part.payload) else {
            return logger.warning("A step of upkeep cannot be decoded")
        }
        carryOut(.send(kind, part, to: receiver(message), epoch: core.withLock { $0.epoch }))
    }

    // MARK: - Looking at the ring

    private func watchRing() async {
        var table: PlacementTable?
        var survey = (at: BusClock.now, isRefused: false)
        var rest = SurveyRest()
        repeat {
            let (isCalm, replies) = await look(&table)
            await takeTurn(&survey, &rest, isCalm: isCalm, replies.dropLast())
            feed(
                await lead.look(at: replies.last, table) { request in
                    core.withLock { $0.needsCoordinator(for: request) }
                })
            refresh.set(atNext: isCalm ? Self.calmInterval : Self.interval)
        } while await refresh.wait()
    }

    /// Reads the placement table and the shards' leases. It is calm if every shard has an owner
    /// and the ring does not change.
    /// Also returns the owners' reports, and what is on the boards of surveys and changes.
    private func look(_ known: inout PlacementTable?) async -> (isCalm: Bool, [RedisValue]) {
        underWay.record(core.withLock { $0.operationCount })
        do {
            let (found, holders, more) = try await view.look(
                known,
                and: [ShardReport.question] + SurveyBoard.Sight.questions + [ChangeBoard.question])
            known = found
            guard let table = found else {
                isPlaced(core.withLock { $0.epoch } > 0)
                return (false, more)
            }
            if table.epoch > core.withLock({ $0.epoch }), table.change == nil {
                logger.info(
                    "Placement taken up",
                    metadata: ["epoch": "\(table.epoch)", "shards": "\(table.shards.count)"])
            }
            feed(.placement(table))
            let absent = Set(table.shards.map(\.id)).subtracting(holders.keys)
            feed(.absent(absent))
            isPlaced(true)
            return (absent.isEmpty && table.change?.isPaused != false, more)
        } catch {
            logger.debug("The ring could not be looked at", metadata: ["error": "\(error)"])
            return (false, [])
        }
    }

    /// Surveys the ring if it is this router's turn, and shows what the latest survey found,
    /// whoever made it. The age of that survey grows even if nobody can tell anything new.
    private func takeTurn(
        _ latest: inout (at: UInt64, isRefused: Bool), _ rest: inout SurveyRest, isCalm: Bool,
        _ replies: [RedisValue]
    ) async {
        let (isFree, isDue) = core.withLock { ($0.epoch > 0 && !$0.isSurveying, $0.isSurveyDue) }
        do {
            var sight = try SurveyBoard.Sight(replies.dropFirst())
            let reports = replies.first.flatMap { isCalm && $0.failure == nil ? $0 : nil }
            switch rest.step(reports: reports, board: sight, now: BusClock.now) {
            case .rest: try await board.rest(now: BusClock.now)
            case .wake:
                try await board.hurry()
                sight.pause = nil
            case nil: break
            }
            if isFree, isDue || sight.pause == nil, try await board.takeTurn() { feed(.survey) }
            if let (report, at) = sight.latest {
                // A survey that has just begun has found nothing yet. That does not mean that no
                // document is behind.
                if report.isOver || report.documentsBehind > 0 {
                    documentsBehind.record(report.documentsBehind)
                }
                shardsBehind.record(report.shardsBehind.count)
                latest.at = at
            }
            latest.isRefused = false
        } catch {
            logger.log(
                level: latest.isRefused ? .debug : .warning, "Copies cannot be compared",
                metadata: ["error": "\(error)"])
            latest.isRefused = true
        }
        let now = BusClock.now
        surveyAge.record(Double(now - min(now, latest.at)) / 1_000)
    }
}

extension RouterCore.Receiver {
    fileprivate var stream: String {
        switch self {
        case .shard(let shard): Keys.shard(shard)
        case .instance(let instance): Keys.reply(instance)
        }
    }
}
