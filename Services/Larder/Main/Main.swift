import ArgumentParser
import Larder
import Launch

@main
enum Main {
    static func main() async {
        Launch.identifyRelease()
        await LarderCommand.main()
    }
}
