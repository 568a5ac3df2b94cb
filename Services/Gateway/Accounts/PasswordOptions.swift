package import Accounts
internal import ArgumentParser
package import Logging
internal import Observability

/// How much work the hash of a password is.
package struct PasswordOptions: ParsableArguments {
    private static let costs = 10...ScryptCost.standard.log2N

    @Option(
        variable: "LARDER_PASSWORD_COST",
        help:
            "For tests only: each step below 15, down to 10, halves the work of a password's hash.",
        valueName: "number")
    var passwordCost = ScryptCost.standard.log2N

    package init() {}

    package func validate() throws {
        guard Self.costs.contains(passwordCost) else {
            throw ValidationError(
                "--password-cost goes from \(Self.costs.lowerBound) to \(Self.costs.upperBound).")
        }
    }

    package func hasher(logger: Logger) -> PasswordHasher {
        let standard = ScryptCost.standard
        if passwordCost < standard.log2N {
            logger.warning(
                "Passwords are hashed weakly: LARDER_PASSWORD_COST is for tests only",
                metadata: ["cost": "\(passwordCost)"])
        }
        return PasswordHasher(cost: ScryptCost(log2N: passwordCost, r: standard.r, p: standard.p))
    }
}
