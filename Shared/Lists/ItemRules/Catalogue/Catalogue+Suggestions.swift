package import PlainText

extension Catalogue {
    /// Names that have a word which begins as typed, one for each good and the best first.
    package func suggestions(for typed: Text) -> [Text] {
        guard let words = Folding.words(typed).joined(" ").nonEmpty else { return [] }
        let sought = " " + words
        // For each good the place of its best name, and that name's rank.
        var places = [Int](repeating: -1, count: goods.count)
        var ranks = places
        for (place, name) in names.enumerated() where name.words.contains(sought) {
            var rank = begins(name.shown, as: typed.trimmed) ? 8 : 0
            if name.words.hasPrefix(sought) { rank += 4 }
            if goods[name.good].isCommon { rank += 2 }
            if name.words == sought { rank += 1 }
            if rank > ranks[name.good] { (places[name.good], ranks[name.good]) = (place, rank) }
        }
        var best: [Text] = []
        for rank in (0..<16).reversed() {
            for good in goods.indices where ranks[good] == rank {
                best.append(names[places[good]].shown)
            }
        }
        return best
    }

    /// With the same accents, which follow their letters in caseless text.
    private func begins(_ name: Text, as typed: Text) -> Bool {
        guard !name.hasArabicLetters else { return name.hasPrefix(typed) }
        guard let rest = name.caseless.after(typed.caseless) else { return false }
        return !(0x300...0x36F ~= rest.first?.value ?? 0)
    }
}
