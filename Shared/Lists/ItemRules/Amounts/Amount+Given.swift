internal import PlainText

/// A number or a unit that is given alone refers to the amount as people say it: 2.5 l, not the 2500 ml
/// that are stored.
extension Amount {
    /// Nil if a fraction cannot have that unit.
    package func replacing(number: Int64?, unit given: String?) -> Amount? {
        if let number { return Amount(number, given ?? unit(ofTarget: number)) }
        guard let given, Text(given) != unit else { return self }
        return said.number.integer.map { Amount($0, given) }
            ?? Amount(field: said.number, unit: Text(given))
    }

    /// For 2.5 l, both 3 and 3000 mean 3 l: programs count in the stored unit. The nearer reading wins.
    package func unit(ofTarget number: Int64) -> String? {
        guard let whole, number > 0 else { return unit.nonEmpty?.string }
        guard whole.givenScale > 1 else { return whole.unit }
        let isSpoken =
            number.times(number).times(whole.givenScale) < whole.target.times(whole.target)
        return isSpoken ? whole.spoken.unit : whole.unit
    }
}

extension Counted {
    /// How many of the stored unit a number alone may stand for. Programs have always counted milligrams as such.
    package var givenScale: Int64 { unit.words == "mg" ? 1 : spoken.scale }

    /// In the stored unit. Of 2.5 l, 2 are litres and 500 are millilitres.
    package func count(taking number: Int64) -> Int64 {
        let scaled = number.times(givenScale)
        return scaled.magnitude < target.plus(givenScale).magnitude ? scaled : number
    }
}
