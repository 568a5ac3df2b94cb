import ArgumentParser
import Observability
import Redis
import ReplicaStore
import Ring
import ShardStore

private let waiting = """
    The services do the work, and go on if this command ends. Exit status 75 when the change has not \
    ended within --wait; 1 when it is refused, or somebody cancels it.
    """

/// The options of the commands that begin a change.
struct ResizeOptions: ParsableArguments {
    @Flag(help: "Only show what would move.") var dryRun = false
    @OptionGroup var change: ChangeOptions
    @OptionGroup var postgres: PostgresOptions

    func run(_ resize: @escaping @Sendable (PlacementTable) throws -> PlacementTable) async throws {
        try await change.redis.withRedis { client in
            let table = try await change.redis.placement(client)
            let target: PlacementTable
            do { target = try resize(table) } catch let error as ResizingError {
                throw DeviceError.refused("not_possible", "Nothing was changed: \(error).")
            }
            guard let first = table.beginning(target) else {
                throw DeviceError.refused("not_possible", "Nothing was changed: too many shards.")
            }
            try await ChangeChecks(first: first, zones: postgres.postgresUrls).run(client)
            if dryRun {
                let plan = ChangePlan(first, from: table, to: target)
                return try change.report.write(plan, plan.text)
            }
            let begun = try await change.ask(for: .begin(first), client) {
                $0.epoch > table.epoch && $0.targetShards == target.shards
            }
            try await change.follow(begun, client)
        }
    }
}

struct RingGrowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "grow", abstract: "Add shards, on the Postgres servers that have the fewest.",
        discussion: waiting)

    @Option(help: ArgumentHelp("How many shards to add.", valueName: "number")) var shards: Int
    @OptionGroup var options: ResizeOptions

    func validate() throws {
        guard (1...Balancer.shardsMax).contains(shards) else {
            throw ValidationError("--shards must be from 1 to \(Balancer.shardsMax).")
        }
    }

    func run() async throws {
        try await options.run {
            try $0.grown(by: shards, on: options.postgres.postgresUrls.servers)
        }
    }
}

struct RingDrainCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drain",
        abstract: "Move everything off Postgres servers, and remove their shards from the ring.",
        discussion: waiting)

    @Argument(help: ArgumentHelp("As `larder ring servers` names it.", valueName: "server"))
    var servers: [ServerID]
    @OptionGroup var options: ResizeOptions

    func run() async throws { try await options.run { try $0.drained(of: servers) } }
}

extension ServerID: ExpressibleByArgument {
    package init?(argument: String) { self.init(argument) }
}

extension ChangeOptions {
    /// Asks for something about the change that is under way.
    fileprivate func steer(_ request: @escaping @Sendable (UInt64) -> ChangeRequest) async throws {
        try await redis.withRedis { client in
            guard let change = try await redis.placement(client).change else {
                throw DeviceError.refused("no_change", "No change of the ring is under way.")
            }
            let request = request(change.firstEpoch)
            let table = try await ask(for: request, client) { request.applied(to: $0) == nil }
            try await follow(table, client)
        }
    }
}

struct RingPauseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pause", abstract: "Halt the change that is under way. Lists stay in use.")

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard options.wait == 0 else { throw ValidationError("A paused change does not end.") }
    }

    func run() async throws { try await options.steer(ChangeRequest.pause) }
}

struct RingResumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume", abstract: "Go on with the change, or with --wait follow it.",
        discussion: waiting)

    @OptionGroup var options: ChangeOptions

    func run() async throws { try await options.steer(ChangeRequest.resume) }
}

struct RingCancelCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel", abstract: "Take back the change that is under way.",
        discussion: waiting)

    @OptionGroup var options: ChangeOptions

    func run() async throws { try await options.steer(ChangeRequest.cancel) }
}
