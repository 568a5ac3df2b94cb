import Foundation
import ReplicaStore

/// The files of the studio's page, as `scripts/build-webapp` makes them.
struct StudioPage: Sendable {
    private static let types = [
        "index.html": "text/html; charset=utf-8", "studio.js": "text/javascript; charset=utf-8",
        "studio.css": "text/css; charset=utf-8", "icon.svg": "image/svg+xml",
    ]
    /// From the folder of the program: in the image, in a package, in `.build/release`, and
    /// after a plain `swift build`.
    private static let places = ["studio", "../share/larder/studio", "../studio", "../../studio"]

    private var files: [String: (type: String, bytes: [UInt8])] = [:]

    /// - Parameter root: empty for the folder that was installed with the program.
    init(root: String) throws {
        let program = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
        let usual = Self.places.map { program.deletingLastPathComponent().appending(path: $0) }
        let folders = root.isEmpty ? usual : [URL(filePath: root)]
        let folder = folders.first {
            FileManager.default.fileExists(atPath: $0.appending(path: "studio.js").path)
        }
        guard let folder else {
            throw DeviceError.refused(
                "no_page",
                """
                The studio's page is not in \(folders.map(\.standardized.path).joined(separator: " or ")). \
                It comes with the server; scripts/build-webapp makes it, and --studio-root names its folder.
                """)
        }
        for (name, type) in Self.types {
            files[name] = (type, [UInt8](try Data(contentsOf: folder.appending(path: name))))
        }
    }

    subscript(path: String) -> (type: String, bytes: [UInt8])? {
        files[path.isEmpty ? "index.html" : path]
    }
}
