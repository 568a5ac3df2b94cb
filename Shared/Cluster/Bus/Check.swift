/// What one check of the servers has found, in English, for whoever runs them.
package struct Check: Encodable, Equatable, Sendable {
    package enum State: String, Encodable, Sendable { case ok, warning, fault }

    package let name: String
    package let state: State
    package let finding: String
    /// What to do. Nil if all is well.
    package let advice: String?

    package static func ok(_ name: String, _ finding: String) -> Check {
        Check(name: name, state: .ok, finding: finding, advice: nil)
    }

    package static func warning(_ name: String, _ finding: String, _ advice: String) -> Check {
        Check(name: name, state: .warning, finding: finding, advice: advice)
    }

    package static func fault(_ name: String, _ finding: String, _ advice: String) -> Check {
        Check(name: name, state: .fault, finding: finding, advice: advice)
    }
}
