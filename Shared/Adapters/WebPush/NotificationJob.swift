internal import Foundation
package import JobQueue
package import ListCRDT

/// A job of the queue `notifications`. None has an endpoint, a key or the text of an item.
package enum NotificationJob: Equatable, Sendable {
    /// Turns what a list's edits have left in Redis into messages.
    case join(list: DocumentID)
    /// Makes the messages that say that somebody is going shopping.
    case shopping(list: DocumentID, Deed)
    /// Hourly: adds a `visit` for each subscriber.
    case round
    /// Tidies a person's subscriptions, renews their lists, and makes their daily reminders.
    case visit(user: UserID)
    /// Adds a `reminders` for each list of which the person wants them.
    case subscribed(user: UserID)
    /// Adds a delayed `send` for each time of day that a list has in the next hours.
    case reminders(list: DocumentID)
    case send(Message)
    /// Sends a session a test, once. Its result is a `TestResult`.
    case test(user: UserID, session: Identifier)

    package static let queue = "notifications"
    package static let schedule = JobSchedule(
        id: "round", .every(hour, offset: 60_000), name: "round", options: options)

    private static let hour: UInt64 = 3_600_000
    /// For so long, somebody who says again that they are going shopping is not passed on.
    private static let shoppingRestMilliseconds: UInt64 = 600_000
    /// The last attempt is 34 minutes after the first.
    private static let options = JobOptions(
        attempts: 11, backoff: Backoff(.exponential, milliseconds: 2_000, jitter: 0.2),
        removeOnComplete: .newest(100), removeOnFail: .newest(100), stackTraceLimit: 3)

    private struct Subject: Codable {
        var list, user, session: String?
        var deed: Deed?
    }

    /// - Parameter delayMilliseconds: how long a `join` waits for more edits, or a `send` for its time.
    package func new(delayMilliseconds: UInt64 = 0) throws -> NewJob {
        var options = Self.options
        options.delayMilliseconds = delayMilliseconds
        func job(_ name: String, _ data: some Encodable, once: Deduplication?) throws -> NewJob {
            options.deduplication = once
            return NewJob(name: name, data: try data.sortedJSON(), options: options)
        }
        switch self {
        case .join(let list):
            let once = Deduplication(id: "join-\(list.hex)", keepsLast: true)
            return try job("join", Subject(list: list.hex), once: once)
        case .shopping(let list, let deed):
            let once = Deduplication(
                id: "shopping-\(list.hex)-\(deed.by)", milliseconds: Self.shoppingRestMilliseconds)
            return try job("shopping", Subject(list: list.hex, deed: deed), once: once)
        case .round: return try job("round", Subject(), once: nil)
        case .visit(let user):
            options.priority = 1
            return try job("visit", Subject(user: user.hex), once: .init(id: "visit-\(user.hex)"))
        case .subscribed(let user):
            return try job(
                "subscribed", Subject(user: user.hex),
                once: .init(id: "subscribed-\(user.hex)", keepsLast: true))
        case .reminders(let list):
            return try job(
                "reminders", Subject(list: list.hex),
                once: .init(id: "reminders-\(list.hex)", keepsLast: true))
        case .send(let message):
            if message.occasion == .due, message.dueMilliseconds == nil { options.priority = 1 }
            let once = Deduplication(
                id: "send-\(message.session)-\(message.tag)",
                milliseconds: message.occasion == .due ? 24 * Self.hour : Self.hour)
            return try job("send", message, once: once)
        case .test(let user, let session):
            options.attempts = 1
            return try job("test", Subject(user: user.hex, session: session.hex), once: nil)
        }
    }

    /// Nil if the job is none of these.
    package init?(_ job: Job) {
        let data = Data(job.data.utf8)
        let subject = try? JSONDecoder().decode(Subject.self, from: data)
        let list = subject?.list.flatMap { DocumentID(hex: $0) }
        let user = subject?.user.flatMap { UserID(hex: $0) }
        switch (job.name, list, user, subject?.deed) {
        case ("join", let list?, _, _): self = .join(list: list)
        case ("shopping", let list?, _, let deed?): self = .shopping(list: list, deed)
        case ("reminders", let list?, _, _): self = .reminders(list: list)
        case ("subscribed", _, let user?, _): self = .subscribed(user: user)
        case ("round", _, _, _): self = .round
        case ("visit", _, let user?, _): self = .visit(user: user)
        case ("test", _, let user?, _):
            guard let session = subject?.session.flatMap({ Identifier(hex: $0) }) else {
                return nil
            }
            self = .test(user: user, session: session)
        case ("send", _, _, _):
            guard let message = try? JSONDecoder().decode(Message.self, from: data) else {
                return nil
            }
            self = .send(message)
        default: return nil
        }
    }
}

/// What became of a test notification.
package struct TestResult: Codable, Sendable {
    package var accepted: Bool
    /// What the push service has answered, or why it was not reached. In English.
    package var answer: String

    package init(accepted: Bool, answer: String) {
        (self.accepted, self.answer) = (accepted, answer)
    }
}

/// What somebody did that others may want to be told. Ids are in hexadecimal.
package struct Deed: Codable, Hashable, Sendable {
    package var by, username: String
    package var item: String?
    /// Whom they assigned the item to. Nil if they added it.
    package var assignee: String?

    package init(by user: UserID, username: String, item: EntryID? = nil, assignee: UserID? = nil) {
        (by, self.username) = (user.hex, username)
        (self.item, self.assignee) = (item?.hex, assignee?.hex)
    }
}

/// One notification for one session. Its text is made when it is sent, from the list as it is then.
package struct Message: Codable, Equatable, Sendable {
    package var user, session, list: String
    package var occasion: Occasion
    /// The same for repetitions of this message, which therefore replace one another.
    package var tag: String
    package var deeds: [Deed]
    /// When it is no longer worth showing.
    package var untilMilliseconds: UInt64
    /// Set on the reminder of what is due at a time of day.
    package var dueMilliseconds: UInt64?

    /// - Parameter mark: tells it from other messages of this list and occasion.
    package init(
        to user: UserID, _ session: Identifier, of list: DocumentID, _ occasion: Occasion,
        mark: String, deeds: [Deed] = [], madeMilliseconds: UInt64
    ) {
        (self.user, self.session, self.list) = (user.hex, session.hex, list.hex)
        (self.occasion, self.deeds) = (occasion, deeds)
        tag = "\(list.hex)-\(occasion.rawValue)-\(mark)"
        let minutes: UInt64 =
            switch occasion {
            case .shopping: 60
            case .due: 12 * 60
            case .added, .assigned: 24 * 60
            }
        untilMilliseconds = madeMilliseconds + minutes * 60_000
    }
}

extension Encodable {
    /// Equal values have equal texts.
    package func sortedJSON() throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(self), as: UTF8.self)
    }
}
