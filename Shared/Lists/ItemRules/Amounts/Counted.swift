package import PlainText

/// An amount as an item stores it: whole numbers of one unit.
package struct Counted: Sendable {
    /// 0 is no amount.
    package var target: Int64
    package var unit: String?
    package var acquired: Int64

    package init(_ target: Int64, _ unit: String?, acquired: Int64 = 0) {
        (self.target, self.unit, self.acquired) = (target, unit, acquired)
    }

    package var remaining: Int64 { max(0, target.plus(acquired.times(-1))) }

    /// What people are shown as taken. Concurrent takes, or a lowered amount, can leave a count above the target.
    package var taken: Int64 { min(target, acquired) }

    /// With so many more taken, but no fewer than 0 and no more than the target.
    package func taking(_ count: Int64) -> Counted {
        Counted(target, unit, acquired: max(0, min(target, taken.plus(count))))
    }

    private static let thousands: [(large: Text, small: Text)] = [
        ("kg", "g"), ("l", "ml"), ("كغ", "غ"), ("لتر", "مل"),
    ]

    private var large: Text? { Self.thousands.first { $0.small == Text(unit ?? "") }?.large }

    /// 1.5 l for 1500 ml, unless that takes more than two decimals. `scale` of the stored unit make
    /// one of the spoken.
    package var spoken: (number: Text, unit: String?, scale: Int64) {
        // “2.5 g” is stored in milligrams, but whole grams are not.
        guard target >= 1_000, target % 10 == 0, let large = unit.words == "mg" ? "g" : large else {
            return (Text(number: target), unit, 1)
        }
        return (Self.decimal(hundredths: target / 10), large.string, 1_000)
    }

    static func decimal(hundredths: Int64) -> Text {
        let decimals = Text(number: 100 + hundredths % 100).dropFirst()
        let whole = Text(number: hundredths / 100)
        return decimals == "00" ? whole : whole + "." + (decimals.before("0") ?? decimals)
    }

    /// In the unit in which a part of it is taken: 2000 g for 2 kg.
    package var fine: Counted {
        guard let small = Self.thousands.first(where: { $0.large == Text(unit ?? "") })?.small
        else { return self }
        return Counted(target.times(1_000), small.string, acquired: acquired.times(1_000))
    }

    /// After one press of plus or minus.
    package func stepped(up: Bool) -> Counted {
        var result = target == 0 ? self : fine
        result.target = result.next(up: up)
        if let known = ItemUnit.named(Text(result.unit ?? "")), known.one != known.many {
            result.unit = known.spelled(for: result.target.times(Amount.parts)).string
        }
        return result
    }

    /// Pieces go one by one. Weights go to the next round number: by 50 g up to 200 g, by 100 g up
    /// to a kilogram, then by 500 g, and milligrams likewise. A litre has quarters, as bottles and cartons do.
    package func next(up: Bool) -> Int64 {
        let amount = max(0, target)
        guard large != nil || unit.words == "mg" else { return max(0, amount.plus(up ? 1 : -1)) }
        let below = up ? amount : max(0, amount - 1)
        let isVolume = large == "l" || large == "لتر"
        let middle: Int64 = isVolume ? 250 : 100
        let step = below < (isVolume ? 250 : 200) ? 50 : below < 1_000 ? middle : 500
        return (below / step + (up ? 1 : 0)).times(step)
    }
}
