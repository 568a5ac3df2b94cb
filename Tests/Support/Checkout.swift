package import Foundation

/// The checkout in whose `.build` this program lies. Use it instead of `#filePath`, which names the
/// copy of a source in the build cache.
package enum Checkout {
    /// The current folder if the program lies in no checkout.
    package static let root: URL = {
        var folder = URL(filePath: CommandLine.arguments[0]).absoluteURL.standardized
        while folder.pathComponents.count > 1 {
            folder.deleteLastPathComponent()
            let manifest = folder.appending(path: "Package.swift")
            if FileManager.default.fileExists(atPath: manifest.path) { return folder }
        }
        return .currentDirectory()
    }()

    package static func file(_ path: String) -> URL { root.appending(path: path) }
}
