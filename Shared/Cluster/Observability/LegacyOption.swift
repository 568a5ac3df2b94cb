package import ArgumentParser
package import Logging

/// An option that has lost its meaning. A service accepts any value for it and logs a warning, so
/// that existing start scripts keep working.
package struct LegacyOption: Sendable {
    private let flag, variable, reason: String

    package init(_ flag: String, variable: String, reason: String) {
        self.flag = flag
        self.variable = variable
        self.reason = reason
    }

    /// Only `--help-hidden` shows it.
    package var help: ArgumentHelp {
        ArgumentHelp("Ignored: \(reason). [\(variable)]", visibility: .hidden)
    }

    /// Warns if the command line gave a `value`, or if the environment variable is set.
    package func warn(ifGiven value: String?, _ logger: Logger) {
        let inherited = OptionEnvironment.current.value(of: variable, as: String.self)
        guard value != nil || inherited != nil else { return }
        logger.warning("\(flag) and \(variable) are ignored: \(reason)")
    }
}
