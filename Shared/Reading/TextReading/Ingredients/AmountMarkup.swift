internal import ItemRules
internal import PlainText

/// Takes the signs off an amount with which programs and hasty writers surround it.
enum AmountMarkup {
    private static let replacements: [(old: Text, new: Text)] = [
        ("ℓ", "l"), ("- ounce", "-ounce"), (" -> ", ": "), ("‑", "-"), ("- to ", " to "),
        ("\u{200B}", ""),
        (" TO ", " to "), ("cup-ish", "cup"), ("g+ ", "g "), ("m.-groß", "mittelgroß"),
        ("table spoon", "tablespoon"), ("Table Spoon", "tablespoon"), ("Table spoon", "tablespoon"),
        ("Tea Spoon", "teaspoon"), ("Tea spoon", "teaspoon"), ("( ", "("),
        ("tea spoon", "teaspoon"),
    ]

    static func removed(from line: Text) -> Text {
        let unquoted = line.after("\"")?.before("\"").flatMap { $0.contains("\"") ? nil : $0 }
        let replaced = replacements.reduce(unquoted ?? line) { $0.replacing($1.old, with: $1.new) }
        let steps: [(Text) -> Text] = [
            withoutSignAfterCount, withSpaceAfterComma, withSpaceAfterUnit,
        ]
        return steps.reduce(replaced) { $1($0) }
    }

    /// Parts a number from the word before it if a unit follows, and from the food behind it. “V8 juice” stays.
    static func withSpacesAroundAmounts(_ line: Text) -> Text {
        var spaced = Text()
        var rest = line
        while !rest.isEmpty {
            spaced += rest.pop { $0.digit == nil }
            guard let number = TypedNumber(rest) else {
                spaced += rest.pop { $0.digit != nil }
                continue
            }
            let digits = rest.dropLast(number.rest.count)
            rest = number.rest
            let gap = rest.pop { $0.isSpace }
            let word = rest.pop { $0.isLetter }
            if ItemUnit.typed(word) != nil, word.count > 1 || word == "g" {
                let isGlued =
                    spaced.last?.isLetter == true || spaced.last == ")" || spaced.last == "+"
                spaced += (isGlued ? " " : "") + digits + gap + word
                let goesOn = rest.first == "(" || rest.after("+")?.first?.digit != nil
                if goesOn { spaced += " " }
            } else {
                let isFood = gap.isEmpty && spaced.isEmpty && RecipeLine.isFood(word.folded)
                spaced += digits + (isFood ? " " : gap) + word
            }
        }
        return spaced
    }

    /// “1 colher(sopa) de manteiga”. In “2 cup(s) rice”, the brackets belong to the word.
    private static func withSpaceAfterUnit(_ line: Text) -> Text {
        guard let (head, rest) = line.cut(at: "("), let number = TypedNumber(head),
            head.last?.isLetter == true, ItemUnit.typed(number.rest.trimmed) != nil,
            rest.cut(at: ")")?.head.count ?? 0 > 2
        else { return line }
        return head + " (" + rest
    }

    /// “salt,1 tsp”, as in a CSV file.
    private static func withSpaceAfterComma(_ line: Text) -> Text {
        if let (name, amount) = line.after("\"")?.cut(at: "\","),
            TypedNumber(FrontMatter.unquoted(amount)) != nil
        {
            return name + ", " + FrontMatter.unquoted(amount)
        }
        guard let (name, amount) = line.cut(at: ","), name.last?.isLetter == true,
            TypedNumber(amount) != nil,
            Recipe.firstNumber(in: name) == nil
        else { return line }
        return name + ", " + amount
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
}
