internal import Foundation

/// Creates and identifies the SQLite file of an account.
enum StoreFile {
    /// Creates the file if there is none, readable for its owner only. SQLite gives the files
    /// beside it the same mode.
    static func create(_ path: String) throws {
        guard !FileManager.default.fileExists(atPath: path) else { return }
        guard
            FileManager.default.createFile(
                atPath: path, contents: nil, attributes: [.posixPermissions: 0o600])
        else {
            throw DeviceError.refused("data_folder", "\(path) cannot be written.")
        }
    }

    /// Identifies the place of a file by machine id and inode. A copy of the file has another home,
    /// which is how copies are noticed.
    static func home(of path: String) throws -> String {
        let attributes = try FileManager.default.attributesOfItem(atPath: path)
        let inode = (attributes[.systemFileNumber] as? NSNumber)?.uint64Value ?? 0
        let machine = (try? String(contentsOfFile: "/etc/machine-id", encoding: .utf8)) ?? ""
        return "\(machine.trimmingCharacters(in: .whitespacesAndNewlines)):\(inode)"
    }
}
