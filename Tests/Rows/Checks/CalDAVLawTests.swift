import RowChecker
import RowLaws
import TestSupport
import Testing

@Suite("The laws of rows, with a CalDAV client")
struct CalDAVLawTests {
    @Test("They hold in long histories, with and without If-Match")
    func long() {
        var (campaign, random) = (Campaign(), SeededRandom(seed: SeededRandom.testSeed))
        for _ in 1...2_000 { campaign.draw(using: &random, client: .caldav) }
        #expect(campaign.passes, "\(campaign.report)")
    }

    @Test("A repeated tick advances no chore again, even beside a ticked wish of its row")
    func repeated() throws {
        let moves: [Move] = [
            .act(0, .addSix), .act(1, .addSix), .meet, .fetch, .request(.typeTwenty),
            .act(0, .tick), .meet, .request(.repeatDaily), .request(.tick), .meet,
        ]
        #expect(
            try Story(moves, clocks: [1_021, 1_037, 1_010]).ending().last
                == "✓ 14 eggs (daily, day 1)")
    }

    @Test("An add that unticks a packed item writes nothing when it is repeated")
    func packed() throws {
        let moves: [Move] = [
            .request(.addSix), .fetch, .request(.tick), .request(.addPlain), .meet,
        ]
        let story = Story(moves, clocks: [1_000, 1_000, 1_000], kinds: [.packing, .packing])
        #expect(try story.ending() == ["6 eggs"])
    }

    @Test(
        "A stale request changes only what its sender saw and changed",
        arguments: [
            (.typeTwenty, .tick, ["20 eggs (6 taken)"]), (.typeTwenty, .rename, ["20 pepper"]),
            (.rename, .typeFour, ["4 pepper"]), (.photo, .note, ["6 eggs (note 2, photo 0)"]),
            (.addSix, .remove, ["6 eggs"]), (.addSix, .tick, ["✓ 6 eggs", "6 eggs"]),
            (.tick, .typeTwenty, ["20 eggs (6 taken)"]), (.move, .note, ["6 eggs (other list)"]),
        ] as [(Action, Action, [String])])
    func stale(missed: Action, sent: Action, rows: [String]) throws {
        let moves: [Move] = [
            .act(0, .addSix), .meet, .fetch, .act(0, missed), .meet, .request(sent), .meet,
        ]
        #expect(try Story(moves, clocks: [1_000, 1_000, 1_000]).ending() == rows)
    }
}
