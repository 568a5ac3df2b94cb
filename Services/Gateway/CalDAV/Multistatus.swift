internal import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import PlainText

/// A resource's properties, each with its content as XML.
typealias Properties = [(name: XMLName, content: () -> String)]

/// Writes a 207 response (RFC 4918, 13) with the properties that a request names.
struct Multistatus {
    private static let namesMax = 100
    private static let bytesMax = 64 << 20

    /// Nil for all.
    let wanted: [XMLName]?
    private let isNamesOnly: Bool
    private var body = ""

    init(for request: XMLElement?) throws(DAVError) {
        // PROPPATCH has its `prop` elements one level further down.
        let lists = (request?.descendants ?? []).filter { $0.name == .dav("prop") }
        wanted = lists.isEmpty ? nil : lists.flatMap(\.children).map(\.name)
        isNamesOnly = request?[.dav("propname")] != nil
        guard wanted?.count ?? 0 <= Self.namesMax else {
            throw DAVError(.badRequest, "A request names at most \(Self.namesMax) properties.")
        }
    }

    /// - Parameter otherwise: the status of the wanted properties that it lacks.
    mutating func add(_ href: String, _ properties: Properties, otherwise: String = "404 Not Found")
        throws(DAVError)
    {
        try add(element: element(href, properties, otherwise: otherwise))
    }

    /// What `add` would write.
    func element(_ href: String, _ properties: Properties, otherwise: String = "404 Not Found")
        -> String
    {
        var (found, missing) = ("", "")
        for name in wanted ?? properties.map(\.name).filter({ $0 != .caldav("calendar-data") }) {
            if let property = properties.first(where: { $0.name == name }) {
                found += name.element(isNamesOnly ? "" : property.content())
            } else {
                missing += name.element()
            }
        }
        var element = "<d:response>\(XML.href(href))"
        if !found.isEmpty || missing.isEmpty { element += Self.group(found, status: "200 OK") }
        if !missing.isEmpty { element += Self.group(missing, status: otherwise) }
        return element + "</d:response>"
    }

    mutating func add(element: String) throws(DAVError) {
        body += element
        guard body.utf8.count <= Self.bytesMax else {
            throw DAVError(
                .forbidden,
                "The answer would have more than \(Self.bytesMax >> 20) MiB. Ask for less.",
                .dav("number-of-matches-within-limits"))
        }
    }

    private static func group(_ elements: String, status: String) -> String {
        "<d:propstat><d:prop>\(elements)</d:prop><d:status>HTTP/1.1 \(status)</d:status></d:propstat>"
    }

    mutating func add(missing href: String) {
        body +=
            "<d:response>\(XML.href(href))<d:status>HTTP/1.1 404 Not Found</d:status></d:response>"
    }

    mutating func add(syncToken: String) { body += XMLName.dav("sync-token").element(syncToken) }

    var response: Response {
        XML.response("multistatus", body, status: .init(code: 207, reasonPhrase: "Multi-Status"))
    }
}

enum XML {
    static func escape(_ text: Text) -> String {
        text.replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing(">", with: "&gt;")
            .replacing("\"", with: "&quot;").string
    }

    static func href(_ path: String) -> String { "<d:href>\(escape(Text(path)))</d:href>" }

    static func response(_ root: String, _ content: String, status: HTTPResponse.Status) -> Response
    {
        let text = """
            <?xml version="1.0" encoding="utf-8"?>
            <d:\(root) xmlns:d="\(XMLName.davSpace)" xmlns:c="\(XMLName.caldavSpace)">\(content)</d:\(root)>

            """
        return Answer(Array(text.utf8), "application/xml; charset=utf-8", status: status).response
    }
}

extension XMLName {
    func element(_ content: String = "") -> String {
        let prefix = space == Self.davSpace ? "d:" : space == Self.caldavSpace ? "c:" : ""
        let start =
            prefix.isEmpty ? "\(local) xmlns=\"\(XML.escape(Text(space)))\"" : prefix + local
        return content.isEmpty ? "<\(start)/>" : "<\(start)>\(content)</\(prefix)\(local)>"
    }
}
