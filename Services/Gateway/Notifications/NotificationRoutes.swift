internal import Accounts
internal import Foundation
internal import HTTPTypes
internal import Hummingbird
internal import JobQueue
internal import ListCRDT
internal import Ring
internal import WebPush

/// The routes by which a session subscribes to notifications, and a member says that they are going
/// shopping. Sync-batchers do the sending.
struct NotificationRoutes: Sendable {
    private static let path = "/v1/notifications"

    private struct Settings: Encodable {
        var publicKey: String
    }

    let accounts: AccountHandler
    let subscriptions: SubscriptionStore
    let watched: WatchedLists
    let signingKey: SigningKey
    let hosts: PushHosts
    let address: PublicAddress
    let addJob: ShelfKeeper.Add

    var routes: [Route] {
        [
            .signedIn(.get, Self.path) { _, _ in
                .json(Settings(publicKey: try SenderKey(signingKey).publicText))
            },
            .signedIn(.put, Self.path + "/subscription") { call, caller in
                let subscription = try await call.json(SubscriptionBody.self).checked(
                    hosts, key: SenderKey(signingKey), address: address.of(call))
                try await accounts.admit(.subscriptionsPerPerson, caller.user.hex)
                try await subscriptions.keep(subscription, of: caller.family, caller.user)
                try await watched.renew(for: subscription, now: accounts.now())
                return .noContent
            },
            .signedIn(.delete, Self.path + "/subscription") { _, caller in
                try await subscriptions.remove(of: caller.family, caller.user)
                return .noContent
            },
            .signedIn(.post, ListRoutes.path + "/shopping") { call, caller in
                let list = try call.list
                let reading = try await accounts.library.read(
                    list, .list, .access, trace: caller.trace)
                _ = try ListHandler.role(of: caller, in: reading)
                try await accounts.admit(.shoppingPerPerson, caller.user.hex)
                let deed = Deed(by: caller.user, username: caller.username)
                try await addJob(NotificationJob.shopping(list: list, deed).new())
                return .noContent
            },
        ]
    }
}

extension APIError {
    init(_ failure: SubscriptionStore.Failure) {
        switch failure {
        case .unconfirmed: self = .notConfirmed
        case .tooMany:
            self.init(
                .limitExceeded,
                "At most \(SubscriptionStore.perPersonMax) devices can get your notifications. End a session that you no longer use."
            )
        }
    }
}
