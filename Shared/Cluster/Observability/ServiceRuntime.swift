package import ArgumentParser
import Foundation
package import Logging
import Metrics
package import ServiceLifecycle
import UnixSignals

/// What `ServiceRuntime` gives a program to build its services with.
package struct ServiceContext: Sendable {
    package let identity: ServiceIdentity
    package let options: CommonOptions
    package let logger: Logger
    package let readiness: Readiness
    package let health: HealthServer
    package let registry: MetricsRegistry

    package init(
        identity: ServiceIdentity, options: CommonOptions, logger: Logger, registry: MetricsRegistry
    ) {
        self.identity = identity
        self.options = options
        self.logger = logger
        self.registry = registry
        readiness = Readiness()
        health = HealthServer(
            listen: options.healthListen, registry: registry, readiness: readiness, logger: logger)
    }
}

/// A service and its name in the log.
package struct NamedService: Sendable {
    package let name: String
    package let service: any Service

    package init(_ name: String, _ service: any Service) {
        self.name = name
        self.service = service
    }
}

/// Runs a program from start to end. It sets up logging, metrics and health, then runs the services
/// until SIGTERM or SIGINT, or until one of them fails. Then it stops them in reverse order, within
/// a limited time.
package enum ServiceRuntime {
    /// When a stop takes too long, services are cancelled. This is how long they then have to end.
    package static let cancellationGrace = Duration.seconds(2)
    /// The exit status when services had to be cut off: EX_SOFTWARE.
    package static let hungExitCode = ExitCode(70)

    /// Returns after a clean stop. Otherwise logs the reason and throws the exit status for the
    /// command.
    ///
    /// `services` are stopped from last to first, each only after all later ones have ended, so put
    /// a client before the services that use it. May be called only once in a process.
    ///
    /// - Parameter suits: which random names the instance may get.
    package static func run(
        role: String, options: CommonOptions, suits: (String) -> Bool = { _ in true },
        services: (ServiceContext) async throws -> [NamedService]
    ) async throws(ExitCode) {
        raiseDescriptorLimit()
        let context = bootstrap(
            ServiceIdentity(role: role, options: options, suits: suits), options)
        do {
            try await withTaskExecutorPreference(ServiceThread.shared) {
                let all = try await [NamedService("health", context.health)] + services(context)
                let watch = ShutdownWatch(names: all.map(\.name))
                try await run(
                    all, in: context, watch: watch, limit: .seconds(options.shutdownSeconds))
            }
        } catch let code as ExitCode {
            throw code
        } catch {
            context.logger.critical("The program failed", metadata: ["error": "\(error)"])
            throw error is ValidationError ? .validationFailure : .failure
        }
        context.logger.info("stopped")
    }

    /// Raises the limit on open files as far as this process may. Each connection needs a file
    /// descriptor, and the usual limit of 1,024 is lower than our own limits on connections.
    private static func raiseDescriptorLimit() {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else { return }
        limit.rlim_cur = limit.rlim_max
        setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
    }

    private static func bootstrap(_ identity: ServiceIdentity, _ options: CommonOptions)
        -> ServiceContext
    {
        let (level, format) = (options.logLevel.level, options.logFormat)
        LoggingSystem.bootstrap { label in
            StructuredLogHandler(label: label, identity: identity, level: level, format: format)
        }
        let registry = MetricsRegistry()
        MetricsSystem.bootstrap(registry)
        ServiceThread.shared.lag.export()
        let labels = [("role", identity.role), ("instance", identity.instance)]
        Gauge(label: "larder_instance_info", dimensions: labels).record(1)
        return ServiceContext(
            identity: identity, options: options, logger: Logger(label: identity.role),
            registry: registry)
    }

    private static func run(
        _ services: [NamedService], in context: ServiceContext, watch: ShutdownWatch,
        limit: Duration
    ) async throws {
        let watched: [any Service] = services.map {
            WatchedService(name: $0.name, service: $0.service, watch: watch)
        }
        let herald = StopHerald {
            context.readiness.set("service", missing: "stopping")
            context.logger.info("stopping")
            watch.stopping(limit: limit, grace: cancellationGrace) { name in
                context.logger.error(
                    "did not stop in time, all is cancelled",
                    metadata: ["service": "\(name)", "limit": "\(limit)"])
            } giveUp: { names in
                context.logger.critical(
                    "cut off, did not heed cancellation",
                    metadata: ["services": "\(names.joined(separator: ", "))"])
                exit(hungExitCode.rawValue)
            }
        }
        // The herald is the last service, so it is the first to be told to stop.
        var configuration = ServiceGroupConfiguration(
            services: (watched + [herald]).map {
                .init(
                    service: $0, successTerminationBehavior: .gracefullyShutdownGroup,
                    failureTerminationBehavior: .gracefullyShutdownGroup)
            },
            gracefulShutdownSignals: [.sigterm, .sigint],
            logger: Logger(label: "lifecycle", factory: silent))
        // The group cancels the services slightly later than the watch names the late one.
        // Otherwise a service that ends as soon as it is cancelled would never be named.
        configuration.maximumGracefulShutdownDuration = limit + .milliseconds(250)
        context.logger.info(
            "starting", metadata: ["process": "\(ProcessInfo.processInfo.processIdentifier)"])
        do {
            try await ServiceGroup(configuration: configuration).run()
        } catch {
            guard watch.overdue != nil else { throw error }
            context.logger.error("failed when cancelled", metadata: ["error": "\(error)"])
        }
        guard watch.overdue == nil else { throw hungExitCode }
    }

    /// Silences the service group, whose log lines would repeat ours.
    @Sendable private static func silent(_: String) -> any LogHandler { SwiftLogNoOpLogHandler() }
}

/// Tells the watch when a service has ended. A service that returns before the stop has failed.
private struct WatchedService: Service {
    let name: String
    let service: any Service
    let watch: ShutdownWatch

    func run() async throws {
        defer { watch.ended(name) }
        do {
            try await service.run()
        } catch is CancellationError where watch.isStopping {
            // It was cancelled because the stop took too long. The watch has logged which service
            // was late.
            return
        }
        if !watch.isStopping { throw ServiceEnded(name: name) }
    }
}

/// Waits for the stop to begin, and announces it.
private struct StopHerald: Service {
    let announce: @Sendable () -> Void

    func run() async throws {
        try await gracefulShutdown()
        announce()
    }
}

private struct ServiceEnded: Error, CustomStringConvertible {
    let name: String

    var description: String { "The service \(name) ended although it was not asked to." }
}
