import CLibZMQ
import Foundation

/// Runs `body` on a new thread and returns when it has ended.
func onOwnThread(named name: String, _ body: @escaping @Sendable () -> Void) async {
    await withCheckedContinuation { continuation in
        let thread = Thread {
            body()
            continuation.resume()
        }
        thread.name = name
        thread.start()
    }
}

/// Wakes the thread that waits for sockets, from any other thread. It is a pipe, one end of which
/// is watched by the same `zmq_poll` as the sockets.
final class WakeUp: Sendable {
    private let readEnd: Int32
    private let writeEnd: Int32

    init() throws(ZeroMQError) {
        var ends: [Int32] = [0, 0]
        guard pipe(&ends) == 0 else {
            throw .unavailable("no pipe could be opened (error \(errno))")
        }
        for end in ends {
            _ = fcntl(end, F_SETFL, O_NONBLOCK)
            _ = fcntl(end, F_SETFD, FD_CLOEXEC)
        }
        (readEnd, writeEnd) = (ends[0], ends[1])
    }

    deinit {
        close(readEnd)
        close(writeEnd)
    }

    func signal() {
        var byte: UInt8 = 1
        _ = write(writeEnd, &byte, 1)  // if the pipe is full, the thread wakes anyway
    }

    /// Blocks until signalled, or until one of the sockets can be read. ZeroMQ also uses this time
    /// for the sockets' internal work, such as new connections.
    func wait(for sockets: [Socket]) {
        var items = [
            zmq_pollitem_t(socket: nil, fd: readEnd, events: Int16(ZMQ_POLLIN), revents: 0)
        ]
        for socket in sockets {
            items.append(
                zmq_pollitem_t(socket: socket.raw, fd: 0, events: Int16(ZMQ_POLLIN), revents: 0))
        }
        guard zmq_poll(&items, Int32(items.count), -1) > 0, items[0].revents != 0 else { return }
        var bytes = [UInt8](repeating: 0, count: 64)
        while read(readEnd, &bytes, bytes.count) > 0 {}
    }
}
