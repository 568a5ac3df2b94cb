internal import Foundation

/// Identifies a program, and this one among its running copies.
package struct ServiceIdentity: Hashable, Sendable {
    /// The program: `gateway`, `bridge`, …
    package let role: String
    /// Unique among running copies. Unless it was configured, it is the role and four hex digits:
    /// `gateway-4f3a`.
    package let instance: String
    /// Where each of several machines runs all services: this one, and all of them.
    package private(set) var machine: String?
    package private(set) var machines: [String]?

    /// The name of the machine. In a container it is the container's id, unless it was given a name.
    package static let host: String = {
        var name = [CChar](repeating: 0, count: 256)
        guard gethostname(&name, name.count - 1) == 0 else { return "unknown" }
        return String(decoding: name.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }()

    /// If `instance` is empty, random names are drawn until one `suits`.
    package init(role: String, instance: String = "", suits: (String) -> Bool = { _ in true }) {
        self.role = role
        var name = instance
        while name.isEmpty {
            let drawn = "\(role)-\(Self.randomSuffix())"
            if suits(drawn) { name = drawn }
        }
        self.instance = name
    }

    init(role: String, options: CommonOptions, suits: (String) -> Bool) {
        self.init(role: role, instance: options.instance, suits: suits)
        guard !options.machine.isEmpty else { return }
        machine = options.machine
        machines = options.machines.split(separator: ",").map(String.init)
    }

    private static func randomSuffix() -> String {
        let digits = String(UInt16.random(in: .min ... .max), radix: 16)
        return String(repeating: "0", count: 4 - digits.count) + digits
    }
}
