import ArgumentParser
import ReplicaStore
import Ring

/// `larder ring`: shows the storage ring and which services are running.
struct RingCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ring", abstract: "Look at the ring, and resize it (operators).",
        subcommands: [
            RingStatusCommand.self, RingServersCommand.self, RingGrowCommand.self,
            RingDrainCommand.self, RingPauseCommand.self, RingResumeCommand.self,
            RingCancelCommand.self, RingEvennessCommand.self,
        ],
        defaultSubcommand: RingStatusCommand.self)
}

struct RingEvennessCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "evenness",
        abstract:
            "What the balancer makes of 3 to 32 shards in 1 to 5 zones, and what changes move.")

    func run() throws { Terminal.out(TerminalText(lines: try EvennessTable.rendered())) }
}
