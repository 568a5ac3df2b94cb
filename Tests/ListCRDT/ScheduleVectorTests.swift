import Foundation
import ListCRDT
import TestSupport
import Testing

/// `Vectors/schedules.tsv` has chores that devices of 0.5.0 and 0.6.0 have edited, mostly at the same time.
/// A line has what 0.6.0 reads, and the entry in Base64. Nothing writes these forms any more, so never edit it.
@Suite("Schedules that earlier releases have stored")
struct ScheduleVectorTests {
    @Test("They have the date, repetition and series that they had")
    func stored() throws {
        let file = Checkout.file("Tests/ListCRDT/Vectors/schedules.tsv")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        #expect(lines.count > 80)
        for (index, line) in lines.enumerated() {
            let columns = line.split(separator: "\t").map(String.init)
            let bytes = try #require(Data(base64Encoded: columns[1]))
            let dates = ItemDates(try Entry(decoding: Array(bytes)).shown)
            let words: [String?] = [
                dates.due?.text, dates.repetition?.rule, dates.series?.text,
                dates.isOver ? "over" : nil,
            ]
            #expect(
                words.compactMap(\.self).joined(separator: " ") == columns[0], "line \(index + 1)")
        }
    }
}
