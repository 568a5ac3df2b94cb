import RowChecker
import RowLaws
import TestSupport
import Testing

@Suite("The laws of rows")
struct LawTests {
    @Test(
        "They hold in all histories of two actions, and of three from an empty list",
        arguments: Campaign.shortStarts.map(\.moves))
    func short(start: [Move]) {
        var campaign = Campaign()
        campaign.enumerate(actions: start.isEmpty ? 3 : 2, from: start)
        #expect(campaign.count > 500 && campaign.findings.isEmpty, "\(campaign.report)")
    }

    @Test("They hold in long histories of three devices, and week after week")
    func long() {
        var (campaign, random) = (Campaign(), SeededRandom(seed: SeededRandom.testSeed))
        for _ in 1...5_000 { campaign.draw(using: &random) }
        campaign.repeatRoutines()
        #expect(campaign.passes, "\(campaign.report)")
    }

    @Test(
        "They hold in the rare histories that long campaigns have found",
        arguments: [
            246_542, 1_067_607, 1_254_321, 1_482_429, 1_621_867, 1_863_484, 2_177_378, 2_239_122,
            2_303_266,
            2_373_117, 3_122_416, 4_088_956, 4_477_343, 4_621_207, 4_690_041,
        ] as [UInt64])
    func rare(seed: UInt64) {
        var (campaign, random) = (Campaign(), SeededRandom(seed: seed))
        campaign.draw(using: &random, among: Action.basic)
        #expect(campaign.findings.isEmpty, "\(campaign.report)")
    }

