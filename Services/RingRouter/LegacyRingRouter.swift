import ArgumentParser
import Logging
import Metrics
import Observability

/// The ring-router's options of version 0.1.0.
struct LegacyRouterOptions: ParsableArguments {
    private static let replicasOption = LegacyOption(
        "--replicas", variable: "LARDER_REPLICAS", reason: "a ring always has three copies")

    @Option(help: LegacyRouterOptions.replicasOption.help) var replicas: String?

    func warn(_ logger: Logger) { Self.replicasOption.warn(ifGiven: replicas, logger) }
}

enum LegacyRouterMetrics {
    /// Anti-entropy needs no hints, so their counter stays at zero. Queries still find the series.
    static func register() { _ = Counter(label: "larder_hints_total") }
}
