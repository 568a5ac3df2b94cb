import Bridge
import Launch

@main
enum Main {
    static func main() async { await Launch.service(BridgeCommand.self) }
}
