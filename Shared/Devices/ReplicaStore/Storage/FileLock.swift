#if canImport(Glibc)
    internal import Glibc
#elseif canImport(Musl)
    internal import Musl
#else
    internal import Darwin
#endif

/// A lock on a file, which one process at a time can hold. It is released when the value goes out
/// of scope or the process ends.
package struct FileLock: ~Copyable {
    private let descriptor: Int32

    /// Returns nil if somebody else holds the lock.
    package init?(path: String) throws {
        let opened = open(path, O_CREAT | O_RDWR | O_CLOEXEC, 0o600)
        guard opened >= 0 else {
            throw DeviceError.refused(
                "data_folder", "\(path) cannot be opened: \(String(cString: strerror(errno))).")
        }
        guard flock(opened, LOCK_EX | LOCK_NB) == 0 else {
            close(opened)
            return nil
        }
        descriptor = opened
    }

    deinit {
        // Closing alone keeps the lock while a child that is just starting shares the descriptor.
        flock(descriptor, LOCK_UN)
        close(descriptor)
    }
}
