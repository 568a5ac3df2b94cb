import Launch
import StorageReplica

@main
enum Main {
    static func main() async { await Launch.service(StorageReplicaCommand.self) }
}
