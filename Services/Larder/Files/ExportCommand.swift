import ArgumentParser
import Foundation
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore

extension FileFormat: ExpressibleByArgument {}

struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Write a list as JSON, CSV, text or Markdown, or all lists as JSON.",
        discussion: """
            Without a list, the file has everything: also what is in the archive and in the trash, and who shares \
            it. JSON includes products and photos. `larder import` and the app read it.
            """)
    @OptionGroup var options: ListOptions
    @Argument(help: "The list. (default: all of them)") var list: String?
    @Option(help: "The form of a single list. (default: text)") var format: FileFormat?
    @Option(name: .shortAndLong, help: "The file. (default: standard output)", completion: .file())
    var output: String?

    func validate() throws {
        guard list != nil || format == nil || format == .json else {
            throw ValidationError("All lists together are written as JSON. Name one for --format.")
        }
    }

    func run() async throws {
        let copy = try await options.open(pulling: list.map { .named([$0]) } ?? .all)
        try await copy.awaitArrival(of: list)
        var lacksPhotos = false
        let text = try await text(copy) {
            let list = try await copy.withPhotos($0)
            if list.photos.count < list.usedPhotos.count { lacksPhotos = true }
            return list
        }
        try write(text)
        if list != nil, format == nil, !options.device.json,
            ["json", "csv", "md"].contains(URL(filePath: output ?? "").pathExtension.lowercased())
        {
            Terminal.err("larder: the file is plain text, whatever its name. See --format.")
        }
        // Also with --json, because the output is a file to keep.
        try await copy.staleness()?.warn()
        // A photo may be lost for good, so the rest is written.
        if lacksPhotos, !copy.offline { throw ExitCode(ExitStatus.tryAgain) }
    }

    private func write(_ text: String) throws {
        guard let output else { return Terminal.data(text) }
        do {
            try text.write(toFile: output, atomically: true, encoding: .utf8)
        } catch {
            throw DeviceError.refused("no_file", "\(output) cannot be written.")
        }
    }

    private func text(_ copy: LocalCopy, withPhotos: (FileList) async throws -> FileList)
        async throws -> String
    {
        let store = copy.store
        guard let list else {
            var lists: [FileList] = []
            for list in try await store.allLists() { lists.append(try await withPhotos(list)) }
            try await copy.warnOfWaitingEdits(in: nil)
            return try JSONText.write(FileWriter.commandLine.json(all: lists))
        }
        let id = try await copy.list(named: list)
        guard let document = try await store.document(id) else { return "" }
        guard !options.device.json, format != .json else {
            return try JSONText.write(await withPhotos(FileList(id, whole: document)).json)
        }
        let file = FileList(id, document.list)
        if format == .csv, file.settings.kind == .recipe, file.settings.note?.isEmpty == false {
            Terminal.err("larder: CSV leaves out the recipe's method. The other formats keep it.")
        }
        return FileWriter.commandLine.write([file], as: format ?? .text).string
    }
}
