internal import Foundation
package import HTTPTypes
package import Hummingbird
internal import NIOCore

/// Why a request is refused. Clients get it as `{"error":{"code","message","retryable"}}`.
package struct APIError: Error, Hashable, Sendable {
    /// The API's error codes. `status` and `isRetryable` say what each means to a client.
    package enum Code: String, CaseIterable, Sendable {
        // The request is malformed, or asks for something that does not exist.
        case malformed, notFound = "not_found", methodNotAllowed = "method_not_allowed", tooLarge =
            "too_large"
        case unsupportedMediaType = "unsupported_media_type", invalidField = "invalid_field"
        case limitExceeded = "limit_exceeded", updateRequired = "update_required"
        // Accounts, tokens and permissions.
        case unauthorized, tokenExpired = "token_expired", wrongCredentials = "wrong_credentials"
        case sessionEnded = "session_ended", forbidden, rateLimited = "rate_limited"
        case usernameTaken = "username_taken", invalidUsername = "invalid_username", weakPassword =
            "weak_password"
        case accountLost = "account_lost", accountLocked = "account_locked"
        case accountSuspended = "account_suspended"
        case invitationNeeded = "invitation_needed", registrationClosed = "registration_closed"
        case userNotFound = "user_not_found", resetExpired = "reset_expired"
        case setupNotFound = "setup_not_found", setupExpired = "setup_expired"
        case sessionNotFound = "session_not_found", lastAdministrator = "last_administrator"
        case signOnFailed = "sign_on_failed", identityTaken = "identity_taken"
        case passwordsOff = "passwords_off", tokenNotFound = "token_not_found"
        // Lists, their items, members and invitations.
        case listNotFound = "list_not_found", itemNotFound = "item_not_found", memberNotFound =
            "member_not_found"
        case listExists = "list_exists", lastOwner = "last_owner", notInTrash = "not_in_trash"
        case invitationNotFound = "invitation_not_found", invitationExpired = "invitation_expired"
        case linkNotFound = "link_not_found", linkExpired = "link_expired"
        case linkEnded = "link_ended", linksOff = "links_off"
        case shopNotFound = "shop_not_found", photoNotFound = "photo_not_found"
        // Not the client's fault.
        case internalError = "internal", notConfirmed = "not_confirmed", unavailable, busy
    }

    /// Seconds after which a client may try again, unless an error names another time.
    package static let retryAfterSeconds = 1

    package let code: Code
    /// A sentence for people. It must not leak anything about anyone else.
    package let message: String
    /// At least 1 for retryable errors, nil for all others.
    package let retryAfterSeconds: Int?

    package init(_ code: Code, _ message: String, retryAfterSeconds: Int = retryAfterSeconds) {
        self.code = code
        self.message = message
        self.retryAfterSeconds = code.isRetryable ? max(1, retryAfterSeconds) : nil
    }
}

extension APIError.Code {
    package var status: HTTPResponse.Status {
        switch self {
        case .malformed: .badRequest
        case .unauthorized, .tokenExpired, .wrongCredentials, .sessionEnded, .linkEnded:
            .unauthorized
        case .forbidden, .accountLocked, .accountSuspended, .invitationNeeded, .registrationClosed,
            .signOnFailed,
            .passwordsOff, .linksOff:
            .forbidden
        case .notFound, .userNotFound, .sessionNotFound, .listNotFound, .itemNotFound,
            .memberNotFound, .invitationNotFound, .tokenNotFound, .linkNotFound, .shopNotFound,
            .photoNotFound, .setupNotFound:
            .notFound
        case .methodNotAllowed: .methodNotAllowed
        case .usernameTaken, .identityTaken, .accountLost, .lastAdministrator, .listExists,
            .lastOwner, .notInTrash:
            .conflict
        case .invitationExpired, .resetExpired, .linkExpired, .setupExpired: .gone
        case .tooLarge: .contentTooLarge
        case .unsupportedMediaType: .unsupportedMediaType
        case .invalidField, .limitExceeded, .invalidUsername, .weakPassword: .unprocessableContent
        case .updateRequired: .upgradeRequired
        case .rateLimited: .tooManyRequests
        case .internalError: .internalServerError
        case .notConfirmed, .unavailable, .busy: .serviceUnavailable
        }
    }

    /// Whether the same request may succeed later.
    package var isRetryable: Bool {
        switch self {
        case .rateLimited, .notConfirmed, .unavailable, .busy: true
        default: false
        }
    }
}

extension APIError: HTTPResponseError {
    package var status: HTTPResponse.Status { code.status }

    private struct Wire: Encodable {
        struct Trouble: Encodable {
            var code, message: String
            var retryable: Bool
        }
        var error: Trouble
    }

    package func response(from request: Request, context: some RequestContext) throws -> Response {
        response
    }

    package var response: Response { answer.response }

    package var answer: Answer {
        let wire = Wire(
            error: .init(code: code.rawValue, message: message, retryable: code.isRetryable))
        var answer = Answer.json(wire, status: status)
        if let retryAfterSeconds { answer.headers[.retryAfter] = String(retryAfterSeconds) }
        if status == .unauthorized { answer.headers[.wwwAuthenticate] = "Bearer" }
        // What follows on the connection cannot be read as a request.
        if self == .brokenOff { answer.headers[.connection] = "close" }
        return answer
    }
}
