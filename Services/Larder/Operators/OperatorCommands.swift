import ArgumentParser

/// The commands for those who run the servers.
enum OperatorCommands {
    static let group: [any ParsableCommand.Type] = [
        DoctorCommand.self, RingCommand.self, ShardsCommand.self, JobsCommand.self,
        TailCommand.self, StudioCommand.self, BackupCommand.self,
    ]
}
