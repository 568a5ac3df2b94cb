import ArgumentParser
import Foundation
import Hummingbird
import Logging
import Observability
import Redis
import ReplicaStore
import ServiceLifecycle
import UnixSignals

/// `larder studio`: serves a page that shows the ring, the data, the streams and the jobs.
struct StudioCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "studio",
        abstract: "Show the ring, the data, the streams and the jobs in a browser (operators).",
        discussion: """
            Prints the page's address, and serves it until Ctrl-C. Whoever has that address can read all \
            lists. It needs no gateway, and shows whatever it can reach.
            """)

    @OptionGroup var redis: RedisOptions
    @OptionGroup var postgres: PostgresOptions
    @OptionGroup var key: OperatorKeyOptions

    @Option(
        variable: "LARDER_STUDIO_LISTEN", help: "Where to listen. Port 0 takes a free one.",
        valueName: "host:port")
    var listen = HostPort(host: "127.0.0.1", port: 0)

    @Option(
        variable: "LARDER_STUDIO_ROOT",
        help: "The folder with the page, if it is not where it was installed.", valueName: "folder")
    var studioRoot = ""

    func run() async throws {
        let client = try redis.client()
        let gate = StudioGate(listen: listen)
        let studio = Studio(redis: client, options: redis, postgres: postgres, key: key)
        let listener = HTTPListener(
            "studio",
            StudioServer(gate: gate, page: try StudioPage(root: studioRoot), studio: studio),
            configuration: .init(address: .hostname(listen.host, port: listen.port)), logger: .quiet
        )
        var services = ServiceGroupConfiguration(
            services: [client, listener], gracefulShutdownSignals: [.sigint, .sigterm],
            logger: .quiet)
        services.maximumGracefulShutdownDuration = .seconds(1)
        async let serving: Void = ServiceGroup(configuration: services).run()
        do { Terminal.out("\(gate.address(port: try await listener.boundPort()))") } catch {
            throw DeviceError.refused(
                "listen",
                "The studio cannot listen on \(listen) (\(error)). Choose another with --listen.")
        }
        try await serving
    }
}
