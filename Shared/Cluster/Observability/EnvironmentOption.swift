package import ArgumentParser
import Foundation
import Synchronization

/// The environment variables from which options take their defaults. A test can pass in its own.
///
/// A value that cannot be parsed is remembered here, because a default cannot throw while a command
/// is being built. It becomes a usage error when the options are validated, even if the command
/// line overrides it.
package final class OptionEnvironment: Sendable {
    @TaskLocal package static var current = OptionEnvironment(
        variables: ProcessInfo.processInfo.environment)

    private let variables: [String: String]
    /// Variables that could not be parsed → what they must be.
    private let malformed = Mutex<[String: String]>([:])

    package init(variables: [String: String]) {
        self.variables = variables
    }

    /// The variable's value; nil if it is unset, empty or malformed.
    package func value<Value: OptionValue>(of variable: String, as type: Value.Type = Value.self)
        -> Value?
    {
        guard let text = variables[variable], !text.isEmpty else { return nil }
        guard let value = Value(argument: text) else {
            malformed.withLock { $0[variable] = Value.expected }
            return nil
        }
        return value
    }

    /// Throws an error about the first malformed variable. It does not show the value, which may be
    /// a secret.
    package func validate() throws {
        guard let (variable, expected) = malformed.withLock({ $0.min { $0.key < $1.key } }) else {
            return
        }
        throw ValidationError("The environment variable \(variable) must be \(expected).")
    }
}

extension Option where Value: OptionValue {
    /// An option named after its property. Its default is the value of the environment variable, or
    /// else the one written here. Its help names the variable:
    ///
    ///     @Option(variable: "LARDER_ZONE", help: "What fails together with this shard.")
    ///     var zone = "a"
    ///
    /// A command that uses it must include ``CommonOptions`` as an option group, or call
    /// ``OptionEnvironment/validate()`` itself.
    package init(wrappedValue: Value, variable: String, help: String, valueName: String? = nil) {
        self.init(
            wrappedValue: OptionEnvironment.current.value(of: variable) ?? wrappedValue,
            help: ArgumentHelp("\(help) [\(variable)]", valueName: valueName))
    }
}
