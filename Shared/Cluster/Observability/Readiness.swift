import Metrics
import Synchronization

/// What this program still needs before it can work. It is ready when nothing is missing.
package final class Readiness: Sendable {
    private struct Parts {
        var missing: [String: String] = [:]
        var impaired: [String: String] = [:]
    }

    private let parts = Mutex(Parts())

    package init() {}

    /// Records what a part of the program lacks, for people ("not connected"), or nil if it has all
    /// that it needs. The metrics tell which parts lack something.
    package func set(_ part: String, missing: String?) {
        parts.withLock { $0.missing[part] = missing }
        Gauge(label: "larder_parts_missing", dimensions: [("part", part)])
            .record(missing == nil ? 0 : 1)
    }

    /// Records a fault that lies outside this program, or nil if there is none. The program stays
    /// ready: all its copies see the same fault, and taking them all out of service would turn a
    /// partial outage into a complete one.
    package func set(_ part: String, impaired: String?) {
        parts.withLock { $0.impaired[part] = impaired }
    }

    /// Part of the program → what it lacks.
    package var missing: [String: String] { parts.withLock { $0.missing } }
    /// Part → what is wrong with it.
    package var impaired: [String: String] { parts.withLock { $0.impaired } }
    package var isReady: Bool { missing.isEmpty }
}
