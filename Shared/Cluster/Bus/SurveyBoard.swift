package import Redis
package import Ring

/// Where routers agree on whose turn it is to survey the ring, and publish what was found.
package struct SurveyBoard: Sendable {
    /// What is on the board.
    package struct Sight: Sendable {
        package enum Pause: Sendable { case short, rest }

        package static let questions = [RedisCommand("MGET", .string(Keys.surveyPause)), findings]

        package var pause: Pause?
        package var latest: (report: SurveyReport, at: UInt64)?

        package init(pause: Pause?, latest: (report: SurveyReport, at: UInt64)?) {
            (self.pause, self.latest) = (pause, latest)
        }

        /// - Parameter replies: to `questions`.
        package init(_ replies: ArraySlice<RedisValue>) throws(RedisError) {
            if let failure = replies.lazy.compactMap(\.failure).first { throw failure }
            pause = replies.first?.array?.first?.string.map { $0 == "rest" ? .rest : .short }
            latest = replies.last.flatMap(SurveyBoard.latest(in:))
        }
    }

    /// How long a rest lasts unless it is renewed.
    package static let restMilliseconds: UInt64 = 40_000
    private static let findings = RedisCommand("HGETALL", .string(Keys.survey))
    /// How long nobody begins a survey after one has ended.
    private static let pause = 4_000
    /// A router that says nothing for so long has lost its turn.
    private static let silenceMax = 20_000

    private let redis: RedisClient
    private let instance: String

    /// - Parameter instance: the name of the router, if it wants to take turns.
    package init(redis: RedisClient, instance: String = "") {
        self.redis = redis
        self.instance = instance
    }

    /// Lengthens the pause between surveys, and says that the latest findings still hold. It does
    /// nothing if somebody has ended the pause.
    package func rest(now: UInt64) async throws(RedisError) {
        _ = try await redis.run(
            Self.resting, keys: [Keys.surveyPause, Keys.survey],
            arguments: [.int(Int64(Self.restMilliseconds)), .string(String(now))])
    }

    private static let resting = RedisScript(
        "rest-surveys",
        source: """
            if redis.call('SET', KEYS[1], 'rest', 'XX', 'PX', ARGV[1]) then
                redis.call('HSET', KEYS[2], 'at', ARGV[2])
            end
            """)

    /// Takes the turn if nobody has it. Only what cannot wait may do so during a pause.
    package func takeTurn() async throws(RedisError) -> Bool {
        let reply = try await redis.send(
            RedisCommand(
                "SET", .string(Keys.surveyTurn), .string(instance), "NX", "PX",
                .int(Int64(Self.silenceMax))))
        return reply != .null
    }

    /// Leaves the survey under way to another router.
    package func giveTurnBack() async throws(RedisError) {
        _ = try await redis.send(RedisCommand("DEL", .string(Keys.surveyTurn)))
    }

    /// Lets the next survey begin as soon as none is under way.
    package func hurry() async throws(RedisError) {
        _ = try await redis.send(RedisCommand("DEL", .string(Keys.surveyPause)))
    }

    /// The commands that publish how far the survey is. They keep the turn, or end it.
    package func commands(for report: SurveyReport, now: UInt64) -> [RedisCommand] {
        let fields: [(String, String)] = [
            ("at", String(now)), ("over", report.isOver ? "1" : "0"),
            ("partitions", String(report.partitionsLeft)),
            ("behind", String(report.documentsBehind)),
            ("mended", String(report.documentsMended)),
            ("milliseconds", String(report.milliseconds)),
            ("shards", report.shardsBehind.map(\.name).joined(separator: " ")),
            ("unseen", report.shardsUnseen.map(\.name).joined(separator: " ")),
        ]
        let publish = RedisCommand(
            "HSET",
            arguments: [.string(Keys.survey)]
                + fields.flatMap { [.string($0), .string($1)] as [RedisArgument] })
        guard report.isOver else {
            return [
                publish,
                // The turn is taken anew if Redis has lost it.
                RedisCommand(
                    "SET", .string(Keys.surveyTurn), .string(instance), "PX",
                    .int(Int64(Self.silenceMax))),
            ]
        }
        return [
            RedisCommand(
                "SET", .string(Keys.surveyPause), .string(""), "PX", .int(Int64(Self.pause))),
            publish, RedisCommand("DEL", .string(Keys.surveyTurn)),
        ]
    }

    /// The latest report, and when it was published in milliseconds since 1970. Nil before the
    /// first survey.
    package func latest() async throws(RedisError) -> (report: SurveyReport, at: UInt64)? {
        Self.latest(in: try await redis.send(Self.findings))
    }

    private static func latest(in reply: RedisValue) -> (report: SurveyReport, at: UInt64)? {
        let fields = reply.fields
        guard let at = fields["at"].flatMap({ UInt64($0) }) else { return nil }
        func number(_ name: String) -> Int { fields[name].flatMap { Int($0) } ?? 0 }
        func shards(_ name: String) -> [ShardID] {
            (fields[name] ?? "").split(separator: " ").compactMap { ShardID(String($0)) }
        }
        var report = SurveyReport()
        report.partitionsLeft = number("partitions")
        report.documentsBehind = number("behind")
        report.documentsMended = number("mended")
        report.shardsBehind = shards("shards")
        report.shardsUnseen = shards("unseen")
        report.milliseconds = UInt64(number("milliseconds"))
        report.isOver = fields["over"] == "1"
        return (report, at)
    }
}
