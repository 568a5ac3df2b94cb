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

    @Test(
        "A task app adds a thing again that is a ticked chore, or that it has packed under another name"
    )
    func addedAgain() throws {
        let chore: [Move] = [
            .act(0, .addSix), .meet, .act(1, .repeatDaily), .act(0, .tick), .sync(0),
            .act(1, .tick), .sync(1),
            .request(.addPlain), .meet,
        ]
        let packed: [Move] = [
            .act(0, .addSix), .meet, .fetch, .request(.addSix), .request(.rename), .fetch,
            .request(.tick, row: 1), .request(.addPlain), .request(.remove, row: 1), .meet,
        ]
        for (moves, wanted) in [(chore, "✓ 6 eggs (daily, day 1)"), (packed, "✓ 6 eggs")] {
            let story = Story(moves, clocks: [1_044, 1_042, 1_025], kinds: [.packing, .shopping])
            #expect(try story.ending().suffix(2) == [wanted, "eggs"])
        }
    }

    @Test(
        "A repeated untick takes back one tick of a chore that was also ticked before it repeated")
    func untickedOnce() throws {
        let moves: [Move] = [
            .act(0, .addSix), .act(1, .addSix), .meet, .fetch, .request(.remove), .sync(0),
            .act(0, .addPlain), .request(.tick), .act(1, .photo), .act(0, .repeatDaily),
            .act(0, .tick), .meet, .fetch, .request(.untick, row: 2),
        ]
        let story = Story(moves, clocks: [1_010, 1_055, 1_051], kinds: [.shopping, .shopping])
        #expect(throws: Never.self) { try story.ending() }
    }

    @Test("A delete without If-Match gives no amount to the other wishes of a recipe's row")
    func deletedShare() throws {
        let moves: [Move] = [
            .act(0, .paste), .sync(0), .fetch, .act(0, .typeFour), .sync(0),
            .request(.remove, sendsETag: false), .meet,
        ]
        let story = Story(moves, clocks: [1_057, 1_039, 1_007], kinds: [.shopping, .tasks])
        #expect(try story.ending() == ["eggs"])
    }

    @Test("A task app ticks a row of two wishes again after it has unticked it")
    func tickedAgain() throws {
        let moves: [Move] = [
            .act(0, .addSix), .act(1, .addSix), .meet, .act(1, .tick), .sync(1), .fetch,
            .request(.untick), .fetch, .request(.tick), .meet,
        ]
        let story = Story(moves, clocks: [1_045, 1_052, 1_015], kinds: [.shopping, .shopping])
        #expect(try story.ending() == ["✓ 12 eggs"])
    }

    @Test("An add beside a packed item leaves that, and writes nothing when it is repeated")
    func packed() throws {
        let moves: [Move] = [
            .request(.addSix), .fetch, .request(.tick), .request(.addPlain), .meet,
        ]
        let story = Story(moves, clocks: [1_000, 1_000, 1_000], kinds: [.packing, .packing])
        #expect(try story.ending() == ["✓ 6 eggs", "eggs"])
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
