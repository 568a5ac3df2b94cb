/// How a neighbour repeats one request.
package struct Retries: Sendable {
    package enum Answer: Sendable {
        case unavailable
        case staleReplica
        case other
    }

    package enum Step: Sendable {
        case finish
        case waitAndRepeat
        /// The protocol's round trip after a push whose outcome was unknown. It is no failure.
        case takeNewReplica
    }

    private static let countMax = 3

    /// How often the request was repeated after a 503.
    package private(set) var count = 0
    /// Whether the last push may have been saved without the device being told.
    private var isInDoubt = false

    package init() {}

    package mutating func next(after answer: Answer) -> Step {
        defer { isInDoubt = answer == .unavailable }
        if answer == .staleReplica, isInDoubt { return .takeNewReplica }
        guard answer == .unavailable, count < Self.countMax else { return .finish }
        count += 1
        return .waitAndRepeat
    }
}
