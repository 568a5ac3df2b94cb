internal import HTTPTypes
package import Hummingbird
internal import NIOCore

/// Answers requests for the app's files and pages. All other requests go on to the API.
package struct WebAppAnswers: RouterMiddleware {
    private let app: WebApp
    private let address: PublicAddress
    private let protection: HTTPFields

    package init(app: WebApp, at address: PublicAddress) {
        self.address = address
        self.app = app
        protection = Self.protection(of: app.inline)
    }

    package func handle(
        _ request: Request, context: GatewayContext,
        next: (Request, GatewayContext) async throws -> Response
    ) async throws -> Response {
        guard request.method == .get || request.method == .head,
            let file = app.file(
                at: request.uri.path, below: address.subPath(request.headers, from: context.address)
            )
        else {
            return try await next(request, context)
        }
        let answer = self.answer(file, to: request.headers)
        return request.method == .head ? answer.createHeadResponse() : answer
    }

    private func answer(_ file: WebApp.File, to asked: HTTPFields) -> Response {
        let coding = ContentCoding.best(
            of: file.forms.map(\.coding), accepting: asked[.acceptEncoding])
        guard let form = file.forms.first(where: { $0.coding == coding }) ?? file.forms.last else {
            return Response(status: .notFound)
        }
        var headers = protection
        headers[.vary] = "Accept-Encoding"
        headers[.eTag] = form.tag
        headers[.cacheControl] = file.isHashed ? "public, max-age=31536000, immutable" : "no-cache"
        if let known = asked[.ifNoneMatch], Self.isAmong(known, form.tag) {
            return Response(status: .notModified, headers: headers)
        }
        headers[.contentType] = file.type
        if form.coding != .identity { headers[.contentEncoding] = form.coding.rawValue }
        return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: form.body))
    }

    /// `If-None-Match` uses the weak comparison (RFC 9110, 13.1.2). Splitting at commas is safe
    /// because the app's tags contain none.
    private static func isAmong(_ known: String, _ tag: String) -> Bool {
        known.split(separator: ",").contains { element in
            let known = element.drop { $0 == " " || $0 == "\t" }.prefix { $0 != " " && $0 != "\t" }
            return known == "*" || (known.hasPrefix("W/") ? known.dropFirst(2) : known) == tag
        }
    }

    /// Security headers of every answer with a file of the app. Browsers then take scripts, styles
    /// and other files from this server only, refuse to show the app in a frame, and do not pass on
    /// its address, which may contain an invitation. Of what is written into the page itself they
    /// use only what the build put there, which is known by its hash.
    private static func protection(of inline: InlineHashes) -> HTTPFields {
        var fields = HTTPFields()
        let all = [
            (
                "Content-Security-Policy",
                "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'\(inline.scripts); "
                    + "style-src 'self'\(inline.styles); img-src 'self' data: blob:; "
                    + "connect-src 'self' ws: wss:; manifest-src 'self'; worker-src 'self'; "
                    + "base-uri 'self'; form-action 'self'; frame-ancestors 'none'"
            ),
            ("X-Content-Type-Options", "nosniff"), ("Referrer-Policy", "no-referrer"),
            ("Cross-Origin-Opener-Policy", "same-origin"),
            ("Cross-Origin-Resource-Policy", "same-origin"),
            ("Permissions-Policy", "camera=(), geolocation=(), microphone=(), payment=(), usb=()"),
        ]
        for (name, value) in all { if let name = HTTPField.Name(name) { fields[name] = value } }
        return fields
    }
}
