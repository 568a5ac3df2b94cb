package import ItemRules
package import PlainText

/// Finds the words of a line that were read as its item's amount, so that a preview can mark them.
package enum AmountMark {
    private static let searchedBytesMax = 400

    /// The line in three parts, of which the second is the amount. Nil if the item has none, or if the line
    /// only implies it, as “pinch of salt” does.
    package static func parts(of line: Text, readAs draft: ItemDraft) -> [Text]? {
        let (name, amount) = draft.said
        guard let amount else { return nil }
        var rest = line.dropFirst(line.cut(at: MarkedLine(line).text)?.head.count ?? 0)
        var first: [Text]?
        while !rest.isEmpty, line.count - rest.count < searchedBytesMax {
            guard let number = TypedNumber(rest) ?? TypedNumber(words: rest) else {
                if rest.pop(while: { $0.isLetter }).isEmpty { _ = rest.popFirst() }
                continue
            }
            let after = amount.unit.isEmpty ? number.rest : afterUnit(number.rest)
            let words = rest.dropLast(after.count)
            let parts = [line.dropLast(rest.count), words, after]
            // The item's amount may be converted or scaled. Then it is the first that is no part of its
            // name. “400g tin” has only the size of its one tin.
            if number.low == amount.low { return parts }
            let isSize = name.contains("(" + words + ")")
            if first == nil, isSize || !name.contains(words) { first = parts }
            rest = after
        }
        return first
    }

    private static func afterUnit(_ text: Text) -> Text {
        var rest = text
        _ = rest.pop { $0.isSpace }
        // Emphasis or a table's cell may end right behind it.
        let words = rest.pop { !["*", "_", ";", "|", "\""].contains($0) }
        return ItemUnit.first(in: words).map { $0.rest + rest } ?? text
    }
}
