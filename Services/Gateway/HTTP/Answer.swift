internal import Foundation
package import HTTPTypes
package import Hummingbird
package import NIOCore

/// An answer whose body is complete in memory, as all answers of the API are. Caches must not store
/// it.
package struct Answer: Sendable {
    package static let jsonType = "application/json; charset=utf-8"

    package let status: HTTPResponse.Status
    package var headers: HTTPFields
    package let body: ByteBuffer

    package init(_ body: [UInt8], _ type: String, status: HTTPResponse.Status = .ok) {
        self.init(buffer: ByteBuffer(bytes: body), type, status: status)
    }

    package init(buffer: ByteBuffer, _ type: String, status: HTTPResponse.Status) {
        self.status = status
        headers = [.contentType: type, .cacheControl: "no-store"]
        body = buffer
    }

    package static func json(_ content: some Encodable, status: HTTPResponse.Status = .ok) -> Answer
    {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        guard let data = try? encoder.encode(content) else {
            return APIError(.internalError, "The answer cannot be written as JSON.").answer
        }
        return Answer(Array(data), jsonType, status: status)
    }

    /// The answer as Hummingbird's type.
    package var response: Response {
        Response(status: status, headers: headers, body: ResponseBody(byteBuffer: body))
    }
}
