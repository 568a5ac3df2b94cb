import Foundation
import TestSupport
import ListCRDT
import Testing

@Suite("Who does an item, when, and how often")
struct PlanTests {
    private struct Case: Decodable {
        let due, `repeat`: String?
        let today: String
        let next: String?
    }

    private var anna = Editor(1)

    @Test("What repeats is due again whole steps after its date")
    func next() throws {
        let file = Checkout.file("Tests/ItemRules/dates.json")
        let cases = try JSONDecoder().decode([String: [Case]].self, from: Data(contentsOf: file))
        #expect(cases.count > 4)
        for (claim, cases) in cases {
            for one in cases {
                let today = try #require(CivilDate(one.today))
                let next = one.repeat.flatMap(Repetition.init(_:))?
                    .next(after: today, from: one.due.flatMap(CivilDate.init))
                #expect(next?.text == one.next, "\(claim): \(one)")
            }
        }
    }

    @Test("Every day has a number and a text of its own; before 1 and after 9999 time stands still")
    func days() throws {
        let first = try #require(CivilDate("0001-01-01"))
        let last = try #require(CivilDate("9999-12-31"))
        // The calendar repeats itself every 400 years.
        var before = try #require(CivilDate("1799-12-31"))
        for day in before.daysSince1970 + 1...before.daysSince1970 + 146_097 {
            let date = CivilDate(daysSince1970: day)
            guard date.daysSince1970 == day, CivilDate(date.text) == date, before.text < date.text
            else {
                Issue.record("\(date) after \(before)")
                return
            }
            before = date
        }
        #expect(before.text == "2199-12-31" && CivilDate("1970-01-01")?.daysSince1970 == 0)
        #expect(CivilDate(daysSince1970: .max) == last && CivilDate(daysSince1970: .min) == first)
        for repetition in ["P999D", "P999W", "P999M", "P999Y"].compactMap(Repetition.init(_:)) {
            #expect(repetition.next(after: last, from: last) == last)
        }
    }

    @Test(
        "What is no date, no repetition and no person counts as none, but is kept and may be pushed"
    )
    mutating func malformed() throws {
        let texts = ["", "2025-02-29", "2025-13-01", "0000-01-01", "2025-2-01", "+025-02-01"]
        #expect(texts.allSatisfy { CivilDate($0) == nil })
        let durations = [
            "", "P", "PD", "P0D", "P01D", "P1000D", "P-1D", "P1H", "P1W1D", "p1w", "P1W ",
        ]
        #expect(durations.allSatisfy { Repetition($0) == nil })
        #expect(Repetition("P999Y")?.text == "P999Y")
        let bins = anna.add("bins")
        let later = anna.edit(
            bins.id,
            [
                .set(.assignee, .bytes([1, 2])), .set(.due, .string("some day")),
                .set(.repetition, .int(7)),
            ])
        try later.checkPush(from: anna.replica)
        let item = try #require(anna.document.item(bins.id))
        #expect(item.assignee == nil && item.due == nil && item.repetition == nil)
        #expect(
            anna.document.entries[EntryKey(.items, bins.id)]?.shown[.due] == .string("some day"))
    }

    @Test("A shop has its aisles in their order, the usual one comes first")
    mutating func shops() {
        _ = anna.edit(
            EntryKey(.shops, anna.mint()),
            [.set(.name, .string("Market")), .set(.aisles, .string("Fruit\nBread"))])
        _ = anna.edit(EntryKey(.shops, .zero), [.set(.aisles, .string("Bread"))])
        let shops = anna.document.list.shops
        #expect(shops.map(\.name) == [nil, "Market"])
        #expect(shops.map(\.aisles) == [["Bread"], ["Fruit", "Bread"]])
    }
}
