import Foundation
import PackagePlugin

/// Generates the constant `builtCommit`, anew whenever Git's HEAD has moved.
@main
struct StampCommit: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let root = context.package.directoryURL
        let script = root.appending(path: "Shared/Cluster/Launch/stamp-commit")
        let output = context.pluginWorkDirectoryURL.appending(path: "BuiltCommit.swift")
        return [
            .buildCommand(
                displayName: "Stamping the commit", executable: URL(filePath: "/bin/sh"),
                arguments: [script.path, root.path, output.path],
                inputFiles: [script] + (try headFiles(of: root)), outputFiles: [output])
        ]
    }

    /// The files that change when HEAD moves. A source archive has none.
    private func headFiles(of root: URL) throws -> [URL] {
        var git = root.appending(path: ".git")
        var isFolder: ObjCBool = false
        guard FileManager.default.fileExists(atPath: git.path, isDirectory: &isFolder) else {
            return []
        }
        if !isFolder.boolValue {
            // In a linked worktree or a submodule, it is a file that names the folder.
            let named = try String(contentsOf: git, encoding: .utf8)
                .dropFirst("gitdir:".count).trimmingCharacters(in: .whitespacesAndNewlines)
            git = named.hasPrefix("/") ? URL(filePath: named) : root.appending(path: named)
        }
        return ["HEAD", "logs/HEAD"].map { git.appending(path: $0) }
            .filter { FileManager.default.fileExists(atPath: $0.path) }
    }
}
