internal import Foundation
internal import ListCRDT

/// The JSON of jobs that carry messages in Base64.
enum JobData {
    static func json(_ wire: some Encodable) throws(DecodingFailure) -> String {
        let encoder = JSONEncoder()
        // A text with escapes is much slower to read.
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        guard let data = try? encoder.encode(wire) else { throw .malformed(.shape) }
        return String(decoding: data, as: UTF8.self)
    }

    static func decode<Wire: Decodable>(_ type: Wire.Type, _ json: String) throws(DecodingFailure)
        -> Wire
    {
        guard let wire = try? JSONDecoder().decode(type, from: Data(json.utf8)) else {
            throw .malformed(.shape)
        }
        return wire
    }
}
