internal import Foundation

/// The Redis keys of one queue, in the layout of BullMQ v5. All begin with `bull:<queue>:`. In a
/// cluster the name stands in braces, so that they share a slot.
package struct QueueKeys: Sendable, Hashable {
    package let queue: String
    /// The beginning of all keys, including the last colon. A job's key is `base` followed by its
    /// id.
    package let base: String
    /// The name that Bull's clients give the queue.
    private let storedName: String

    /// Nil if the name is empty or contains `:`, which separates the parts of a key.
    package init?(queue: String, isInCluster: Bool = false) {
        guard !queue.isEmpty, !queue.contains(":") else { return nil }
        self.queue = queue
        storedName = isInCluster ? "{\(queue)}" : queue
        base = "bull:\(storedName):"
    }

    package var wait: String { base + "wait" }
    package var paused: String { base + "paused" }
    package var active: String { base + "active" }
    package var prioritized: String { base + "prioritized" }
    package var delayed: String { base + "delayed" }
    package var completed: String { base + "completed" }
    package var failed: String { base + "failed" }
    package var marker: String { base + "marker" }
    package var stalled: String { base + "stalled" }
    package var meta: String { base + "meta" }
    package var events: String { base + "events" }
    /// The schedules, by the time of their next job. Each has a hash of its own: this name, `:` and
    /// the schedule's id.
    package var schedules: String { base + "repeat" }

    package func job(_ id: String) -> String { base + id }
    func key(_ state: JobState) -> String { base + state.rawValue }
    func log(_ id: String) -> String { base + id + ":logs" }
    package func lock(_ id: String) -> String { base + id + ":lock" }

    /// The name of a worker's connection. Bull's dashboards count connections with such names.
    package func clientName(worker: String) -> String {
        "bull:\(Data(storedName.utf8).base64EncodedString()):w:\(worker)"
    }

    /// The name by which Bull's client for Python knows a worker instead.
    func plainClientName(worker: String) -> String { "\(base)w:\(worker)" }

    /// The keys passed to every script, in the order in which `Lua.keys` names them.
    var forScripts: [String] {
        [
            wait, paused, active, prioritized, base + "pc", delayed, completed, failed,
            marker, stalled, base + "stalled-check", meta, events, base + "id", schedules,
        ]
    }
}