    @Test(
        "Each is found broken when devices break it, and told in a few steps",
        arguments: Fault.allCases.filter { $0.law.rawValue < Law.whatWasSaidWins.rawValue })
    func broken(fault: Fault) throws {
        var campaign = Campaign(fault: fault)
        if fault.law == .nextWeekIsAlike { campaign.repeatRoutines() }
        for start in Campaign.starts
        where !campaign.findings.contains(where: { $0.violation.law == fault.law }) {
            campaign.enumerate(actions: 2, from: start.moves)
        }
        let found = try #require(
            campaign.findings.first { $0.violation.law == fault.law }, "\(campaign.report)")
        #expect(
            fault.law == .nextWeekIsAlike || found.story.steps.split(separator: "\n").count <= 10)
        #expect(Fault.allCases.map(\.law) == Law.allCases)
    }

    @Test(
        "What was said wins on a shopping list, and a device that remembers guesses is found",
        arguments: [nil, Fault.remembersGuesses])
    func said(fault: Fault?) {
        var random = SeededRandom(seed: SeededRandom.testSeed)
        let found = (1...1_000).compactMap { _ in ShoppingHistory.play(using: &random, fault: fault)
        }
        #expect(found.first?.violation.law == fault?.law, "\(found.first?.steps ?? "")")
    }

    static let six: [Move] = [.act(0, .addSix), .meet]
    static let bought = Campaign.bought.moves + [.meet]
    static let stories: [([Move], [String])] = [
        (six + [.act(1, .addSix), .act(1, .plus), .meet, .act(0, .undo)], ["7 eggs"]),
        ([.act(0, .addSix), .act(1, .addSix), .meet, .act(0, .plus), .act(1, .undo)], ["7 eggs"]),
        (six + [.act(1, .addSix), .meet, .act(1, .note), .act(0, .plus)], ["13 eggs (note 1)"]),
        (six + [.act(1, .addSix), .meet, .act(1, .note), .act(0, .typeFour)], ["4 eggs (note 1)"]),
        (six + [.act(1, .tick), .act(0, .typeTwenty)], ["20 eggs (6 taken)"]),
        (six + [.act(1, .take), .act(0, .plus)], ["7 eggs (1 taken)"]),
        (six + [.act(0, .plus), .meet, .act(1, .plus), .meet, .act(0, .undo)], ["7 eggs"]),
        (six + [.act(0, .plus), .act(0, .undo), .act(1, .typeTwenty)], ["20 eggs"]),
        ([.act(0, .addPlain), .meet, .act(1, .addPlain), .meet, .act(0, .undo)], ["eggs"]),
        (six + [.act(0, .note), .meet, .act(1, .addSix)], ["6 eggs (note 0)", "6 eggs"]),
        (six + [.act(1, .paste), .act(1, .tick), .act(1, .addPlain)], ["6 eggs"]),
        (six + [.act(0, .move), .act(1, .move)], ["6 eggs (other list)"]),
        (six + [.act(0, .move), .sync(0), .act(1, .plus)], ["7 eggs (other list)"]),
        (six + [.act(0, .tick), .act(0, .clear), .act(1, .note)], ["✓ 6 eggs (note 1)"]),
        (six + [.act(0, .tick), .act(0, .clear), .act(1, .plus)], ["7 eggs (6 taken)"]),
        (six + [.act(0, .tick), .act(0, .remove), .act(1, .move)], ["✓ 6 eggs (other list)"]),
        (
            six + [.act(0, .tick), .meet, .act(0, .addPlain), .act(1, .addPlain), .act(0, .take)],
            ["6 eggs (1 taken)"]
        ),
        ([.act(0, .useTemplate), .act(1, .useTemplate)], ["5 eggs"]),
        (bought + [.act(0, .addPlain), .act(1, .addPlain)], ["6 eggs (photo 0)"]),
        (bought + [.act(1, .forget), .meet, .act(0, .addPlain)], ["eggs"]),
        (
            bought + [.act(1, .forget), .act(1, .undo), .act(1, .addPlain)],
            ["6 eggs (photo 0)"]
        ),
        (
            [
                .act(0, .useTemplate), .act(0, .take), .meet, .act(0, .useTemplate),
                .act(1, .useTemplate),
            ],
            ["6 eggs (1 taken)"]
        ),
        (
            [
                .act(0, .useTemplate), .act(0, .take), .act(0, .take), .meet, .act(1, .tick),
                .act(1, .clear), .act(0, .useTemplate),
            ],
            ["2 eggs"]
        ),
        (
            six + [
                .act(0, .typeFour), .meet, .act(1, .plus), .meet, .act(0, .undo), .meet,
                .act(1, .undo),
            ], ["6 eggs"]
        ),
        (six + [.act(0, .take), .act(0, .take), .act(0, .useTemplate)], ["7 eggs (2 taken)"]),
        (
            six + [.act(0, .typeFour), .meet, .act(0, .useTemplate), .act(1, .useTemplate)],
            ["5 eggs"]
        ),
    ]

    @Test("Where the laws leave a choice, these stories end as people expect", arguments: stories)
    func story(moves: [Move], wanted: [String]) throws {
        for clocks: [UInt64] in [[1_000, 9_000], [9_000, 1_000]] {
            let story = Story(moves + [.meet], clocks: clocks)
            #expect(try story.ending() == wanted, "\(story.steps)")
        }
    }

    static let plain: [Move] = [.act(0, .addPlain), .meet]
    static let turns: [([Move], [String])] = [
        (
            plain + [.act(0, .tick), .act(1, .typeTwenty), .meet, .act(0, .undo), .act(1, .tick)],
            ["✓ 20 eggs"]
        ),
        (plain + [.act(0, .addPlain), .act(0, .plus), .act(0, .undo), .act(0, .undo)], ["eggs"]),
        (
            plain + [
                .act(1, .move), .act(0, .typeFour), .act(0, .move), .act(0, .undo), .act(0, .undo),
                .act(1, .typeTwenty),
            ], ["20 eggs"]
        ),
        (
            six + [
                .act(1, .minus), .meet, .act(1, .undo), .sync(1), .act(0, .typeFour), .sync(0),
                .act(0, .undo), .act(1, .typeTwenty),
            ], ["20 eggs"]
        ),
        (
            six + [
                .act(0, .plus), .act(1, .plus), .sync(0), .act(0, .remove), .sync(1),
                .act(1, .move), .sync(0), .act(1, .remove),
            ], []
        ),
        (
            six + [
                .act(0, .tick), .meet, .act(0, .untick), .sync(0), .act(1, .move), .act(1, .remove),
                .sync(1), .act(1, .undo), .act(1, .redo),
            ], ["6 eggs"]
        ),
        (
            six + [
                .act(0, .repeatDaily), .meet, .act(1, .tick), .act(1, .addPlain), .meet,
                .act(1, .undo), .act(0, .tick), .act(1, .redo), .meet, .act(1, .remove),
            ], ["✓ eggs"]
        ),
        (
            six + [
                .act(1, .rename), .sync(1), .act(1, .remove), .act(0, .minus), .act(0, .move),
                .act(0, .remove), .sync(0),
            ], []
        ),
    ]

    @Test("Undos and moves overrule nobody, on whichever list the wish ends", arguments: turns)
    func turn(moves: [Move], wanted: [String]) throws {
        for clocks: [UInt64] in [[1_000, 9_000], [9_000, 1_000]] {
            let story = Story(moves + [.meet], clocks: clocks)
            let ending = try story.ending().map { $0.replacing(" (other list)", with: "") }
            #expect(ending == wanted, "\(story.steps)")
        }
    }

    static let threes: [([Move], [String])] = [
        (
            [
                .act(1, .addPlain), .act(2, .addPlain), .act(0, .paste), .meet,
                .act(0, .plus, row: 1), .act(1, .typeTwenty, row: 1), .act(1, .addPlain),
                .act(2, .addPlain), .act(0, .repeatDaily),
            ], ["23 + 2 tbsp eggs (daily, day 0)", "eggs"]
        ),
        (
            [
                .act(0, .addPlain), .act(2, .addPlain), .meet, .act(2, .addPlain),
                .act(0, .typeFour), .act(1, .addPlain), .act(1, .note),
            ], ["4 eggs (note 1)", "eggs (note 1)"]
        ),
        (
            plain + [
                .act(0, .typeTwenty), .sync(0), .sync(2), .act(1, .typeTwenty), .act(2, .tick),
                .sync(2), .sync(0), .act(0, .undo),
            ], ["✓ 20 eggs"]
        ),
        (
            [
                .act(2, .useTemplate), .act(2, .repeatDaily), .act(2, .note), .act(0, .paste),
                .act(0, .useTemplate), .act(0, .note),
            ], ["5 + 2 tbsp eggs (note 0)", "5 eggs (note 2, daily, day 0)"]
        ),
        (
            six + [
                .act(0, .repeatDaily), .meet, .act(2, .minus), .act(1, .take), .act(0, .plus),
                .sync(1), .sync(2), .sync(0), .act(2, .tick), .sync(1), .act(1, .typeFour),
            ], ["✓ 4 eggs (daily, day 1)"]
        ),
        (six + [.act(1, .minus), .meet, .act(0, .tick), .meet, .act(1, .undo)], ["✓ 5 eggs"]),
        (
            six + [
                .act(2, .typeFour), .sync(2), .act(2, .undo), .act(1, .tick), .sync(1), .sync(0),
                .sync(2), .act(0, .untick), .act(0, .tick),
            ], ["6 eggs (4 taken)"]
        ),
        (
            six + [
                .act(0, .typeTwenty), .act(1, .move), .sync(1), .sync(2), .act(2, .typeFour),
                .act(1, .undo), .sync(2), .act(2, .undo), .sync(1),
            ], ["20 eggs"]
        ),
        (
            six + [
                .act(2, .move), .act(2, .plus), .act(1, .minus), .sync(1), .act(1, .undo), .sync(0),
                .act(0, .move),
            ], ["7 eggs (other list)"]
        ),
        (
            six + [
                .act(1, .minus), .act(0, .tick), .sync(1), .act(1, .undo), .sync(0), .sync(2),
                .act(0, .untick), .act(0, .undo), .act(0, .clear), .act(2, .note), .sync(0),
                .sync(2),
            ], ["6 eggs (5 taken, note 2)"]
        ),
    ]

    @Test(
        "With three people, twins stay together, and ticks and undos lose no amount",
        arguments: threes)
    func three(moves: [Move], wanted: [String]) throws {
        for clocks: [UInt64] in [[1_048, 1_056, 1_021], [1_030, 1_023, 1_046]] {
            let story = Story(moves + [.meet], clocks: clocks)
            #expect(try story.ending().sorted() == wanted.sorted(), "\(story.steps)")
        }
    }

    @Test("An undo overrules no amount that a third person has chosen meanwhile")
    func undoBesideThird() throws {
        let typed = Story(
            Self.plain + [
                .act(0, .typeTwenty), .act(2, .addSix), .act(0, .repeatDaily), .sync(0),
                .act(0, .undo), .act(2, .plus), .sync(2), .act(2, .undo), .sync(1), .sync(0),
                .act(1, .typeFour), .sync(2), .sync(1), .meet,
            ], clocks: [1_042, 1_038, 1_045])
        #expect(try typed.ending() == ["10 eggs"], "\(typed.steps)")

        let lowered = Story(
            Self.six + [
                .act(0, .minus), .act(2, .minus), .sync(2), .sync(0), .act(2, .photo), .sync(1),
                .act(0, .undo), .sync(2), .sync(0), .act(1, .minus), .sync(1), .meet,
            ], clocks: [1_051, 1_007, 1_031], kinds: [.shopping, .packing])
        #expect(try lowered.ending() == ["4 eggs (photo 2)"], "\(lowered.steps)")
    }

    @Test("What was taken beyond a lowered amount does not count against the next add")
    func surplus() throws {
        let takes = [Move](repeating: .act(1, .take), count: 5)
        let moves = Self.six + takes + [.act(0, .typeFour), .meet, .act(1, .addSix), .meet]
        let story = Story(moves, clocks: [1_000, 9_000])
        #expect(try story.ending() == ["10 eggs (4 taken)"], "\(story.steps)")
    }

    @Test("Undoing an add does not give a conflict of its amount to the loser")
    func loser() throws {
        let moves: [Move] = [
            .act(2, .typeFour), .sync(2), .act(1, .typeTwenty), .sync(1), .sync(0), .act(2, .note),
            .act(0, .undo), .meet,
        ]
        let story = Story(Self.six + moves, clocks: [1_000, 9_000, 1_000])
        #expect(try story.ending() == ["14 eggs (note 2)"], "\(story.steps)")
    }
}
