import Foundation

/// SplitMix64, a random number generator whose whole sequence follows from its seed.
package struct SeededRandom: RandomNumberGenerator, Sendable, CustomStringConvertible {
    package let seed: UInt64
    private var state: UInt64

    package init(seed: UInt64) {
        self.seed = seed
        state = seed
    }

    /// The seed in `LARDER_TEST_SEED`.
    package static let givenSeed = ProcessInfo.processInfo.environment["LARDER_TEST_SEED"]
        .flatMap { UInt64($0) }

    /// The seed of a test that needs only one. It is the same in every run unless one is given, and
    /// is printed at its first use.
    package static let testSeed: UInt64 = {
        let seed = givenSeed ?? 4_711
        print("seed: \(seed)")
        return seed
    }()

    /// Generators with `count` different seeds, as a test's arguments. If `LARDER_TEST_SEED` is
    /// set, only the one with that seed, which replays a failure.
    package static func some(_ count: Int) -> [SeededRandom] {
        if let givenSeed { return [SeededRandom(seed: givenSeed)] }
        return (1...UInt64(count)).map { SeededRandom(seed: $0 &* 0x2545_F491_4F6C_DD1D) }
    }

    package var description: String { "replay with LARDER_TEST_SEED=\(seed)" }

    package mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }
}
