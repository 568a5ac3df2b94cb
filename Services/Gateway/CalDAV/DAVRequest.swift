internal import Accounts
internal import CalDAVTasks
internal import Foundation
internal import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import ListFiles
internal import NIOCore
internal import Observability
internal import PlainText
internal import TimeZones

/// What a path names.
enum DAVPath: Equatable {
    case entrance, root, principal, home
    case list(DocumentID)
    case task(DocumentID, file: Text)

    static let prefix = "/v1/caldav"
    private static let unreserved = CharacterSet(
        charactersIn: "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~@")

    /// - Parameter path: percent-encoded. A host or a sub-path before `prefix` is ignored.
    init?(_ path: String) {
        guard path != "/" else {
            self = .entrance
            return
        }
        guard
            let parts = Text(path).cut(atLast: Text(Self.prefix))?.tail.split("/").filter({
                !$0.isEmpty
            })
        else { return nil }
        switch parts {
        case []: self = .root
        case ["principal"]: self = .principal
        case ["lists"]: self = .home
        default:
            guard 2...3 ~= parts.count, parts[0] == "lists",
                let list = DocumentID(hex: parts[1].string),
                let file = parts.last?.string.removingPercentEncoding
            else { return nil }
            self = parts.count == 2 ? .list(list) : .task(list, file: Text(file))
        }
    }

    /// The list that it names, or that has its task.
    var list: DocumentID? {
        switch self {
        case .list(let list), .task(let list, _): list
        case .entrance, .root, .principal, .home: nil
        }
    }

    var text: String {
        switch self {
        case .entrance: "/"
        case .root: Self.prefix + "/"
        case .principal: Self.prefix + "/principal/"
        case .home: Self.prefix + "/lists/"
        case .list(let list): "\(Self.prefix)/lists/\(list.hex)/"
        case .task(let list, let file):
            Self.list(list).text
                + (file.string.addingPercentEncoding(withAllowedCharacters: Self.unreserved) ?? "")
        }
    }
}

/// An authenticated request.
struct DAVRequest: Sendable {
    let caller: Caller
    let zone: SystemTimeZone?
    let today: CivilDate
    /// Tells the programs apart that use one token.
    let client: Text
    private let seconds: Int
    private let http: Request
    private let subPath: String

    init(_ call: Call, by caller: Caller, subPath: String, milliseconds: UInt64) {
        (http, self.caller, self.subPath) = (call.request, caller, subPath)
        zone = caller.zone
        seconds = Int(milliseconds / 1_000)
        today = Moment(seconds: seconds, in: zone).date
        let program = Text(call.request.headers[.userAgent] ?? "").split("/")[0]
        client = (Text(caller.family.hex) + program).shortDigest
    }

    func href(_ path: DAVPath) -> String { subPath + path.text }

    var language: Language? { Language.named(caller.scope?.language.map { Text($0) }) }

    var conditions: Preconditions {
        Preconditions(ifMatch: http.headers[.ifMatch], ifNoneMatch: http.headers[.ifNoneMatch])
    }

    func forTask(_ file: Text) -> TaskRequest {
        TaskRequest(file: file, if: conditions, client: client, seconds: seconds)
    }

    func header(_ name: String) -> String? { HTTPField.Name(name).flatMap { http.headers[$0] } }

    /// An infinite depth is answered like 1.
    var includesMembers: Bool { header("Depth") != "0" }

    func body(upTo limit: Int) async throws -> [UInt8] {
        let tooLarge = DAVError(.contentTooLarge, "The body has at most \(limit >> 10) KiB.")
        guard http.headers[.contentLength].flatMap({ Int($0) }) ?? 0 <= limit else {
            throw tooLarge
        }
        do {
            let body = try await http.body.collect(upTo: limit)
            await RequestExecutor.add(weight: RequestExecutor.weight(ofEncoded: body.readableBytes))
            return Array(body.readableBytesView)
        } catch is NIOTooManyBytesError { throw tooLarge }
    }

    /// Nil if the body is empty.
    func xml() async throws -> XMLElement? {
        let bytes = try await body(upTo: XMLElement.bytesMax)
        return bytes.isEmpty ? nil : try XMLElement.parse(bytes)
    }
}
