import Bus
import ItemRules
import JobQueue
import ListCRDT
import Logging
import Metrics
import Ring
import WebPush

/// Sends one message, if its reader is still a member and their session still lives.
struct Courier: Sendable {
    private enum Outcome: String {
        case accepted, needless, gone, postponed, refused
    }

    private static let testSeconds: UInt64 = 300

    let documents: RingDocuments
    let subscriptions: SubscriptionStore
    let client: PushClient
    let logger: Logger

    func send(_ message: Message) async throws -> JobOutcome {
        guard let user = UserID(hex: message.user), let session = Identifier(hex: message.session),
            let list = DocumentID(hex: message.list)
        else { return .failed(reason: "the job's ids are not 32 hexadecimal digits") }
        let now = BusClock.now
        guard now < message.untilMilliseconds,
            let to = try await subscriptions.subscription(of: session, user),
            to.wants(message.occasion, of: list)
        else { return count(.needless) }
        let keys = message.deeds.compactMap { $0.item.flatMap { EntryID(hex: $0) } }
            .map { EntryKey(.items, $0) }
        let document = try await documents.list(
            list, message.occasion == .due ? .whole : .entries(keys))
        guard document.role(of: user) != nil, document.trashed == nil,
            let notice = Notice(message, document.list, for: to, today: to.clock(at: now).day)
        else { return count(.needless) }
        if message.occasion == .due,
            !Agenda.includes(document.list, place: try await documents.place(of: list, for: user))
        {
            return count(.needless)
        }
        let answer = try await client.post(
            notice, to: to, seconds: (message.untilMilliseconds - now) / 1_000)
        switch answer {
        case .accepted: return count(.accepted)
        case .gone:
            try await subscriptions.noteGone(to.endpoint, of: session, user)
            return count(.gone)
        case .later(let reason, let milliseconds):
            return count(.postponed, .retry(reason: reason, afterMilliseconds: milliseconds))
        case .refused(let reason):
            logger.warning("A notification was refused", metadata: ["reason": "\(reason)"])
            return count(.refused, .failed(reason: reason))
        }
    }

    /// Completes with the push service's answer, whatever that is.
    func test(_ session: Identifier, of user: UserID) async throws -> JobOutcome {
        guard let to = try await subscriptions.subscription(of: session, user) else {
            return .failed(reason: "the session has no subscription")
        }
        let answer = try await client.post(Notice(testing: to), to: to, seconds: Self.testSeconds)
        if case .gone = answer { try await subscriptions.noteGone(to.endpoint, of: session, user) }
        return .completed(result: try answer.result.sortedJSON())
    }

    private func count(_ outcome: Outcome, _ failure: JobOutcome? = nil) -> JobOutcome {
        Counter(label: "larder_notifications_total", dimensions: [("outcome", outcome.rawValue)])
            .increment()
        return failure ?? .completed(result: "\"\(outcome.rawValue)\"")
    }
}
