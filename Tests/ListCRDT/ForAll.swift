import TestSupport
import Testing

extension SeededRandom {
    mutating func chance(_ oneIn: Int) -> Bool {
        Int.random(in: 0..<oneIn, using: &self) == 0
    }

    mutating func below(_ bound: Int) -> Int {
        Int.random(in: 0..<bound, using: &self)
    }
}

/// What a random case violates.
struct Counterexample: Error, CustomStringConvertible {
    let description: String
}

func require(_ holds: @autoclosure () throws -> Bool, _ claim: @autoclosure () -> String) throws {
    if try !holds() { throw Counterexample(description: claim()) }
}

/// How many times more cases an optimised build tries.
#if DEBUG
    let caseFactor = 1
#else
    let caseFactor = rounds(3, full: 10)
#endif

/// Tries a property on many random cases, with consecutive seeds. Stops at the first that
/// violates it, and prints how to replay that one.
func forAll(
    cases: Int, sourceLocation: SourceLocation = #_sourceLocation,
    _ property: (inout SeededRandom) throws -> Void
) {
    let first = SeededRandom.testSeed
    for seed in first..<(first + UInt64(SeededRandom.givenSeed == nil ? cases : 1)) {
        var random = SeededRandom(seed: seed)
        do {
            try property(&random)
        } catch {
            Issue.record(
                "seed \(seed): \(error); replay with LARDER_TEST_SEED=\(seed) scripts/test ListCRDT",
                sourceLocation: sourceLocation)
            return
        }
    }
}
