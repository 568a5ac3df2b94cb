import ArgumentParser
import ReplicaStore

/// The option `--json`, and how a command reports its result.
struct ReportOptions: ParsableArguments {
    @Flag(help: "Write JSON.")
    var json = false

    /// Writes the result as JSON if `--json` was given, otherwise as text.
    func write(_ json: some Encodable, _ text: @autoclosure () -> TerminalText) throws {
        if self.json { Terminal.data(try JSONText.write(json)) } else { Terminal.out(text()) }
    }
}

/// The options of every command that uses the lists on this device.
struct DeviceOptions: ParsableArguments {
    @Option(help: "The data folder. Environment: LARDER_DATA. (default: ~/.local/share/larder)")
    var data: String?

    @OptionGroup var report: ReportOptions
    var json: Bool { report.json }

    func folder() throws -> DataFolder { try DataFolder(path: data) }

    func open() async throws -> ReplicaStore { try await ReplicaStore.current(in: folder()) }

    func write(_ json: some Encodable, _ text: @autoclosure () -> TerminalText) throws {
        try report.write(json, text())
    }
}

/// The further options of every command that works on lists, with the server or without it.
struct ListOptions: ParsableArguments {
    @OptionGroup var device: DeviceOptions

    @Flag(help: "Do not try to reach the server now.")
    var offline = false

    @Flag(help: "Do not take the beginning of a name for the name.")
    var exact = false

    func open(pulling lists: LocalCopy.Lists) async throws -> LocalCopy {
        try await LocalCopy(device, offline: offline, exact: exact, pulling: lists)
    }
}
