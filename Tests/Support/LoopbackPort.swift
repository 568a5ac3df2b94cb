import Foundation
import Synchronization

/// Finds TCP ports on 127.0.0.1.
package enum LoopbackPort {
    private static let blockPorts = 100
    /// What is left of the block that this process has claimed last.
    private static let left = Mutex(0..<0)

    /// Returns a port on which nobody listens, and which no test gets again, in whatever process:
    /// its server may not listen yet, or be down for a while. The scripts' ports, from 20,000, are
    /// left out, and so are those for outgoing connections.
    package static func free() throws -> Int {
        try left.withLock { left in
            while true {
                if left.isEmpty { left = try claimBlock() }
                if let port = left.popFirst(), isFree(port) { return port }
            }
        }
    }

    /// A process holds the first port of each of its blocks until it ends.
    private static func claimBlock() throws -> Range<Int> {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        for first in stride(from: 10_000, to: 20_000, by: blockPorts).shuffled()
        where withAddress(first, { bind(descriptor, $0, $1) == 0 }) {
            return first + 1..<first + blockPorts
        }
        close(descriptor)
        throw TestSupportError("no free port on the loopback")
    }

    package static func accepts(_ port: Int) -> Bool {
        withSocket { descriptor in withAddress(port) { connect(descriptor, $0, $1) == 0 } }
    }

    private static func isFree(_ port: Int) -> Bool {
        withSocket { descriptor in
            var yes: Int32 = 1
            setsockopt(
                descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, socklen_t(MemoryLayout<Int32>.size))
            return withAddress(port) { bind(descriptor, $0, $1) == 0 }
        }
    }

    private static func withSocket(_ body: (Int32) -> Bool) -> Bool {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        defer { close(descriptor) }
        return body(descriptor)
    }

    private static func withAddress(
        _ port: Int, _ body: (UnsafePointer<sockaddr>, socklen_t) -> Bool
    ) -> Bool {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                body($0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
    }
}
