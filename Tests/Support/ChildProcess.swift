package import Foundation
import Synchronization

/// A process that a test starts. It ends with the test process at the latest, even when that
/// crashes.
///
/// A shell stands between the two: it holds a pipe from the test process, and kills the server when
/// the pipe closes.
///
/// Tests must not use Foundation's `Process` beside this. That learns of a child's end when a socket
/// closes, so it waits for ever if a server that starts at the same moment inherits the socket.
package final class ChildProcess: Sendable {
    private enum State: Equatable {
        case running
        case ended(status: Int32)
    }

    private let program: String
    package let processID: Int32
    private let shellID: Int32
    private let lifeline: Mutex<FileHandle?>
    private let state = Mutex(State.running)

    /// - Parameter command: begins with the program's path.
    /// - Parameter environment: variables in addition to this process's own.
    /// - Parameter log: the file to which the output is appended.
    /// - Parameter errors: another file for standard error.
    package init(
        _ command: [String], environment: [String: String] = [:], log: URL, errors: URL? = nil
    ) throws {
        program = command[0]
        let (shellID, lifeline, output) = try spawning.withLock { _ in
            let (input, output) = (try Self.pipe(), try Self.pipe())
            let shellID = try Self.spawn(
                ["/bin/sh", "-c", script, "sh", log.path, (errors ?? log).path] + command,
                environment: ProcessInfo.processInfo.environment.merging(environment) { $1 },
                input: input.read.fileDescriptor, output: output.write.fileDescriptor)
            return (shellID, input.write, output.read)
        }
        let line = String(decoding: output.availableData, as: UTF8.self)
        guard let processID = Int32(line.trimmingCharacters(in: .whitespacesAndNewlines)) else {
            throw TestSupportError("cannot start \(command)")
        }
        self.processID = processID
        self.shellID = shellID
        self.lifeline = Mutex(lifeline)
    }

    deinit { release() }

    package var isRunning: Bool { currentState == .running }

    private var currentState: State {
        state.withLock { state in
            var status: Int32 = 0
            if state == .running, waitpid(shellID, &status, WNOHANG) != 0 {
                // The shell exits with the status of its child, unless a signal ends it too.
                let signal = status & 0x7f
                state = .ended(status: signal == 0 ? status >> 8 : 128 + signal)
            }
            return state
        }
    }

    /// Waits until the process is gone.
    @discardableResult
    package func exitStatus(within limit: Duration = .seconds(20)) async throws -> Int32 {
        var status: Int32 = 0
        try await eventually(within: limit, "\(program) (process \(processID)) ends") {
            guard case .ended(let ended) = currentState else { return false }
            status = ended
            return true
        }
        release()
        return status
    }

    package func signal(_ signal: Int32) { _ = Foundation.kill(processID, signal) }

    /// Sends SIGSTOP, and returns when the process has stopped.
    package func pause() async throws {
        signal(SIGSTOP)
        try await eventually(within: .seconds(20), "process \(processID) stands still") {
            ProcessState(of: processID) == .stopped
        }
    }

    /// Sends the signal and waits until the process is gone.
    package func end(_ signal: Int32) async throws {
        self.signal(signal)
        try await exitStatus()
    }

    /// Closes the pipe, which makes the shell kill a server that still runs.
    private func release() {
        lifeline.withLock { lifeline in
            try? lifeline?.close()
            lifeline = nil
        }
    }

    private static func pipe() throws -> (read: FileHandle, write: FileHandle) {
        var ends: [Int32] = [0, 0]
        guard Foundation.pipe(&ends) == 0 else { throw TestSupportError("no pipe") }
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        return (
            FileHandle(fileDescriptor: ends[0], closeOnDealloc: true),
            FileHandle(fileDescriptor: ends[1], closeOnDealloc: true)
        )
    }

    private static func spawn(
        _ arguments: [String], environment: [String: String], input: Int32, output: Int32
    ) throws -> Int32 {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_adddup2(&actions, input, 0)
        posix_spawn_file_actions_adddup2(&actions, output, 1)
        // NIO's sockets are inherited, and a connection would stay open as long as the child runs.
        guard let closeFrom, closeFrom(&actions, 3) == 0 else {
            throw TestSupportError("cannot keep open files from a child; that needs glibc 2.34")
        }
        // A child inherits the signals that this thread blocks. A shell that blocks SIGCHLD would
        // never notice that its server has ended.
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var none = sigset_t()
        sigemptyset(&none)
        posix_spawnattr_setsigmask(&attributes, &none)
        posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK))
        var argv = arguments.map { strdup($0) } + [nil]
        var environment = environment.map { strdup("\($0)=\($1)") } + [nil]
        defer { for each in argv + environment { free(each) } }
        var processID: Int32 = 0
        let failure = posix_spawn(
            &processID, arguments[0], &actions, &attributes, &argv, &environment)
        guard failure == 0 else {
            throw TestSupportError("cannot start a shell: \(String(cString: strerror(failure)))")
        }
        return processID
    }
}

/// Allows one spawn at a time: a child made in the meantime would inherit this one's pipes.
private let spawning = Mutex(())

private typealias CloseFrom =
    @convention(c) @Sendable (UnsafeMutablePointer<posix_spawn_file_actions_t>, Int32) -> Int32

/// Swift does not import GNU's extensions.
private let closeFrom = dlsym(dlopen(nil, RTLD_LAZY), "posix_spawn_file_actions_addclosefrom_np")
    .map { unsafeBitCast($0, to: CloseFrom.self) }

private let script = """
    exec 3<&0 2>>"$2"; log=$1; shift 2
    "$@" 3<&- </dev/null >>"$log" &
    server=$!; echo $server
    { /bin/cat <&3; kill -9 $server; } >/dev/null 2>&1 &
    exec 3<&- >&-; wait $server
    """
