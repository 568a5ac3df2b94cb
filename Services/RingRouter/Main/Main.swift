import Launch
import RingRouter

@main
enum Main {
    static func main() async { await Launch.service(RingRouterCommand.self) }
}
