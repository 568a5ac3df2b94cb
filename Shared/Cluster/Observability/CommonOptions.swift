package import ArgumentParser

/// The options that all five services have. The command line takes precedence over the environment
/// variable, and that over the default.
package struct CommonOptions: ParsableArguments, Sendable {
    package static let shutdownSecondsMax = 600
    private static let redisMegabytesMin = 25

    @Option(
        variable: "LARDER_REDIS_URL", help: "Redis, which carries jobs and streams.",
        valueName: "url")
    package var redisURL: ServiceURL = "redis://127.0.0.1:6379"

    @Option(
        variable: "LARDER_REDIS_MEGABYTES",
        help:
            "The memory of a Redis with less than 256 MB: streams then keep less. 0: it has more.",
        valueName: "number")
    package var redisMegabytes = 0

    @Option(
        variable: "LARDER_REDIS_DISTANT_MILLISECONDS",
        help: "From this round-trip time to Redis on, several batches are kept in flight.",
        valueName: "number")
    package var redisDistantMilliseconds = 3

    @Option(
        variable: "LARDER_PYTHON_WORKER_NAMES",
        help:
            "Whether each job worker opens a second connection, by whose name Bull's client for Python lists it.",
        valueName: "true|false")
    package var pythonWorkerNames = true

    @Option(
        variable: "LARDER_HEALTH_LISTEN",
        help:
            "Where /healthz, /readyz and /metrics are served; port 0 takes a free one and logs it.",
        valueName: "host:port")
    package var healthListen = HostPort(host: "127.0.0.1", port: 0)

    @Option(
        variable: "LARDER_INSTANCE",
        help: "Name of this running copy, unique; if empty the role and four hex digits.",
        valueName: "name")
    package var instance = ""

    @Option(
        variable: "LARDER_MACHINE",
        help: "This machine, if it is one of several that each run all services.", valueName: "name"
    )
    package var machine = ""

    @Option(
        variable: "LARDER_MACHINES", help: "All those machines, separated by commas.",
        valueName: "names")
    package var machines = ""

    @Option(variable: "LARDER_LOG_LEVEL", help: "Least important lines to log.", valueName: "level")
    package var logLevel = LogLevel.info

    @Option(
        variable: "LARDER_LOG_FORMAT", help: "Lines for people, or a JSON object a line.",
        valueName: "format")
    package var logFormat = LogFormat.text

    @Option(
        variable: "LARDER_SHUTDOWN_SECONDS",
        help: "How long a stop may take to finish what was accepted.", valueName: "seconds")
    package var shutdownSeconds = 20

    package init() {}

    package func validate() throws {
        try OptionEnvironment.current.validate()
        guard redisMegabytes == 0 || redisMegabytes >= Self.redisMegabytesMin else {
            throw ValidationError(
                "--redis-megabytes must be 0, or \(Self.redisMegabytesMin) or more.")
        }
        guard redisDistantMilliseconds >= 0 else {
            throw ValidationError("--redis-distant-milliseconds must be 0 or more.")
        }
        guard (1...Self.shutdownSecondsMax).contains(shutdownSeconds) else {
            throw ValidationError(
                "--shutdown-seconds must be from 1 to \(Self.shutdownSecondsMax).")
        }
    }
}
