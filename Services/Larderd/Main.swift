import ArgumentParser
import Bridge
import Gateway
import Launch
import Observability
import RingRouter
import StorageReplica
import SyncBatcher

@main
enum Main {
    static func main() async { await Launch.service(Larderd.self) }
}

/// The program `larderd`: runs one of the services.
struct Larderd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "larderd", abstract: "Runs one of Larder's services.",
        version: Release.description,
        subcommands: [
            GatewayCommand.self, SyncBatcherCommand.self, RingRouterCommand.self,
            StorageReplicaCommand.self, BridgeCommand.self,
        ])
}
