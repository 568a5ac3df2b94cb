package import Accounts
internal import Hummingbird
internal import JobQueue
package import ListCRDT
internal import NIOCore
internal import NIOHTTP1
internal import Observability
internal import Redis
internal import Synchronization
internal import WebPush

/// The one place that decides what clients are told about each internal error.
extension APIError {
    package init(_ error: any Error) {
        switch error {
        case let error as APIError: self = error
        case let error as CredentialError: self.init(error)
        case let error as AccessTokenError: self.init(error)
        case let error as SessionError: self.init(error)
        case let error as LinkRefusal: self.init(error)
        case is IdentityTokenError: self = .signOnFailed
        case let error as RateLimitError: self.init(error)
        case let error as UsernameClaimError: self.init(error)
        case is PasswordHasherError:
            self.init(.busy, "Too many people are logging in. Try again in a moment.")
        case let error as PushRefusal: self.init(error)
        case let error as SubscriptionStore.Failure: self.init(error)
        case let error as DecodingFailure: self.init(error)
        case is NIOTooManyBytesError: self = .bodyTooLarge
        case is HTTPParserError: self = .brokenOff
        case JobQueueError.full: self = .full
        case JobQueueError.redis(let error): self.init(error)
        case is JobQueueError: self = .redisAway
        case let error as RedisError: self.init(error)
        case let error as HTTPError: self.init(error)
        default:
            self.init(
                .internalError,
                "Something went wrong here. It has been noted under this answer's x-trace-id.")
        }
    }

    /// Waits before this is sent, if it refuses someone who asks too often: a client that repeats
    /// its request at once then costs a few answers a second, not thousands. Only so many wait at
    /// once: a waiting request keeps its connection's place.
    package func holdBack() async {
        guard code == .rateLimited else { return }
        let waiting = Self.refusalsWaiting.wrappingAdd(1, ordering: .relaxed).newValue
        defer { Self.refusalsWaiting.wrappingSubtract(1, ordering: .relaxed) }
        if waiting <= GatewayLimits.refusalsWaitingMax {
            try? await ServiceThread.shared.sleep(for: GatewayLimits.refusalDelay)
        }
    }

    private static let refusalsWaiting = Atomic(0)

    /// For when fewer than two of a document's three shards answered in time.
    package static let notConfirmed = APIError(
        .notConfirmed,
        "Too few storage shards answered in time. What you sent may or may not have been saved. A request with an Idempotency-Key can be sent again; without one, look first."
    )
    package static let wrongCredentials = APIError(
        .wrongCredentials, "The user name or the password is wrong.")
    package static let signOnFailed = APIError(
        .signOnFailed, "This log-in was refused, has been used, or took too long. Begin anew.")
    package static let bodyTooLarge = APIError(
        .tooLarge, "A request's body has at most \(GatewayLimits.bodyBytesMax) bytes.")
    /// For a body that ends early or is not framed as HTTP.
    static let brokenOff = APIError(
        .malformed, "The request breaks off, or its body is not framed as HTTP.")
    package static let listFull = APIError(
        .limitExceeded,
        "This list is full: it holds as much text as a list can (\(ListLimits.weight >> 20) MiB). Remove items, or shorten notes."
    )
    package static func storageFull(_ bytesMax: Int) -> APIError {
        APIError(
            .limitExceeded,
            """
            Your account is full: it has stored \(bytesMax >> 20) MiB. Remove items or \
            photos, shorten notes, or empty the trash to make room. Ticking still works.
            """
        )
    }
    package static let noSuchItem = APIError(.itemNotFound, "There is no such item on this list.")
    package static let tooManyMembers = APIError(
        .limitExceeded,
        "A list has at most \(ListLimits.members) members and invitations. Remove some that are no longer needed."
    )
    package static func tooManyRequests(waitSeconds: Int) -> APIError {
        APIError(
            .rateLimited,
            "Your devices ask for more than this server does for one person. Try again in a moment.",
            retryAfterSeconds: max(1, waitSeconds))
    }
    package static func wroteTooMuch(waitSeconds: Int) -> APIError {
        APIError(
            .rateLimited,
            "You have changed more today than this server takes from one person (\(GatewayLimits.writtenBytesPerDay >> 20) MiB). It takes more little by little.",
            retryAfterSeconds: waitSeconds)
    }
    package static let redisAway = APIError(
        .unavailable, "A part of the service does not answer. Try again in a moment.")
    package static let full = APIError(
        .busy,
        "The service has no room for more at this moment. Nothing was changed: try again in a moment.",
        retryAfterSeconds: GatewayLimits.fullRetrySeconds)

