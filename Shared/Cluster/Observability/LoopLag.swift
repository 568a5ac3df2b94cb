internal import Foundation
internal import Metrics
internal import NIOCore
internal import NIOPosix
internal import Synchronization

/// Measures each iteration of the event loop, for which whatever arrives meanwhile has to wait.
final class LoopLag: NIOEventLoopMetricsDelegate {
    private let cpuNanoseconds = Atomic<Int64>(0)
    private let lag = Mutex<Metrics.Timer?>(nil)

    /// To be called once the metrics are set up.
    func export() { lag.withLock { $0 = Timer(label: "larder_event_loop_lag_seconds") } }

    /// NIO times only the tasks of an iteration. The thread's CPU time covers the sockets' handlers too.
    func processedTick(info: NIOEventLoopTickInfo) {
        var time = timespec()
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        let cpu = Int64(time.tv_sec) * 1_000_000_000 + Int64(time.tv_nsec)
        let used = cpu - cpuNanoseconds.exchange(cpu, ordering: .relaxed)
        let elapsed = (info.endTime - info.startTime).nanoseconds
        lag.withLock { $0?.recordNanoseconds(max(used, elapsed)) }
    }
}
