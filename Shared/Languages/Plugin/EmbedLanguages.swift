import Foundation
import PackagePlugin

/// Generates `LanguageFiles` from the folders in `Shared/Languages`.
@main
struct EmbedLanguages: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let folder = context.package.directoryURL.appending(path: "Shared/Languages")
        let script = folder.appending(path: "embed")
        let output = context.pluginWorkDirectoryURL.appending(path: "LanguageFiles.swift")
        let files = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
            .filter { $0.hasSuffix(".json") && !$0.hasSuffix("messages.json") }.sorted()
        return [
            .buildCommand(
                displayName: "Embedding the languages", executable: URL(filePath: "/bin/sh"),
                arguments: [script.path, output.path],
                inputFiles: [script] + files.map { folder.appending(path: $0) },
                outputFiles: [output])
        ]
    }
}