    private init(_ error: RedisError) {
        if case .writesRefused = error { self = .full } else { self = .redisAway }
    }

    private init(_ error: CredentialError) {
        switch error {
        case .invalidUsername(let message): self.init(.invalidUsername, message)
        case .weakPassword(let message): self.init(.weakPassword, message)
        }
    }

    private init(_ error: AccessTokenError) {
        switch error {
        case .expired:
            self.init(
                .tokenExpired, "The access token has run out. Get a new one with the refresh token."
            )
        case .ended: self.init(SessionError.ended)
        case .unconfirmed: self.init(SessionError.unconfirmed)
        case .revoked:
            self.init(
                .unauthorized, "This token has been revoked, has run out, or is not of this server."
            )
        case .invalid: self.init(.unauthorized, "This needs a valid access token. Log in.")
        case .linkRevoked: self = .linkEnded(.unknown)
        }
    }

    private init(_ failure: SubscriptionStore.Failure) {
        switch failure {
        case .unconfirmed: self = .notConfirmed
        case .tooMany:
            self.init(
                .limitExceeded,
                "At most \(SubscriptionStore.perPersonMax) devices can get your notifications. End a session that you no longer use."
            )
        }
    }

    private init(_ refusal: LinkRefusal) {
        switch refusal {
        case .unknown:
            self.init(
                .linkNotFound, "This link is incomplete, or no longer works. Ask for a new one.")
        case .expired: self.init(.linkExpired, "This link has run out. Ask for a new one.")
        case .closed: self.init(.linkExpired, "This link admits nobody new. Ask for a new one.")
        case .forbidden:
            self.init(.linksOff, "This server does not allow lists to be shared by a link.")
        case .removed: self = .linkEnded(refusal)
        }
    }

    /// What somebody is told who is a guest already.
    package static func linkEnded(_ refusal: LinkRefusal) -> APIError {
        switch refusal {
        case .unknown: APIError(.linkEnded, "Your link no longer works. Ask for a new one.")
        case .removed: APIError(.linkEnded, "You are no longer a guest of this list.")
        case .expired, .closed, .forbidden: APIError(.linkEnded, APIError(refusal).message)
        }
    }

    private init(_ error: SessionError) {
        switch error {
        case .ended, .reused: self.init(.sessionEnded, "The session has ended. Log in again.")
        case .unconfirmed: self = .notConfirmed
        case .unavailable(let error): self.init(error)
        }
    }

    private init(_ error: RateLimitError) {
        switch error {
        case .limited(let seconds):
            self.init(
                .rateLimited, "Too many attempts. Try again in \(seconds) s.",
                retryAfterSeconds: seconds)
        case .unavailable(let error): self.init(error)
        }
    }

    private init(_ error: UsernameClaimError) {
        switch error {
        case .held:
            self.init(
                .busy,
                "Someone else is changing this user name or list right now. Try again in a moment.")
        case .unavailable(let error): self.init(error)
        }
    }

    private init(_ error: HTTPError) {
        switch error.status {
        case .notFound:
            self.init(
                .notFound,
                "There is nothing at this address. GET /v1/openapi.json says what there is.")
        case .contentTooLarge: self = .bodyTooLarge
        default: self.init(.malformed, error.body ?? "The request cannot be understood.")
        }
    }

    private init(_ failure: DecodingFailure) {
        switch failure {
        case .tooLarge: self.init(.limitExceeded, GatewayLimits.syncLimits)
        case .unsupportedVersion(let version):
            self.init(.malformed, "Version \(version) of the binary form is not known here.")
        default: self.init(.malformed, "The bytes are not in the binary form (\(failure)).")
        }
    }

    private init(_ refusal: PushRefusal) {
        switch refusal {
        case .overLimit(let limit):
            self.init(.limitExceeded, "At most \(limit.maximum) \(limit.words).")
        case .itemWithoutName: self.init(.invalidField, "An item needs a name.")
        case .looseDots, .foreignOperations, .dotInTwoEntries:
            self.init(
                .invalidField,
                "A push holds operations of its own replica, each on one entry (\(refusal)).")
        }
    }
}

extension PushRefusal.Limit {
    package var words: String {
        switch self {
        case .operationsInPush: "operations in one push"
        case .nameCharacters: "characters in a name"
        case .noteCharacters: "characters in a note"
        case .categoryCharacters: "characters in a category"
        case .unitCharacters: "characters in a unit"
        case .valueBytes: "bytes in a value"
        case .positionBytes: "bytes in a position"
        }
    }
}
