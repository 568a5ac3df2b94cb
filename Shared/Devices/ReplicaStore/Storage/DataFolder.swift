internal import Foundation
package import ListCRDT

/// The folder that holds a person's accounts on this device: one SQLite file for each account, and
/// the id of the current one. It is made readable for its owner only.
package struct DataFolder: Sendable {
    package let path: String

    /// - Parameter path: The folder. If it is nil, `LARDER_DATA` names it, or it is
    ///   `~/.local/share/larder`.
    package init(path: String?, environment: [String: String] = ProcessInfo.processInfo.environment)
        throws
    {
        let home = environment["HOME"] ?? NSHomeDirectory()
        self.path = path ?? environment["LARDER_DATA"] ?? "\(home)/.local/share/larder"
        try FileManager.default.createDirectory(
            atPath: self.path, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }

    package func storePath(of user: UserID) -> String { "\(path)/\(user.hex).sqlite" }

    private var currentPath: String { "\(path)/current" }

    /// The user whose account the commands use, or nil if nobody is logged in.
    package var currentUser: UserID? {
        guard let text = try? String(contentsOfFile: currentPath, encoding: .utf8) else {
            return nil
        }
        return UserID(hex: text.trimmingCharacters(in: .whitespacesAndNewlines))
    }

    package func setCurrent(_ user: UserID?) throws {
        if let user {
            try user.hex.write(toFile: currentPath, atomically: true, encoding: .utf8)
        } else if FileManager.default.fileExists(atPath: currentPath) {
            try FileManager.default.removeItem(atPath: currentPath)
        }
    }

    /// Takes the lock of this name, which one process at a time can hold. Returns nil if another
    /// process still holds it after `patience`.
    func lock(_ name: String, patience: Duration) async throws -> FileLock? {
        let deadline = ContinuousClock.now + patience
        repeat {
            if let lock = try FileLock(path: "\(path)/\(name).lock") { return lock }
            try await Task.sleep(for: .milliseconds(20))
        } while ContinuousClock.now < deadline
        return nil
    }
}
