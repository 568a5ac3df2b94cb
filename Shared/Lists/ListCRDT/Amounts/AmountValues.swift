/// How a count in one unit becomes a count in another: `Field.scale`.
enum UnitConversion: Equatable {
    case same, unrelated
    /// From kg to g is `finer(1000)`.
    case finer(Int64)
    case coarser(UInt64)

    init(scale: Int64) {
        self =
            scale > 1
            ? .finer(scale)
            : scale < 0 ? .coarser(scale.magnitude) : scale == 1 ? .same : .unrelated
    }

    /// Rounds down. `count` is not negative.
    func convert(_ count: Int64) -> Int64 {
        switch self {
        case .same: count
        case .unrelated: 0
        case .finer(let factor): Counter.converted(count, by: factor)
        case .coarser(let divisor): Int64(count.magnitude / divisor)
        }
    }
}

/// Identifies one change of an amount. `Field.amendedBy` has a word for each, the latest last.
struct ChangeSignature: Equatable {
    private let digits: UInt64

    init(lastIn amendedBy: Value) {
        digits =
            amendedBy.text?.withBytes { $0.reduce(0) { $1 == 0x20 ? 0 : $0 << 8 | UInt64($1) } }
            ?? 0
    }
}

/// The fields of an amount as typed values.
extension Fields {
    func conversion(from other: Fields) -> UnitConversion {
        if unit == other.unit { return .same }
        guard self[.formerUnit] ?? .null == other.unit else { return .unrelated }
        return UnitConversion(scale: self[.scale]?.integer ?? 0)
    }

    /// A counter holds no fraction or range.
    var isAmountInName: Bool { self[.scale] == .int(0) }
    var quantity: Counter { counter(.quantity) ?? .unset }
    var unit: Value { self[.unit] ?? .null }
    var isTicked: Bool { self[.checked]?.truth == true }
    var isAmountUndone: Bool { self[.amountUndone] == self[.amendedBy] ?? .null }

    /// The epoch comes second, since beginning to count anew makes one without changing the amount.
    var amended: (Stamp, Stamp) { (register(.amendedBy)?.stamp ?? .zero, quantity.epoch) }

    var tickedTarget: Int64 {
        let isNoted = register(.tickedTarget)?.stamp == register(.checked)?.stamp
        return max(0, quantity.base, (isNoted ? self[.tickedTarget]?.integer : nil) ?? 0)
    }

    var countedSince: UInt64 {
        let epoch = quantity.epoch.time
        guard let times = self[.countedSince]?.data.flatMap({ Identifier(bytes: $0) }),
            times.low == epoch
        else { return epoch }
        return min(epoch, times.high)
    }

    mutating func set(_ count: Counter, since: UInt64) {
        guard count != .unset else { return }
        overwrite(.quantity, with: count)
        let times = Identifier(high: since, low: count.epoch.time)
        overwrite(.countedSince, with: Register(stamp: count.epoch, value: .bytes(times.bytes)))
    }
}
