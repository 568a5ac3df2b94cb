import ArgumentParser
import Bus
import JobQueue
import Observability
import WebPush

/// The options of notifications, and the services that they make.
struct NotificationOptions: ParsableArguments {
    @OptionGroup var push: PushOptions

    @Option(
        variable: "LARDER_PUSH_JOIN_SECONDS",
        help: "What is added to a list within this time is told in one notification.",
        valueName: "number")
    var pushJoinSeconds = 60

    @Option(
        variable: "LARDER_PUSH_CONTACT",
        help:
            "A mailto: or https: address at which push services can reach you. If empty, that of the app.",
        valueName: "url")
    var pushContact = ""

    func validate() throws {
        guard (0...3_600).contains(pushJoinSeconds) else {
            throw ValidationError("--push-join-seconds must be from 0 to 3600.")
        }
        guard pushContact.isEmpty || ["mailto:", "https://"].contains(where: pushContact.hasPrefix)
        else { throw ValidationError("--push-contact must begin with mailto: or https://.") }
    }

    /// Start the desk before whatever tells it of changes, and the senders after `ring`.
    func services(_ bus: BusServices, ring: RequestClient, _ context: ServiceContext) throws
        -> (desk: NewsDesk, senders: [NamedService])
    {
        let logger = context.logger
        let queue = try JobQueue(redis: bus.redis, name: NotificationJob.queue, events: .none) {
            BusClock.now
        }
        let desk = NewsDesk(
            redis: bus.redis, queue: queue, joinMilliseconds: UInt64(pushJoinSeconds) * 1_000,
            logger: logger)
        let documents = RingDocuments(ring: ring)
        let subscriptions = SubscriptionStore(documents: documents) { BusClock.now }
        let client = PushClient(hosts: push.hosts, contact: pushContact)
        let notifier = Notifier(
            queue: queue, documents: documents, subscriptions: subscriptions,
            watched: WatchedLists(redis: bus.redis), desk: desk,
            courier: Courier(
                documents: documents, subscriptions: subscriptions, client: client, logger: logger))
        // A push service that hangs does not keep the program from stopping.
        var options = WorkerOptions(context, batchMax: 8, inFlightMax: 32)
        options.closeDuration = .seconds(1)
        let worker = JobWorker(
            queue: queue, options: options.unhurried, logger: logger, each: notifier.work)
        let scheduled = ScheduledWorker(
            worker, schedules: [NotificationJob.schedule], logger: logger,
            isClockSet: { BusClock.isSet })
        return (
            desk, [NamedService("push-client", client), NamedService("notifications", scheduled)]
        )
    }
}
