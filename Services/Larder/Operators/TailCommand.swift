import ArgumentParser
import Observability

/// `larder tail`: prints the messages on Larder's Redis streams, one readable line for each.
struct TailCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tail", abstract: "Show what flows over the streams, in words (operators).",
        discussion:
            "Follows all streams until Ctrl-C. With --past it shows what the streams still hold, in order, and ends."
    )

    @OptionGroup var redis: RedisOptions
    @Option(help: "Only what belongs to this trace id, or this W3C traceparent.") var trace: String?
    @Option(help: "Only what concerns documents whose id begins so.") var document: String?
    @Option(help: "Only streams whose name begins so: larder:changes.") var stream = ""
    @Flag(help: "What is there already, instead of what comes.") var past = false

    func validate() throws {
        guard let trace, TraceID(argument: trace) == nil else { return }
        throw ValidationError("--trace takes an id of 16 or 32 hex digits, or a traceparent.")
    }

    func run() async throws {
        let id = trace.flatMap { TraceID(argument: $0)?.hex }
        let filter = TailFilter(trace: id, document: document)
        let (stream, past) = (stream, past)
        try await redis.withRedis { client in
            let streams = TailStreams(redis: client, prefix: stream)
            if past {
                for (name, entry) in try await streams.past(filter) { filter.show(name, entry) }
            } else {
                try await streams.follow { filter.show($0, $1) }
            }
        }
    }
}
