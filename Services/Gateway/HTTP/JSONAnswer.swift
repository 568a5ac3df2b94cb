internal import Foundation
package import HTTPTypes
package import Hummingbird
package import ListCRDT
internal import NIOCore

extension Response {
    package static func json(_ content: some Encodable, status: HTTPResponse.Status = .ok)
        -> Response
    {
        Answer.json(content, status: status).response
    }

    package static var noContent: Response { Response(status: .noContent) }
}

/// An optional value that is encoded as null, instead of being left out, when it is nil.
@propertyWrapper
package struct Nullable<Value: Encodable & Sendable>: Encodable, Sendable {
    package var wrappedValue: Value?

    package init(wrappedValue: Value?) { self.wrappedValue = wrappedValue }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        if let wrappedValue {
            try container.encode(wrappedValue)
        } else {
            try container.encodeNil()
        }
    }
}

extension Nullable: Equatable where Value: Equatable {}

extension Context {
    /// The context in base64: the form that a document's version has in JSON.
    package var base64: String { Data(encoded()).base64EncodedString() }
}
