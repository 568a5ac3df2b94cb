import Launch
import SyncBatcher

@main
enum Main {
    static func main() async { await Launch.service(SyncBatcherCommand.self) }
}
