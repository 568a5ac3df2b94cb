import Bus
import Foundation
import NIOCore
import Testing

@Suite("JSON without an encoder")
struct JSONWriterTests {
    private struct Sample: JSONObject, Encodable {
        var children: [Sample] = []
        var flag = true
        var number = Int64.min
        var text: String
        var texts: [String] = []

        func writeFields(to json: inout JSONWriter) {
            json.field("children", children) { $0 }
            json.field("flag", flag)
            json.field("number", number)
            json.field("text", text)
            json.field("texts", texts)
        }
    }

    @Test("It has the bytes that JSONEncoder gives, whatever people have typed")
    func asFoundation() throws {
        let texts = (0...255).map { String(Unicode.Scalar($0 as UInt8)) } + ["", "حليب\u{2028}🥛"]
        let sample = Sample(
            children: texts.map { Sample(text: $0) }, flag: false, text: texts.joined(),
            texts: texts)
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        #expect(try JSONWriter.bytes(of: sample) == ByteBuffer(bytes: encoder.encode(sample)))
    }
}
