internal import ItemRules
internal import PlainText

/// A count that is followed by a size: “1, 15 oz can”, “2 * 8 oz cans”, “one 3-inch cinnamon stick”.
enum SizedAmount {
    static let inches = WordList("recipes.inch")
    private static let separators: [Text] = [
        ", ", "* ", "*", "x ", "x", "times ", "× ", "×", "- ", "-", "– ",
    ]
    private static let countMax: Int64 = 24
    /// The upper end of a range is at most so many times the lower one.
    private static let rangeFactorMax: Int64 = 5

    /// The line with its size in brackets, as a list reads it.
    static func bracketed(_ line: Text) -> Text? {
        guard let (count, rest) = count(in: line) else { return nil }
        let separated = rest.trimmed.after(any: separators)
        guard let sized = separated ?? rest.after(" "), let size = TypedNumber(sized),
            size.low >= Amount.parts
        else { return nil }
        let name: Text?
        switch separated == nil ? " " : rest.trimmed.first {
        case " ":
            // “1 14.5 can” has a size without its unit.
            let isBeforePackage =
                size.low > 5 * Amount.parts
                && ItemUnit.first(in: size.rest.trimmed)?.unit.kind == .package
            name =
                TypedItem(line) != nil
                ? nil : isBeforePackage ? size.rest.trimmed : afterInches(size.rest)
        case "-", "–":
            // “1-2 lb” is a range, and “2-16 oz cans” are two cans.
            let factor = rest.hasPrefix("- ") ? 2 : rangeFactorMax
            // “4-8 oz packages”. A range of sizes would be that of one package.
            let isOfSeveral = afterOunces(size.rest).flatMap(ItemUnit.first).map {
                $0.unit.kind == .package && !$0.unit.isSingular
            }
            guard size.low > factor * count * Amount.parts || isOfSeveral == true && count <= 6
            else { return nil }
            name = afterInches(size.rest) ?? package(size.rest) ?? afterOunces(size.rest)
        case "x", "×":
            // “7x5 inch” is the size of a dish.
            name = package(size.rest)
        default:
            name = afterInches(size.rest) ?? package(size.rest)
        }
        guard let name else { return nil }
        let written = sized.dropLast(name.count).trimmed
        return [Text(number: count), "(" + written + ")", name].phrase
    }

    /// “½ (400 g) tin tomatoes” for “½ of a 400 g tin tomatoes”. With “a” alone, that would be a range in Portuguese.
    static func partOfPackage(_ line: Text) -> Text {
        guard let (part, afterPart) = line.cut(at: " "),
            TypedNumber(part)?.high ?? .max < Amount.parts
        else { return line }
        let linked = ItemWords.linking.dropping(from: afterPart) ?? afterPart
        guard let whole = Recipe.one.dropping(from: linked) else { return line }
        // “⅓ de una cucharada”
        if ItemUnit.first(in: whole) != nil { return part + " " + whole }
        guard let size = TypedNumber(whole), let name = package(size.rest) else { return line }
        return [part, "(" + whole.dropLast(name.count).trimmed + ")", name].phrase
    }

    /// “2 x 200 g feta” for “feta, 2 x 200 g”. Behind the name, only the size would be read.
    static func movedToFront(_ line: Text) -> Text {
        let words = line.replacing("×", with: " x ").words
        guard let start = words.firstIndex(where: { $0.first?.digit != nil }), start > 0,
            let (_, rest) = count(in: Array(words[start...]).phrase),
            let sized = rest.trimmed.after("x")?.trimmed, let size = TypedNumber(sized),
            let (unit, afterUnit) = ItemUnit.first(in: size.rest.trimmed), unit.dimension != "cm",
            !words[..<start].contains(where: { $0.contains("(") })
        else { return line }
        let word = afterUnit.trimmed.split(",")[0].words.first ?? ""
        let isPackage = ItemUnit.typed(word)?.kind == .package
        let remark = isPackage ? afterUnit.trimmed.dropFirst(word.count) : afterUnit
        let amount = Array(words[start...]).phrase.dropLast(remark.count)
        let name = Array(words[..<start]).phrase.trimming { [" ", ",", ":", "-"].contains($0) }
        return amount + " " + name + remark
    }

    private static func count(in line: Text) -> (count: Int64, rest: Text)? {
        var rest = line
        if let count = rest.pop(while: { $0.digit != nil }).integer {
            return (1...countMax).contains(count) ? (count, rest) : nil
        }
        guard let number = TypedNumber(words: line), number.isCount else { return nil }
        return (number.low / Amount.parts, number.rest)
    }

    /// What follows the word or sign for inches with which the text begins.
    static func afterInches(_ text: Text) -> Text? {
        guard let (word, rest) = text.trimmed.cut(at: " "), inches.has(word.after("-") ?? word)
        else { return nil }
        return rest
    }

    private static func afterOunces(_ text: Text) -> Text? {
        guard let (unit, rest) = ItemUnit.first(in: text.trimmed), unit.one == "oz" else {
            return nil
        }
        return rest.trimmed
    }

    /// “oz can beans” has the package “can beans”.
    private static func package(_ text: Text) -> Text? {
        guard let (unit, rest) = ItemUnit.first(in: (text.after("-") ?? text).trimmed),
            unit.kind != .package, ItemUnit.first(in: rest.trimmed)?.unit.kind == .package
        else { return nil }
        return rest.trimmed
    }
}
