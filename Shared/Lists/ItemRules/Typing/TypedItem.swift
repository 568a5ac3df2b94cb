package import PlainText

/// A line that has an amount: “2 kg apples” are 2 kg of “apples”. In doubt it has none.
package struct TypedItem {
    package let name: Text
    package let amount: Amount

    private static let targetMax: Int64 = 99_999
    /// A larger number without a unit is a year or a kind: “2027 calendar”, “flour 405”.
    private static let countMax: Int64 = 999
    private static let countBehindMax: Int64 = 99

    /// - Parameter line: with single spaces between its words.
    package init?(_ line: Text) {
        let words = line.hasPrefix("كيلو ") ? "1 " + line : line
        let front = Self.front(words)
        guard let found = front ?? Self.behind(line),
            !ItemWords.isSize(found.amount.unit, of: found.name, isBehind: front == nil),
            front == nil ? !ItemWords.endsInFactor(found.name) : !ItemWords.mayBeName(words)
        else { return nil }
        self = found
    }

    /// Reads a stored name, alike for every typist.
    @inline(never) static func stored(_ name: Text) -> TypedItem? {
        Language.typing(in: nil) { TypedItem(name) }
    }

    /// Whether `ItemDraft.said` finds the amount again. It does not for a fraction of a unit that only the typist knows.
    package var isStorable: Bool {
        Language.typingWords == nil || amount.whole != nil
            || Self.stored([amount.words, name].phrase)?.amount == amount
    }

    private init?(_ name: Text, _ amount: Amount) {
        guard name.contains(where: { $0.isLetter }), amount.low > 0,
            amount.whole?.target ?? amount.high / Amount.parts <= Self.targetMax
        else { return nil }
        (self.name, self.amount) = (name, amount)
    }

    // MARK: Before the name

    fileprivate static func front(_ line: Text) -> TypedItem? {
        let bare = ItemWords.roughly.dropping(from: line) ?? line
        if let number = TypedNumber(bare) {
            if number.isCount,
                let rest = number.rest.after(any: ["x ", " x ", "X ", " X ", "×", " ×"])?.trimmed
            {
                return measured(number, rest) ?? counted(number, rest, isSure: true)
            }
            guard let rest = number.rest.after(" ") else { return glued(number) }
            return measured(number, rest) ?? counted(number, rest)
        }
        guard let number = TypedNumber(words: line) else { return nil }
        let rest = number.rest.trimmed
        if let found = measured(number, rest) { return found }
        let isArticle = number.low == Amount.parts && !line.folded.hasPrefix("one ")
        return !isArticle && ItemWords.isCounted(rest.split(",")[0]) ? counted(number, rest) : nil
    }

    /// “500g flour”
    private static func glued(_ number: TypedNumber) -> TypedItem? {
        ItemUnit.first(in: number.rest)?.unit.kind == .symbol ? measured(number, number.rest) : nil
    }

    /// “2 tins of tomatoes”. What describes the unit goes behind the name: “1 (14 oz) can beans”
    /// are “beans (14 oz)”.
    private static func measured(_ number: TypedNumber, _ text: Text) -> TypedItem? {
        var (rest, details): (Text, [Text]) = (
            number.isCount ? text : text.after("de ") ?? text, []
        )
        if let (size, after) = size(rest), ItemUnit.first(in: after)?.unit.kind == .package {
            (rest, details) = (after, [size])
        }
        if let (word, after) = rest.cut(at: " "), ItemWords.sizes.has(word) {
            (rest, details) = (after, details + [word])
        }
        guard let (unit, after) = ItemUnit.first(in: rest),
            unit.kind != .package || !unit.isSingular || number.high <= Amount.parts
                || !details.isEmpty
        else { return nil }
        // No name begins with a plural: there are “cup cakes”, but “2 cups cake flour”.
        let isPlural = unit.one != unit.many && rest.dropLast(after.count).caseless == unit.many
        rest = after.trimmed
        if unit.kind != .package {
            rest = withoutEquivalent(rest)
        } else if rest.first == "(", let (size, after) = size(rest), !after.isEmpty {
            (rest, details) = (after, details + [size])
        }
        // “1 cucchiaio raso di sale”
        if let (word, after) = rest.cut(at: " "), ItemWords.sizes.typists?.ranks.has(word) == true,
            ItemWords.linking.dropping(from: after) != nil
        {
            (rest, details) = (after, details + [word])
        }
        let name = ItemWords.linking.dropping(from: rest) ?? rest
        let endsUnit = isPlural ? ItemWords.beginsSum(rest) : ItemWords.endsUnit(rest)
        // “1 lb 4 oz beef” is more than its first amount.
        guard !endsUnit, measure(name) == nil,
            name.first != "/", name.first != "+", !name.hasPrefix("mais "),
            unit.kind == .symbol || !text.dropLast(after.count).hasSuffix(",")
        else { return nil }
        let described = details.isEmpty ? name : name + " (" + details.joined(", ") + ")"
        return name.isEmpty ? nil : TypedItem(described, Amount(number, unit))
    }

    /// Leaves out the same amount in other units: “1 cup (240 ml) milk”, “100g/3½oz sugar”.
    private static func withoutEquivalent(_ text: Text) -> Text {
        var rest = text
        while let after = rest.after("/"), let end = measure(after.trimmed)?.trimmed {
            rest = measure(end)?.trimmed ?? end
        }
        guard let (inside, after) = rest.after("(")?.cut(at: ")"), !after.isEmpty else {
            return rest
        }
        let parts = inside.replacing(";", with: "/ ").split("/ ")
        let isSame = parts.allSatisfy { measure($0.trimmed)?.isEmpty == true }
        return isSame ? after.trimmed : after.trimmed + " (" + inside + ")"
    }

    /// What follows the number and the unit of measure with which the text begins.
    private static func measure(_ text: Text) -> Text? {
        guard let number = TypedNumber(text),
            let (unit, rest) = ItemUnit.first(
                in: number.rest.after(any: [" ", "-"]) ?? number.rest),
            unit.kind != .package
        else { return nil }
        return rest
    }

    /// The size of a package: “(14 oz)”, “400g”, “14-ounce”.
    private static func size(_ text: Text) -> (size: Text, rest: Text)? {
        if let (inside, rest) = text.after("(")?.cut(at: ")") { return (inside, rest.trimmed) }
        return measure(text).map { (text.dropLast($0.count), $0.trimmed) }
    }

    /// “6 eggs”, but not “60 watt bulb”.
    private static func counted(_ number: TypedNumber, _ text: Text, isSure: Bool = false)
        -> TypedItem?
    {
        var name = text
        if !number.isCount {
            name = ItemWords.fractionOf.dropping(from: name) ?? name
        }
        if text.first == "(", let (size, rest) = size(text), !rest.isEmpty {
            name = rest + " (" + size + ")"
        }
        guard let first = name.first, let word = name.words.first else { return nil }
        if let size = TypedNumber(name) {
            // “4 6-ounce fillets”, but not “2 x 4 lumber”.
            guard measure(name) != nil || size.rest.after("-")?.first?.isLetter == true else {
                return nil
            }
        } else if !isSure {
            let unit = ItemUnit.typed(word)
            let isThing = unit == nil || unit?.kind == .package || unit?.dimension == "clove"
            guard first.isLetter || ["\"", "“", "„", "«", "'"].contains(first),
                isThing || ItemWords.isCompound(name), number.high <= countMax * Amount.parts,
                !ItemWords.saysWhich(word), !ItemWords.streets.has(name.words.last ?? "")
            else { return nil }
        }
        return TypedItem(name, Amount(number, nil))
    }

    // MARK: Behind the name

    private static func behind(_ line: Text) -> TypedItem? {
        var (head, found): (Text, TypedItem?) = (line, nil)
        for _ in 0..<6 {
            guard let before = head.cut(atLast: " ")?.head else { break }
            head = before
            found = item(head, endingIn: line.dropFirst(head.count + 1)) ?? found
        }
        return found
    }

    /// “flour 500 g”, “coffee x2”, “avocados (3)”, “eggs 12”
    private static func item(_ head: Text, endingIn tail: Text) -> TypedItem? {
        let bracketed = tail.after("(")?.before(")")
        let bare = bracketed ?? tail
        let times = bare.after(any: ["x", "X", "×"])?.trimmed
        guard let number = TypedNumber(times ?? bare) else { return nil }
        var name = head
        while let short = [" ", ",", ";", ":", "،", " -", " –", " —", " ="].firstResult(name.before)
        {
            name = short
        }
        let last = name.words.last ?? ""
        guard !ItemWords.beforeNoAmount.has(last), last.last?.digit == nil || times == nil else {
            return nil
        }
        var rest = number.rest.trimmed
        let factor = rest.after(any: ["x", "X", "×"]).flatMap {
            $0.first?.isLetter == true ? nil : $0
        }
        rest = factor?.trimmed ?? rest
        guard !rest.isEmpty else {
            let isSure = (times != nil || factor != nil) && number.isCount
            let fits = number.isCount && number.low <= countBehindMax * Amount.parts
            let isCount = bracketed != nil || number.low > Amount.parts && ItemWords.isCounted(name)
            return isSure || fits && isCount ? TypedItem(name, Amount(number, nil)) : nil
        }
        guard let (unit, end) = ItemUnit.first(in: rest), end.isEmpty,
            !rest.hasSuffix(")") || rest.contains("("),
            !ItemWords.unitsOfKinds.has(rest), unit.kind == .symbol || number.rest.first == " ",
            unit.kind != .package || !unit.isSingular || number.high <= Amount.parts
        else { return nil }
        return TypedItem(name, Amount(number, unit))
    }
}

extension ItemDraft {
    /// Reads a line of an export. There an amount in our own spelling is one even where a typed
    /// one is in doubt, and a unit without a number is part of the name.
    package init(exported line: Text) {
        self.init(line: line)
        if let found = TypedItem.front(line) {
            if line == [found.amount.words, found.name].phrase { say(found.name, found.amount) }
        } else if line.hasSuffix(Text(name)) {
            self.init(name: line.squeezed.string)
        }
    }
}

extension [Text] {
    func firstResult(_ body: (Text) -> Text?) -> Text? {
        for text in self { if let result = body(text) { return result } }
        return nil
    }
}
