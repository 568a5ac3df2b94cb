import ArgumentParser
import LarderKit

struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Show a list live, with each change, who made it and when.",
        discussion: "Ends with Ctrl-C. Where the output is no terminal, each change is one line.")
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The list.") var list: String

    func run() async throws {
        // The news since the last sync are the first changes that it tells.
        let copy = try await LocalCopy(device, pulling: .named([]))
        let follower = try await ListFollower(copy.store, copy.list(named: list))
        let screen = WatchScreen(follower, json: device.json)
        await screen.draw()
        try await follower.run { await screen.show($0) }
    }
}
