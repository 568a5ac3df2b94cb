package import PlainText

/// A unit of measure or a package, in the languages of the app.
package struct ItemUnit: Sendable {
    package enum Kind {
        /// It may touch its number: “500g”.
        case symbol
        /// A cup, a pinch.
        case measure
        /// A thing, which may also be part of a name: “3 can openers”.
        case package
    }

    package let kind: Kind
    /// How it is stored after an amount of at most one, and after more.
    package let one, many: Text
    /// Units of one dimension add up. `size` is how many of its smallest unit make this one.
    package let dimension: Text
    package let size: Int64
    /// Whether it was written in the singular.
    package var isSingular = false
    /// How many of the stored unit make one of the typed: 10 for “dag”, which is stored as grams.
    package var factor: Int64 = 1

    /// The dimensions of those measures by which shops sell.
    private static let sold: Vocabulary = "pcs pint quart gallon Pfund"

    package func spelled(for parts: Int64) -> Text { parts > Amount.parts ? many : one }

    /// Whether a number means as much in both: “can” and “cans”.
    package func counts(as other: ItemUnit) -> Bool {
        size == other.size && dimension == other.dimension
    }

    /// So many of this unit, in a finer one of the same dimension.
    package func converting(_ count: Int64, to finer: ItemUnit) -> Int64 {
        count.times(size / finer.size)
    }

    /// Whether cooks measure in it, and no shop sells by it.
    package var isKitchenMeasure: Bool {
        dimension == "tsp" || dimension == "drop" || kind == .measure && !Self.sold.has(dimension)
    }

    /// Whether it counts things, such as eggs, cans or cloves.
    package var isBoughtWhole: Bool {
        size == 1 && (kind == .package || ["pcs", "clove"].contains(dimension))
    }

    /// Any text is a unit. One that is not known adds up with itself alone.
    package init(stored text: Text) {
        self =
            Self.named(text)
            ?? ItemUnit(.package, text, text, text.isEmpty ? "pcs" : Stem.of(text), 1)
    }

    /// - Parameter text: a key of `units` in `words.json`: “tbsp”, “10*g” or “verre|verres”.
    init(storedAs text: Text) {
        let (count, name) = text.cut(at: "*") ?? ("1", text)
        let (one, many) = name.cut(at: "|") ?? (name, name)
        self = Self.named(name) ?? ItemUnit(.package, one, many, one, 1)
        (isSingular, factor) = (false, count.integer ?? 1)
    }

    /// Also knows the typist's spellings.
    @inline(never) package static func typed(_ words: Text) -> ItemUnit? {
        words.count > 60 ? nil : Language.typingWords?.units[key(words)] ?? named(words)
    }

    private init(_ kind: Kind, _ one: Text, _ many: Text, _ dimension: Text, _ size: Int64) {
        (self.kind, self.one, self.many) = (kind, one, many)
        (self.dimension, self.size) = (dimension, size)
    }

    /// A capital G or M alone is no unit: “5G router”. Recipes tell T from t.
    package static func named(_ words: Text) -> ItemUnit? {
        switch words.before(".") ?? words {
        case "G", "M": nil
        case "T": known["tbsp"]
        case "t": known["tsp"]
        default: words.count > 60 ? nil : known[words] ?? known[key(words)]
        }
    }

    /// The longest unit with which the text begins.
    package static func first(in text: Text) -> (unit: ItemUnit, rest: Text)? {
        var (rest, found): (Text, (unit: ItemUnit, rest: Text)?) = (text, nil)
        for _ in 0..<4 where !rest.isEmpty {
            _ = rest.pop(while: { $0.isSpace })
            let before = rest
            var word = rest.pop { !$0.isSpace }
            if let (head, tail) = word.cut(at: "/"), tail.first?.isLetter != true { word = head }
            let end = before.dropFirst(word.count)
            let words = text.dropLast(end.count)
            if words.first?.isLetter == true, let unit = typed(words) { found = (unit, end) }
        }
        return found
    }

    /// “Prise(n)” and “Dose/n” become plurals.
    static func key(_ words: Text) -> Text {
        words.folded.mapped { [".", "(", ")", "/", ",", ":"].contains($0) ? nil : $0 }
    }

    /// The unit in which fractions of this one are counted.
    package var finer: Text? {
        switch one {
        case "kg": "g"
        case "g": "mg"
        case "l", "dl", "cl": "ml"
        case "lb": "oz"
        case "m": "cm"
        case "كغ": "غ"
        case "لتر": "مل"
        default: nil
        }
    }

    private static let known: [Text: ItemUnit] = {
        var units: [Text: ItemUnit] = [:]
        for (kind, table): (Kind, Text) in [
            (.symbol, "symbols"), (.measure, "measures"), (.package, "packages"),
        ] {
            for entry in StoredWords.all(table).lines {
                let words = entry.words.map { $0.replacing("_", with: " ") }
                guard let (spelling, meaning) = words.first.map({ $0.cut(at: "=") ?? ($0, "") })
                else { continue }
                let (one, many) = spelling.cut(at: "|") ?? (spelling, spelling)
                let (size, dimension) = meaning.cut(at: "*") ?? ("1", meaning.nonEmpty ?? one)
                var unit = ItemUnit(kind, one, many, dimension, size.integer ?? 1)
                for word in [many] + words.dropFirst() { units[key(word)] = unit }
                unit.isSingular = key(one) != key(many)
                units[key(one)] = unit
            }
        }
        return units
    }()
}
