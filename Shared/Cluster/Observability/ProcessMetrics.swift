import Foundation

/// What the kernel reports about this process in `/proc/self`. It is read again for each request of
/// `/metrics`.
package enum ProcessMetrics {
    package struct Sample: Equatable, Sendable {
        package let cpuSeconds: Double
        package let residentBytes: Int
        package let openFiles: Int
        package let threads: Int
        /// When the process started, in seconds since 1970.
        package let startSeconds: Double

        package init(
            cpuSeconds: Double, residentBytes: Int, openFiles: Int, threads: Int,
            startSeconds: Double
        ) {
            self.cpuSeconds = cpuSeconds
            self.residentBytes = residentBytes
            self.openFiles = openFiles
            self.threads = threads
            self.startSeconds = startSeconds
        }
    }

    /// When the machine started, in seconds since 1970. It is read once, because it changes when
    /// somebody sets the clock, and the process would seem to have started again.
    private static let bootSeconds: Double = {
        let system = (try? String(contentsOfFile: "/proc/stat", encoding: .utf8)) ?? ""
        let line = system.split(separator: "\n").first { $0.hasPrefix("btime ") }
        return line.flatMap { Double($0.dropFirst("btime ".count)) } ?? 0
    }()

    /// Returns Prometheus text with the conventional names, or nothing where there is no `/proc`.
    package static func render() -> String {
        guard let stat = try? String(contentsOfFile: "/proc/self/stat", encoding: .utf8),
            let files = try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").count,
            let sample = parse(
                stat: stat, openFiles: files, ticksPerSecond: sysconf(Int32(_SC_CLK_TCK)),
                pageBytes: sysconf(Int32(_SC_PAGESIZE)), bootSeconds: bootSeconds)
        else { return "" }
        return text(sample)
    }

    /// Parses `/proc/self/stat`, as proc_pid_stat(5) describes it. Nil if it looks different.
    package static func parse(
        stat: String, openFiles: Int, ticksPerSecond: Int, pageBytes: Int, bootSeconds: Double
    ) -> Sample? {
        // Field 2 is the program's name in parentheses, which may itself contain spaces and
        // parentheses. So fields are counted from the last parenthesis.
        guard let nameEnd = stat.lastIndex(of: ")"), ticksPerSecond > 0 else { return nil }
        let fields = stat[stat.index(after: nameEnd)...].split(whereSeparator: \.isWhitespace)
        guard fields.count >= 22, let user = Int(fields[11]), let system = Int(fields[12]),
            let threads = Int(fields[17]), let start = Int(fields[19]), let pages = Int(fields[21])
        else { return nil }
        return Sample(
            cpuSeconds: Double(user + system) / Double(ticksPerSecond),
            residentBytes: pages * pageBytes,
            openFiles: openFiles, threads: threads,
            startSeconds: bootSeconds + Double(start) / Double(ticksPerSecond))
    }

    package static func text(_ sample: Sample) -> String {
        """
        # TYPE process_cpu_seconds_total counter
        process_cpu_seconds_total \(PrometheusText.number(sample.cpuSeconds))
        # TYPE process_open_fds gauge
        process_open_fds \(sample.openFiles)
        # TYPE process_resident_memory_bytes gauge
        process_resident_memory_bytes \(sample.residentBytes)
        # TYPE process_start_time_seconds gauge
        process_start_time_seconds \(PrometheusText.number(sample.startSeconds))
        # TYPE process_threads gauge
        process_threads \(sample.threads)

        """
    }
}
