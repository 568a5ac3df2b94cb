import RowChecker
import RowLaws
import TestSupport
import Testing

@Suite("The laws of rows on each kind of list")
struct KindLawTests {
    @Test("They hold in all histories of two actions from a sum", arguments: Kind.chosen)
    func short(kind: Kind) {
        var campaign = Campaign(kind: kind)
        campaign.enumerate(actions: 2, from: [.act(0, .useTemplate), .act(1, .addPlain)])
        #expect(campaign.count > 500 && campaign.passes, "\(campaign.report)")
    }

    @Test(
        "They hold in long histories with changes of kind, reverts and each client",
        arguments: Kind.chosen, Campaign.Client.allCases)
    func long(kind: Kind, client: Campaign.Client) {
        var campaign = Campaign(kind: kind)
        var random = SeededRandom(seed: SeededRandom.testSeed)
        for _ in 1...400 { campaign.draw(using: &random, client: client) }
        #expect(campaign.passes, "\(campaign.report)")
    }

    @Test("Next week is like this week", arguments: [Kind.shopping, .tasks])
    func weeks(kind: Kind) {
        var campaign = Campaign(kind: kind)
        campaign.repeatRoutines()
        #expect(campaign.count > 1_000 && campaign.passes, "\(campaign.report)")
    }

    static let six: [Move] = [.act(0, .addSix), .meet]
    static let stories: [(Kind, [Move], [String])] = [
        // A revert of an amount keeps what an offline device takes.
        (
            .packing, six + [.act(0, .typeFour), .act(0, .revert), .act(1, .take)],
            ["6 eggs (1 taken)"]
        ),
        // It brings back nothing that has only passed through the list.
        (
            .packing, six + [.act(0, .move), .sync(0), .act(0, .remove), .act(0, .revert, row: 3)],
            []
        ),
        // A guessed aisle does not become a section by joining an item without one.
        (
            .packing,
            [
                .act(0, .addPlain), .act(0, .changeKind), .act(0, .addSix),
                .act(0, .changeKind, row: 2), .act(0, .typeTwenty),
            ], ["26 eggs"]
        ),
        // Undoing and redoing a change of kind splits no row.
        (
            .packing,
            six + [
                .act(1, .changeKind), .act(1, .undo), .act(0, .addSix), .meet, .act(1, .redo),
                .act(1, .undo),
            ], ["12 eggs"]
        ),
        // What was a recipe's does not count as a use of the template.
        (
            .recipe, [.act(0, .useTemplate), .act(0, .changeKind), .act(0, .useTemplate)],
            ["10 eggs"]
        ),
    ]

    @Test("These stories end as people expect", arguments: stories)
    func story(kind: Kind, moves: [Move], wanted: [String]) throws {
        let story = Story(moves + [.meet], clocks: [1_000, 1_005], kinds: [kind, kind])
        #expect(try story.ending() == wanted, "\(story.steps)")
    }

    @Test("A revert keeps an item that was moved back while a late edit had revived it")
    func movedBack() throws {
        let story = Story(
            [
                .act(0, .addSix), .act(1, .addSix), .act(1, .rename), .meet,
                .act(2, .repeatDaily, row: 1), .act(1, .minus), .act(0, .move), .sync(0),
                .act(1, .move), .act(1, .undo), .sync(2), .act(1, .revert, row: 2),
            ], clocks: [1054, 1048, 1052], kinds: [.packing, .packing])
        #expect(try story.ending().count { $0.contains("eggs") } == 1, "\(story.steps)")
    }

    @Test("The histories run every command that changes rows")
    func commands() {
        var run: Set<RowCommand> = []
        for kind in [Kind.shopping, .packing] {
            var (campaign, random) = (Campaign(kind: kind), SeededRandom(seed: 1))
            for _ in 1...400 { campaign.draw(using: &random) }
            run.formUnion(campaign.commandsRun)
        }
        #expect(Set(RowCommand.allCases).subtracting(run).isEmpty)
    }

    @Test(
        "They hold while months pass, and a device that was away for a year loses no edit",
        arguments: [false, true])
    func months(isOneAway: Bool) {
        var campaign = Campaign(kind: .shopping)
        var random = SeededRandom(seed: SeededRandom.testSeed)
        for _ in 1...400 { campaign.drawMonths(using: &random, isOneAway: isOneAway) }
        #expect(campaign.passes && campaign.compactedCount > 100, "\(campaign.report)")
    }

    @Test("An exemption's bound leaves room for chance, but not for twice as many")
    func bounds() {
        let exemption = Exemption.lostConflict
        #expect(exemption.limit(among: 100_000) > exemption.bound)
        #expect(exemption.limit(among: 100_000) < exemption.bound * 2)
    }
}
