package import ListCRDT
internal import PlainText

/// How the name and amount of one wish are written, so that `reconcileAmounts` can merge them.
extension ItemDraft {
    private static let signaturesMax = 12

    package var storedUnit: ItemUnit { ItemUnit(stored: said.amount?.unit ?? Text(unit ?? "")) }
    var signatures: [Text] { Text(amendedBy ?? "").words }
    var isUneven: Bool { (target ?? 0) <= 0 && said.amount != nil }

    mutating func rename(_ words: Text) {
        name = [(isUneven ? said.amount?.words : nil) ?? "", words].phrase.string
    }

    mutating func sign(_ author: Author) {
        let number = (Text(amendedBy ?? "") + (said.amount?.words ?? "")).bytes.reduce(
            author.person.rawValue
        ) {
            ($0 ^ $0 >> 32 ^ UInt64($1)).scattered
        }
        var words = signatures + [Text(number: Int64(number.scattered >> 48))]
        if words.count > Self.signaturesMax { words.removeFirst() }
        amendedBy = words.phrase.string
    }

    /// The changes that give it the name, the amount and the count that it had earlier.
    package func restoringAmount(of earlier: ItemDraft, by author: Author) -> [FieldChange] {
        var new = earlier
        new.amendedBy = amendedBy
        new.sign(author)
        // A count that goes on also gets what an offline device takes meanwhile.
        let keepsCount = target ?? 0 == new.target ?? 0 || new.said.amount != nil
        guard keepsCount, unit.words == new.unit.words else {
            return amending(to: new, acquired: new.acquired)
        }
        let taken = new.acquired.plus(acquired.times(-1))
        return amending(to: new) + (taken == 0 ? [] : [.add(.quantity, taken)])
    }

    /// - Parameter acquired: begins a new count with so many. Nil keeps the count if it can.
    func amending(to new: ItemDraft, acquired: Int64? = nil, isUndo: Bool = false) -> [FieldChange]
    {
        var changes: [FieldChange] = []
        if Text(name) != Text(new.name) { changes.append(.text(.name, new.name)) }
        if within != new.within { changes.append(.text(.within, new.within?.hex)) }
        let (isConverted, target) = (unit.words != new.unit.words, new.target ?? 0)
        let isAmended = isConverted || said.amount != new.said.amount
        let (from, to) = (storedUnit, new.storedUnit)
        let scale: Int64? =
            from.dimension != to.dimension
            ? nil : from.size >= to.size ? from.size / to.size : -(to.size / from.size)
        // A coarser unit could not hold what is taken.
        if let scale, scale < 0, acquired == nil, self.acquired % scale != 0, !isUneven, target > 0,
            target != self.target
        {
            var fine = new
            (fine.target, fine.unit) = (target.times(-scale), unit)
            return amending(to: fine, isUndo: isUndo)
        }
        if isConverted { changes += [.text(.unit, new.unit), .text(.formerUnit, unit)] }
        if isConverted || isAmended && (isUneven || new.isUneven) {
            changes.append(.set(.scale, (new.isUneven ? 0 : scale).map { .int($0) } ?? .null))
        }
        if isAmended {
            changes += [.text(.amendedBy, new.amendedBy), .add(.amendments, isUndo ? -1 : 1)]
            if isUndo { changes.append(.text(.amountUndone, new.amendedBy)) }
        }
        guard acquired != nil || target != self.target ?? 0 else { return changes }
        let isDropped = new.said.amount == nil && !new.isSeconding
        // A count that goes on can be joined with what others take meanwhile.
        let convertsCount = scale ?? 0 > 1 || scale ?? 0 < 0 && self.acquired == 0 && !isUneven
        if acquired == nil, !isDropped, scale == 1 || convertsCount && isConverted && !new.isUneven
        {
            return changes + [.moveTarget(target)]
        }
        let converted = scale.map { $0 < 0 ? self.acquired / -$0 : self.acquired.times($0) }
        let kept = acquired ?? (isDropped ? nil : converted) ?? 0
        return changes + [.setTarget(.quantity, target)]
            + (kept == 0 ? [] : [.add(.quantity, kept)])
    }
}
