/// The share of a recipe in an item's amount. Each version has the amount that its author saw: without
/// the share while that is withdrawn, and otherwise with it.
extension Fields {
    /// Replaces `Field.withdrawn` if a tick came first. It wins against true with the same stamp.
    private static var overtakenByTick: Value { .int(0) }

    package var isWithdrawn: Bool { self[.withdrawn] == .bool(true) }

    /// Whether it stays without its recipe. A mark that is a number holds only while there is a note.
    package var isKept: Bool {
        self[.kept] == .bool(true)
            || self[.kept]?.integer != nil && self[.note]?.text?.isEmpty == false
    }

    package var hasShareAmounts: Bool { ShareAmounts(self[.shareAmounts])?.describes(self) == true }

    /// Whether nothing is left of it, because it only asked for a share that is withdrawn. A count is
    /// left only within another item, for which it counts.
    var isOnlyWithdrawnShare: Bool {
        guard isWithdrawn, !isTicked, !isKept, quantity.base <= 0, !isAmountInName else {
            return false
        }
        return quantity.acquired <= 0 || self[.within]?.text == nil
    }

    /// Gives all versions the amount that they have with the latest `Field.withdrawn`.
    static func withSameShare(_ versions: [Fields]) -> [Fields] {
        guard let latest = versions.latest(in: .withdrawn) else { return versions }
        let ticker = latest.isWithdrawn ? tickerBeforeWithdrawal(among: versions) : nil
        let isWithdrawn = latest.isWithdrawn && ticker == nil
        return versions.map { given in
            var version = given
            version.showAmount(withoutShare: isWithdrawn, by: [given] + versions)
            if isWithdrawn, !given.isWithdrawn, let host = latest[.within], host != .null {
                version.restate(.within, as: host)
            }
            if let ticker, given.isWithdrawn {
                version.replace(.withdrawn, by: overtakenByTick)
                for field in [Field.recipe, .recipeID] {
                    version.replace(field, by: ticker[field] ?? .null)
                }
            }
            return version
        }
    }

    /// What is ticked stays when its recipe is taken off, also if the two have not seen each other.
    private static func tickerBeforeWithdrawal(among versions: [Fields]) -> Fields? {
        guard let ticker = versions.latest(in: .checked), ticker.isTicked else { return nil }
        let tick = ticker.register(.checked)
        return versions.contains { $0.isWithdrawn && $0.register(.checked) == tick } ? nil : ticker
    }

    /// Makes no stamp newer. The amount stays whole if none of `sources` has recorded both forms of it.
    mutating func showAmount(withoutShare: Bool, by sources: [Fields]) {
        let recorded = sources.compactMap { ShareAmounts($0[.shareAmounts]) }
        guard let amounts = recorded.first(where: { $0.describes(self) }) else { return }
        let (old, new) = (
            amounts.side(withoutShare: isWithdrawn), amounts.side(withoutShare: withoutShare)
        )
        if unit != old.unit { convert(to: old.unit, by: amounts.factor) }
        if unit != new.unit { convert(to: new.unit, by: 1) }
        if let name = new.name { replace(.name, by: name) }
        if new.isInName || old.isInName { restate(.scale, as: .int(new.isInName ? 0 : 1)) }
        var count = quantity
        count.base = new.target
        if count != quantity { overwrite(.quantity, with: count) }
    }
}

extension [Fields] {
    /// The version that has the latest value of a field.
    func latest(in field: Field) -> Fields? {
        var found: (version: Fields, register: Register)?
        for version in self {
            guard let own = version.register(field) else { continue }
            var winner = found?.register ?? own
            winner.merge(own)
            if winner != found?.register { found = (version, own) }
        }
        return found?.version
    }
}
