internal import TestStack

extension Report {
    /// Adds the most memory that any service of the stack has had.
    mutating func addPeakMemory(of stack: Stack, section: String) {
        let peaks = stack.layout.services.map { ProcessUse(stack.processID(of: $0) ?? 0).peakBytes }
        add(
            section: section, label: "the highest peak memory of a service",
            value: (peaks.max() ?? 0) / 1e6, unit: "MB", goal: .atMost(256))
    }
}
