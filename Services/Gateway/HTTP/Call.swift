package import Accounts
internal import Foundation
package import HTTPTypes
package import Hummingbird
package import ListCRDT
package import NIOCore
package import Observability
package import TimeZones

/// The person who makes a request, as their access token proves.
package struct Caller: Hashable, Sendable {
    package let user: UserID
    package let username: String
    /// The session that the access token belongs to, or the id of the personal token or the link.
    package let family: Identifier
    package private(set) var traceID: TraceID
    /// Nil unless they have shown a personal token.
    package private(set) var scope: TokenScope?
    /// Nil if they have an account.
    package var guest: Guest?

    package var trace: UInt64 { traceID.rawValue }
    /// For whom their requests and daily writes are counted. Anybody can make more guests.
    package var rated: Identifier { guest?.link ?? user }
    /// Whose storage quota their edits use.
    package var payer: UserID { guest?.host ?? user }
    /// That of their personal token.
    package var zone: SystemTimeZone? { scope?.timeZone.flatMap { SystemTimeZone(named: $0) } }

    /// True if they have shown no personal token.
    package func tokenPermits(_ permission: Permission) -> Bool {
        scope.map { Party($0).may(permission) } ?? true
    }

    package init(user: UserID, username: String, family: Identifier = .zero, trace: UInt64 = 0) {
        self.user = user
        self.username = username
        self.family = family
        traceID = TraceID(rawValue: trace)
    }

    package init(_ claims: AccessClaims, _ trace: TraceID) {
        self.init(
            user: claims.user, username: claims.username, family: claims.family)
        (scope, guest, traceID) = (claims.scope, claims.guest, trace)
    }
}

extension Document {
    package func role(of caller: Caller) -> Role? { role(of: caller.user, guest: caller.guest) }

    /// Whether the caller has the permission on this list, by their role and by their token.
    package func permits(_ caller: Caller, _ permission: Permission) -> Bool {
        party(of: caller).may(permission) && caller.tokenPermits(permission)
    }

    package func party(of caller: Caller) -> Party {
        Party(role(of: caller), isGuest: caller.guest != nil)
    }

    /// Nil if the caller may read the list's past.
    package func guestView(of caller: Caller) -> GuestView? {
        GuestView(of: caller.user, guest: caller.guest, in: self)
    }
}

/// One request, as the route handlers read it.
package struct Call: Sendable {
    package let request: Request
    package let context: GatewayContext

    package init(request: Request, context: GatewayContext) {
        self.request = request
        self.context = context
    }

    package var trace: UInt64 { context.trace.rawValue }

    package func json<Body: Decodable>(_ type: Body.Type = Body.self) async throws -> Body {
        try JSONBody.decode(type, from: try await jsonBytes())
    }

    package func jsonBytes() async throws -> ByteBufferView {
        _ = try request.headers.bodyType("application/json")
        let body = try await request.body.collect(upTo: GatewayLimits.bodyBytesMax)
        // A line of a few bytes may become an item.
        await RequestExecutor.add(weight: 128 * body.readableBytes)
        return body.readableBytesView
    }

    /// Reads an identifier from the path. Text that cannot be an identifier names nothing that
    /// exists, so it is refused with `code`, a “not found” error.
    package func identifier(_ name: String, orElse code: APIError.Code) throws -> Identifier {
        guard let id = context.parameters.get(name).flatMap({ Identifier(hex: $0) }) else {
            throw APIError(code, "“\(name)” is 32 lowercase hexadecimal digits.")
        }
        return id
    }

    /// Reads a parameter of the query. Throws if it is given twice, since one value would go unnoticed.
    package func query(_ name: String) throws -> String? {
        let values = request.uri.queryParameters.getAll(name)
        guard values.count <= 1 else {
            throw APIError(.invalidField, "The parameter `\(name)` may be given only once.")
        }
        return values.first
    }

    /// Reads a whole number from the query; throws if it is out of range.
    package func number(_ name: String, in range: ClosedRange<Int>, orElse fallback: Int) throws
        -> Int
    {
        guard let text = try query(name) else { return fallback }
        guard let number = Int(text), range.contains(number) else {
            throw APIError(
                .invalidField,
                "The parameter `\(name)` is a number from \(range.lowerBound) to \(range.upperBound)."
            )
        }
        return number
    }
}

extension HTTPFields {
    /// The media type of a body that may be read, in lower case and without parameters. Throws if it
    /// is none of `types`, or if the body is packed or longer than any may be.
    package func bodyType(_ types: String...) throws(APIError) -> String {
        let type = Substring(
            (value(of: .contentType) ?? "").utf8.prefix {
                $0 != UInt8(ascii: ";") && $0 != UInt8(ascii: " ")
            }
        ).lowercased()
        guard types.contains(type) else {
            throw APIError(
                .unsupportedMediaType,
                "The content type of this request must be \(types.joined(separator: " or ")).")
        }
        if let length = value(of: .contentLength).flatMap({ Int($0) }),
            length > GatewayLimits.bodyBytesMax
        {
            throw .bodyTooLarge
        }
        if let coding = self[.contentEncoding], coding.lowercased() != "identity" {
            throw APIError(
                .unsupportedMediaType, "A body is sent as it is, without a Content-Encoding.")
        }
        return type
    }

    /// The value of a field that a request has once. Much quicker than the subscript, which joins
    /// the values of all fields with the name.
    private func value(of name: HTTPField.Name) -> String? { first { $0.name == name }?.value }
}
