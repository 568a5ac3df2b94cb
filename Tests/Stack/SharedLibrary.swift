internal import Foundation
package import TestSupport

/// A library for `LD_PRELOAD`. A directory holds one.
package enum SharedLibrary {
    static func path(in directory: TemporaryDirectory) -> String {
        directory.file("preload.so").path
    }

    /// Compiles C, and returns the library's path.
    @discardableResult
    package static func compiled(_ source: String, in directory: TemporaryDirectory) async throws
        -> String
    {
        let (file, library) = (directory.file("preload.c"), path(in: directory))
        try source.write(to: file, atomically: true, encoding: .utf8)
        try await run(["/usr/bin/env", "clang", "-shared", "-fPIC", "-o", library, file.path])
        return library
    }
}
