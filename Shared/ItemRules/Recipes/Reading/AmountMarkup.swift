internal import PlainText

/// Takes the signs off an amount with which programs and hasty writers surround it.
enum AmountMarkup {
    private static let replacements: [(old: Text, new: Text)] = [
        ("ℓ", "l"), ("- ounce", "-ounce"), (" -> ", ": "), ("‑", "-"), ("\u{200B}", ""),
        (" TO ", " to "), ("cup-ish", "cup"), ("g+ ", "g "), ("m.-groß", "mittelgroß"),
        ("table spoon", "tablespoon"),
        ("tea spoon", "teaspoon"),
    ]

    static func removed(from line: Text) -> Text {
        let unquoted = line.after("\"")?.before("\"").flatMap { $0.contains("\"") ? nil : $0 }
        let replaced = replacements.reduce(unquoted ?? line) { $0.replacing($1.old, with: $1.new) }
        let steps: [(Text) -> Text] = [
            withoutBars, withPlainFraction, withoutQuestionMark, withOneDash,
            withoutOpeningBrackets, withoutSignAfterCount,
        ]
        return steps.reduce(replaced) { $1($0) }
    }

    /// “(230 g) feta”. Brackets around the whole line stay, since they say that it is optional.
    private static func withoutOpeningBrackets(_ line: Text) -> Text {
        if let inside = line.after("[")?.before("]"), !inside.contains("]"),
            TypedItem(inside) != nil
        {
            return "(" + inside + ")"
        }
        guard let (inside, rest) = line.after("(")?.cut(at: ") "),
            TypedItem(inside + " " + rest)?.amount.unit.isEmpty == false
        else { return line }
        return inside + " " + rest
    }

    /// “6, chicken thighs” and “2 * 200 g fish”
    private static func withoutSignAfterCount(_ line: Text) -> Text {
        if let (count, name) = line.cut(at: ", "), count.integer != nil,
            name.first?.isLetter == true
        {
            return count + " " + name
        }
        guard let (count, rest) = line.cut(at: " * "), count.integer != nil else { return line }
        return count + " x " + rest
    }

    /// “2 | cloves | garlic”
    private static func withoutBars(_ line: Text) -> Text {
        let cells = line.split("|").map { $0.trimmed }
        return cells.count > 1 && RecipeLine.isAmount(cells[0]) ? cells.phrase : line
    }

    /// LaTeX's “$\frac{1}{2}$”
    private static func withPlainFraction(_ line: Text) -> Text {
        guard let (head, rest) = line.cut(at: "$\\frac{"), let (above, lower) = rest.cut(at: "}{"),
            let (below, tail) = lower.cut(at: "}$")
        else { return line }
        return [head.trimmed, above + "/" + below + tail].phrase
    }

    /// “100 g? tomatoes” keeps its doubt at the end.
    private static func withoutQuestionMark(_ line: Text) -> Text {
        guard let (amount, name) = line.cut(at: "? "), RecipeLine.isAmount(amount) else {
            return line
        }
        return amount + " " + name + " (?)"
    }

    /// “45--50 ml”
    private static func withOneDash(_ line: Text) -> Text {
        guard let (low, rest) = line.cut(at: "--"), low.integer != nil, rest.first?.digit != nil
        else { return line }
        return low + "-" + rest
    }
}
