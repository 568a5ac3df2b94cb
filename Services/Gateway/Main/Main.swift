import Gateway
import Launch

@main
enum Main {
    static func main() async { await Launch.service(GatewayCommand.self) }
}
