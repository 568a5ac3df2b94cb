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
                    .act(0, .addSix), .meet, .fetch, .call(.typeFour), .act(0, .move),
                    .act(0, .resolve), .sync(0), .act(0, .undo), .act(0, .move),
                ], clocks: [1052, 1002, 1021]), "law 1: an action has left too little"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(0, .repeatDaily), .meet, .fetch, .request(.tick),
                    .act(1, .rename), .request(.addSix, sendsETag: true), .sync(1), .fetch,
                    .request(.rename, row: 1),
                ], clocks: [1007, 1000, 1017]), "law 3: an action has left too much"
        ),
        (
            Story(
                [
                    .act(1, .addSix), .act(0, .addSix), .sync(0), .sync(1), .fetch,
                    .act(0, .repeatDaily), .sync(0), .call(.tick), .call(.repeatDaily),
                ], clocks: [1032, 1014, 1000]),
            "law 1: a request has written what its sender did not change"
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
        (
            Story(
                [
                    .act(0, .paste), .meet, .fetch, .call(.note), .act(1, .takeOff), .meet,
                    .call(.tick), .meet, .act(1, .undo, row: 1), .meet,
                ], clocks: [1049, 1003, 1014], kinds: [.shopping, .tasks]),
            "law 3: a lowered amount is back"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(0, .rename), .act(1, .addSix), .meet, .fetch,
                    .call(.typeFour, row: 1), .act(0, .move, row: 1), .act(0, .resolve, row: 1),
                    .sync(0), .act(0, .undo, row: 1), .act(0, .undo),
                ], clocks: [1024, 1024, 1018], kinds: [.shopping, .packing]),
            "law 4: an undo has taken more than its step added"
        ),
        (
            Story(
                [
                    .act(0, .addPlain), .meet, .fetch, .act(0, .repeatDaily), .call(.typeFour),
                    .sync(0), .call(.tick), .sync(1), .act(0, .undo), .sync(0), .act(0, .redo),
                    .sync(0), .act(1, .untick), .sync(1),
                ], clocks: [1027, 1000, 1042], kinds: [.shopping, .recipe]),
            "law 2: a repeating wish has another date"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(1, .addSix), .meet, .fetch, .act(0, .undo),
                    .call(.note), .act(0, .note), .sync(0), .call(.note),
                ], clocks: [1016, 1032, 1021]), "law 1: a note is lost"
        ),
        (
            Story(
                [
                    .act(0, .addSix), .act(0, .rename), .act(1, .addSix), .act(0, .resolve),
                    .sync(0), .sync(1), .act(1, .copy), .meet, .act(1, .resolve, row: 2), .sync(1),
                    .act(0, .take, row: 2), .sync(0),
                ], clocks: [1004, 1018, 1038]), "law 3: what was taken is wanted again"
        ),
    ]

    @Test("Each breaks the law that is stated for it", arguments: known)
    func violation(story: Story, stated: String) {
        let violation = #expect(throws: Violation.self, "\(story.steps)") { try story.ending() }
        #expect(violation?.description == stated, "\(story.steps)")
    }
}
