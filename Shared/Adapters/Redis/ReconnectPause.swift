/// The pause before each attempt to reconnect. It doubles with every failure and has jitter, so
/// that many clients do not return at the same moment.
struct ReconnectPause {
    private let limits: RedisLimits
    private var failures = 0

    init(limits: RedisLimits) {
        self.limits = limits
    }

    mutating func reset() { failures = 0 }

    mutating func next(using random: inout some RandomNumberGenerator) -> Duration {
        let full = min(limits.pauseMax, limits.pauseMin * (1 << min(failures, 20)))
        failures += 1
        return full * Double.random(in: 0.5...1, using: &random)
    }
}
