import RowChecker
import RowLaws
import Testing

@Suite("The known issues of rows")
struct KnownViolationTests {
    /// In the order of the table in README.md.
    static let known: [(Story, String)] = [
        (
            Story(
                [
                    .act(0, .addSix), .meet, .act(1, .tick), .act(2, .typeFour), .act(2, .addPlain),
                    .act(2, .minus), .act(2, .move, row: 1), .sync(1), .act(2, .move),
                    .act(2, .addPlain), .act(2, .tick, row: 2), .act(1, .untick), .sync(2),
                    .act(1, .typeFour), .meet,
                ], clocks: [1024, 1028, 1017]), "law 2: more is ticked than a ticker saw"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .meet, .act(2, .useTemplate), .act(2, .typeFour),
                    .act(0, .plus), .sync(0), .sync(2), .act(0, .take), .act(2, .undo),
                    .act(2, .tick), .sync(2), .sync(0), .act(0, .minus), .sync(0), .sync(1),
                ], clocks: [1035, 1031, 1044]), "law 1: more counts as taken than was"
        ),
        (
            Story(
                [
                    .act(0, .addPlain), .meet, .fetch, .act(1, .tick), .call(.typeTwenty),
                    .act(1, .addPlain), .act(1, .typeTwenty), .act(1, .revert, row: 3),
                ], clocks: [1020, 1033, 1011], kinds: [.shopping, .tasks]),
            "law 3: a row asks for more than its wishes"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(0, .tick), .meet, .act(0, .addPlain), .act(1, .paste),
                    .act(1, .tick), .sync(1), .request(.addPlain), .act(0, .revert, row: 1),
                ], clocks: [1043, 1020, 1056], kinds: [.shopping, .tasks]),
            "law 1: a row asks for less than its wishes"
        ),
        (
            Story(
                [
                    .act(1, .addPlain), .meet, .act(0, .tick), .act(2, .move), .sync(0),
                    .act(2, .repeatDaily), .meet, .act(2, .move), .act(1, .remove),
                    .act(1, .revert, row: 4), .meet,
                ], clocks: [1055, 1000, 1002], kinds: [.tasks, .tasks]),
            "law 1: a name, note or repetition is lost"
        ),
        (
            Story(
                [
                    .act(0, .addPlain), .meet, .act(0, .move), .meet, .act(0, .tick),
                    .act(1, .remove), .act(1, .revert, row: 2), .sync(0),
                ], clocks: [1000, 1047, 1035], kinds: [.tasks, .shopping]),
            "law 8: a wish is on both lists"
        ),
        (
            Story(
                [
                    .act(2, .addPlain), .act(1, .changeKind), .act(2, .addPlain), .sync(1),
                    .sync(2), .act(2, .undo, row: 2),
                ], clocks: [1048, 1004, 1047], kinds: [.packing, .recipe]),
            "law 4: a step is not taken back"
        ),
        (
            Story(
                [
                    .act(0, .addPlain), .act(0, .move), .act(0, .remove), .act(0, .changeKind),
                    .meet,
                ], clocks: [1058, 1009, 1041], kinds: [.packing, .shopping]),
            "law 3: a removed wish is back"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(0, .tick), .meet, .act(2, .move), .act(2, .rename),
                    .act(2, .clear), .act(1, .move), .act(2, .revert), .sync(1),
                ], clocks: [1009, 1043, 1017], kinds: [.packing, .tasks]),
            "law 1: a name, note or repetition is lost"
        ),
        (
            Story(
                [
                    .act(0, .useTemplate), .sync(0), .act(0, .useTemplate), .sync(1), .sync(0),
                    .act(1, .repeatDaily), .fetch, .act(1, .tick), .sync(1), .call(.repeatDaily),
                ], clocks: [1026, 1045, 1001], kinds: [.none, .none]),
            "law 1: a request has written what its sender did not change"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(1, .addSix), .meet, .fetch, .call(.note),
                    .act(0, .repeatDaily), .sync(1), .act(1, .take), .call(.remove), .meet,
                    .call(.note),
                ], clocks: [1013, 1001, 1041], kinds: [.packing, .tasks]), "law 1: a note is lost"
        ),
        (
            Story(
                [
                    .act(0, .addPlain), .meet, .act(1, .note), .act(0, .move), .sync(0),
                    .act(0, .remove), .meet, .act(1, .undo), .act(1, .revert, row: 3),
                ], clocks: [1054, 1049, 1035], kinds: [.tasks, .tasks]),
            "law 8: a revert has put a wish on both lists"
        ),
        (
            Story(
                [
                    .act(1, .changeKind, row: 4), .meet, .act(0, .useTemplate), .meet,
                    .act(0, .undo), .act(1, .undo), .meet,
                ], clocks: [1017, 1028, 1022], kinds: [.shopping, .shopping]),
            "law 3: a removed wish is back"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(0, .tick), .meet, .act(2, .paste), .act(2, .tick),
                    .act(2, .addPlain), .act(1, .untick), .meet,
                ], clocks: [1015, 1015, 1051], kinds: [.shopping, .packing]),
            "law 1: a row asks for less than its wishes"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(0, .tick), .meet, .act(0, .undo), .act(2, .startAgain),
                    .sync(2), .act(0, .plus), .act(0, .remove), .sync(0), .act(1, .remove),
                    .sync(1), .act(2, .remove), .sync(2),
                ], clocks: [1001, 1017, 1025]), "law 3: a lowered amount is back"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(0, .repeatDaily), .meet, .request(.addPlain), .fetch,
                    .request(.tick), .request(.addPlain, sendsETag: true), .request(.note),
                ], clocks: [1008, 1038, 1059], kinds: [.shopping, .packing]),
            "law 3: an unchanged task was written"
        ),
        (
            Story(
                [
                    .call(.paste), .fetch, .call(.typeTwenty), .call(.addSix), .call(.tick),
                    .call(.remove),
                ], clocks: [1013, 1041, 1029], kinds: [.shopping, .tasks]),
            "law 1: a request has reached a wish that its sender did not see"
        ),
    ]

    @Test("Each breaks the law that is stated for it", arguments: known)
    func violation(story: Story, stated: String) {
        let violation = #expect(throws: Violation.self, "\(story.steps)") { try story.ending() }
        #expect(violation?.description == stated, "\(story.steps)")
    }
}
