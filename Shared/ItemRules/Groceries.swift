package import PlainText

/// What people buy, as text. Catalogue.md describes the format.
package enum Groceries {
    /// In the usual order of a shop. The first line of each has its names, every other a good.
    package static let aisles: [Text] = fresh + pantry + home

    /// Words that say nothing about the aisle.
    static let ignored: Text = """
        fresh, organic, bio, vegan, big, large, small, some, more, good, cheap, sliced, grated, light, ripe, the, a, my, our, new, buy |
        fresco, fresca, bio, biológico, biológica, mais, um, uma, uns, umas, o, a, os, as, bom, boa, comprar |
        frisch, frische, frischer, frisches, bio, vegan, groß, große, klein, kleine, mager, gerieben, laktosefrei, reif, neu, neue, mehr, etwas, gute, kaufen, ein, eine, der, die, das, im, angebot |
        طازج, طازجة, عضوي, عضوية, كبير, كبيرة, صغير, صغيرة, شراء
        """

    /// No groceries, but they would be taken for some: “Küche” is not the plural of “Kuchen”.
    static let mistaken: Text = """
        baby sitter, cat sitter, card, gift card |
        cartão |
        -Küche, Fußpilz, -Kreis, füttern |
        هاتف
        """

    /// The names that a line has in one language.
    package static func names(in line: Text, _ language: Language) -> [Text] {
        line.column(language.rawValue).split(",").compactMap({ $0.trimmed.nonEmpty })
    }
}

extension Text {
    /// What stands behind that many vertical bars, up to the next.
    func column(_ number: Int) -> Text {
        var (start, end, bars) = (0, 0, 0)
        bytes.withBuffer { buffer in
            while end < buffer.count, bars < number || buffer[end] != 0x7C {
                if bars < number { start = end + 1 }
                if buffer[end] == 0x7C { bars += 1 }
                end += 1
            }
        }
        return dropLast(count - end).dropFirst(start)
    }
}
