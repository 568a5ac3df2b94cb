import RowChecker
import RowLaws
import Testing

@Suite("Rare histories with removals, moves and reverts")
struct RareHistoryTests {
    static let stories: [Story] = [
        Story(
            [
                .act(0, .paste), .sync(0), .act(0, .takeOff), .sync(1), .act(1, .rename), .meet,
                .act(0, .note), .act(1, .undo), .sync(0), .sync(1),
            ], clocks: [1056, 1019, 1004], kinds: [.shopping, .packing]),
        Story(
            [
                .act(0, .addSix), .meet, .act(2, .useTemplate), .act(2, .typeFour),
                .act(0, .plus), .sync(0), .sync(2), .act(0, .take), .act(2, .undo),
                .act(2, .tick), .sync(2), .sync(0), .act(0, .minus), .sync(0), .sync(1),
            ], clocks: [1035, 1031, 1044]),
        Story(
            [
                .act(1, .addPlain), .meet, .act(0, .tick), .act(2, .move), .sync(0),
                .act(2, .repeatDaily), .meet, .act(2, .move), .act(1, .remove),
                .act(1, .revert, row: 4), .meet,
            ], clocks: [1055, 1000, 1002], kinds: [.tasks, .tasks]),
        Story(
            [
                .act(0, .addPlain), .meet, .act(0, .move), .meet, .act(0, .tick),
                .act(1, .remove), .act(1, .revert, row: 2), .sync(0),
            ], clocks: [1000, 1047, 1035], kinds: [.tasks, .shopping]),
        Story(
            [
                .act(0, .addPlain), .act(0, .move), .act(0, .remove), .act(0, .changeKind),
                .meet,
            ], clocks: [1058, 1009, 1041], kinds: [.packing, .shopping]),
        Story(
            [
                .act(0, .addSix), .act(0, .tick), .meet, .act(2, .move), .act(2, .rename),
                .act(2, .clear), .act(1, .move), .act(2, .revert), .sync(1),
            ], clocks: [1009, 1043, 1017], kinds: [.packing, .tasks]),
        Story(
            [
                .act(0, .useTemplate), .sync(0), .act(0, .useTemplate), .sync(1), .sync(0),
                .act(1, .repeatDaily), .fetch, .act(1, .tick), .sync(1), .call(.repeatDaily),
            ], clocks: [1026, 1045, 1001], kinds: [.none, .none]),
        Story(
            [
                .act(0, .addSix), .act(1, .addSix), .meet, .fetch, .call(.note),
                .act(0, .repeatDaily), .sync(1), .act(1, .take), .call(.remove), .meet,
                .call(.note),
            ], clocks: [1013, 1001, 1041], kinds: [.packing, .tasks]),
        Story(
            [
                .act(0, .addPlain), .meet, .act(1, .note), .act(0, .move), .sync(0),
                .act(0, .remove), .meet, .act(1, .undo), .act(1, .revert, row: 3),
            ], clocks: [1054, 1049, 1035], kinds: [.tasks, .tasks]),
        Story(
            [
                .act(1, .changeKind, row: 4), .meet, .act(0, .useTemplate), .meet,
                .act(0, .undo), .act(1, .undo), .meet,
            ], clocks: [1017, 1028, 1022], kinds: [.shopping, .shopping]),
        Story(
            [
                .act(0, .addSix), .act(0, .tick), .meet, .act(0, .undo), .act(2, .startAgain),
                .sync(2), .act(0, .plus), .act(0, .remove), .sync(0), .act(1, .remove),
                .sync(1), .act(2, .remove), .sync(2),
            ], clocks: [1001, 1017, 1025]),
        Story(
            [
                .act(2, .addPlain), .act(1, .changeKind), .act(2, .addPlain), .sync(1),
                .sync(2), .act(2, .undo, row: 2),
            ], clocks: [1048, 1004, 1047], kinds: [.packing, .recipe]),
        Story(
            [
                .act(0, .addPlain), .meet, .fetch, .act(1, .addPlain), .call(.typeFour),
                .act(1, .note), .act(1, .undo), .act(1, .tick), .act(1, .revert, row: 2),
            ], clocks: [1015, 1018, 1032], kinds: [.packing, .recipe]),
        Story(
            [
                .call(.paste), .sync(0), .fetch, .call(.typeTwenty), .call(.remove),
                .act(0, .note), .sync(0),
            ], clocks: [1055, 1040, 1032], kinds: [.shopping, .shopping]),
        Story(
            [
                .act(1, .addPlain), .act(0, .changeKind), .sync(1), .sync(0), .act(2, .revert),
                .act(1, .undo), .sync(1),
            ], clocks: [1035, 1034, 1008], kinds: [.tasks, .packing]),
        Story(
            [
                .act(0, .addSix), .act(0, .tick), .meet, .act(1, .untick), .sync(1), .fetch,
                .act(1, .undo), .request(.typeTwenty), .meet, .request(.repeatDaily),
                .request(.typeFour), .fetch, .request(.untick),
            ], clocks: [1022, 1015, 1058], kinds: [.recipe, .recipe]),
        Story(
            [
                .request(.addPlain), .fetch, .request(.repeatDaily), .request(.tick),
                .request(.repeatDaily),
            ], clocks: [1009, 1014, 1026], kinds: [.tasks, .recipe]),
        Story(
            [
                .act(0, .addSix), .act(0, .tick), .meet, .act(2, .paste), .act(2, .tick),
                .act(2, .addPlain), .act(1, .untick), .meet,
            ], clocks: [1015, 1015, 1051], kinds: [.shopping, .packing]),
    ]

    @Test("They keep the laws", arguments: stories)
    func holds(story: Story) {
        #expect(throws: Never.self, "\(story.steps)") { try story.ending() }
    }
}
