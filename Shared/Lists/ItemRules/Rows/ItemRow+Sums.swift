internal import ListCRDT
internal import PlainText

extension ItemRow {
    /// The amount of wishes whose units convert, in the finest of their units.
    struct Sum {
        var amount: Amount
        var acquired: Int64
        var unit: ItemUnit
        /// Indices of the row's wishes.
        var members: [Int] = []

        init(_ amount: Amount, acquired: Int64 = 0) {
            (self.amount, self.acquired, unit) = (amount, acquired, ItemUnit(stored: amount.unit))
        }

        /// In parts of the smallest unit of its dimension. Nil for a range.
        var size: Int64? { amount.low == amount.high ? amount.low.times(unit.size) : nil }

        var taken: Int64 { max(0, acquired).times(Amount.parts).times(unit.size) }

        /// That size in this unit.
        func amount(of size: Int64) -> Amount {
            let parts = size / unit.size
            return Amount(low: parts, high: parts, unit: unit.spelled(for: parts))
        }

        mutating func add(_ other: Sum, asTwin: Bool = false) {
            var other = other
            if other.unit.size < unit.size {
                convert(to: other.unit)
            } else {
                other.convert(to: unit)
            }
            amount.low =
                asTwin ? max(amount.low, other.amount.low) : amount.low.plus(other.amount.low)
            amount.high =
                asTwin ? max(amount.high, other.amount.high) : amount.high.plus(other.amount.high)
            acquired = asTwin ? max(acquired, other.acquired) : acquired.plus(other.acquired)
            amount.unit = unit.spelled(for: amount.high)
            members += other.members
        }

        private mutating func convert(to finer: ItemUnit) {
            let factor = unit.size / finer.size
            (amount.low, amount.high) = (amount.low.times(factor), amount.high.times(factor))
            (acquired, unit) = (acquired.times(factor), finer)
        }
    }

    /// One for each wish that has an amount, together with its twins. A wish that was lowered to
    /// nothing still counts with what was taken of it.
    var terms: [Sum] {
        var (terms, places): ([Sum], [Text: Int]) = ([], [:])
        let hasTwins = wishes.count > 1 && wishes.contains { $0.draft.origin != nil }
        for (index, wish) in wishes.enumerated() {
            let draft = wish.draft
            guard
                let amount = draft.said.amount
                    ?? (draft.acquired == 0 ? nil : Amount(0, draft.unit))
            else { continue }
            var term = Sum(amount, acquired: draft.acquired)
            term.members = [index]
            let key =
                hasTwins && wish.identity != .zero
                ? Text(wish.identity.hex) + term.unit.dimension : nil
            if let key, let place = places[key] {
                terms[place].add(term, asTwin: true)
            } else {
                if let key { places[key] = terms.count }
                terms.append(term)
            }
        }
        return terms
    }

    /// Nobody can buy ¾ of an egg. What recipes need is added up first, and then rounded up.
    var sums: [Sum] {
        exactSums.map { exact in
            guard needsRounding(exact) else { return exact }
            var sum = exact
            sum.amount = exact.amount.roundedUp(to: Amount.parts)
            return sum
        }
    }

    var isRoundedUp: Bool { isForRecipe && exactSums.contains(where: needsRounding) }

    var isForRecipe: Bool { wishes.contains { !$0.draft.recipe.isBlank } }

    private func needsRounding(_ sum: Sum) -> Bool {
        let isWhole = sum.amount.low % Amount.parts == 0 && sum.amount.high % Amount.parts == 0
        return !isWhole && sum.unit.isBoughtWhole && isForRecipe
    }

    var exactSums: [Sum] {
        var (sums, places): ([Sum], [Text: Int]) = ([], [:])
        for term in terms {
            if let place = places[term.unit.dimension] {
                sums[place].add(term)
            } else {
                if wishes.count > 1 { places[term.unit.dimension] = sums.count }
                sums.append(term)
            }
        }
        return sums.filter { $0.amount.high > 0 }
    }
}
