internal import Accounts
internal import GatewayHTTP
internal import HTTPTypes
internal import ListCRDT

/// The cookie in which a device keeps its token from `KnownDevices`, which shows that a person has
/// logged in on it before.
///
/// There is one cookie for each person. It is sent to `/v1/sessions` only, and the app's own code
/// cannot read it.
enum DeviceCookie {
    static func field(_ token: String, for username: String, at address: String) -> HTTPField {
        let isSecure = address.hasPrefix("https:")
        let below = SubPath(of: address) ?? .root
        let attributes =
            "Path=\(below.text)/v1/sessions; Max-Age=\(KnownDevices.lifetimeSeconds); HttpOnly; SameSite=Strict"
        return HTTPField(
            name: .setCookie,
            value: "\(name(username))=\(token); \(attributes)\(isSecure ? "; Secure" : "")")
    }

    static func token(for username: String, in headers: HTTPFields) -> String? {
        value(of: name(username), in: headers)
    }

    static func value(of name: String, in headers: HTTPFields) -> String? {
        let start = "\(name)="
        let cookies = headers[values: .cookie].joined(separator: ";").split(separator: ";")
        return cookies.lazy.map { $0.drop { $0 == " " } }.first { $0.hasPrefix(start) }.map {
            String($0.dropFirst(start.count))
        }
    }

    /// The name is derived from a hash, so that it does not reveal whose cookie it is.
    private static func name(_ username: String) -> String {
        let id = (try? Username(username)).map { DocumentID.accountDocument($0) } ?? .zero
        return "larder-\(id.hex.prefix(16))"
    }
}
