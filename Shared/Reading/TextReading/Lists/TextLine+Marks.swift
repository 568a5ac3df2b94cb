internal import ListCRDT
internal import ItemRules
internal import PlainText

/// The marks that people make up. They are not those of `MarkedLine`, since exports do not escape
/// them.
extension TextLine {
    private static let bullets: [Text] = [
        "-->", "->", "=>", "-- ", "→", "➤", "►", "▶", "➡", "★", "◆", "🔹", "🔲", "o\t", "~ ", "_ ",
        "__ ", "___ ", "<li>",
    ]
    static let ticks = WordList(imports: "lines.done")
    private static let ornaments: [Unicode.Scalar] = [
        "=", "-", "*", "#", "~", "_", "+", "─", "═", "━", "—", "–", "¯", "‾", " ",
    ]

    /// - Parameter ticksInBoxes: whether the text has its ticks in boxes, so that “X” is a letter.
    package mutating func readMarks(ticksInBoxes: Bool = false) {
        guard role != .rule else { return }
        if !isMarked { readOrnaments() }
        if isHeading, isAddress { role = .leftOut }
        guard role == .item else { return }
        if !isMarked, let rest = afterBullet?.trimmed.nonEmpty {
            (text, isMarked) = (rest.after("\u{FE0F}")?.trimmed.nonEmpty ?? rest, true)
        }
        if !isBoxed, !(ticksInBoxes && text.after(any: ["x ", "X "]) != nil) { readBox() }
        readTags()
        readLastTick()
    }

    /// The tags of TaskPaper: “@done”, “@done(2027-01-03)”, “@due(2027-01-04)”. Others stay in the name.
    private mutating func readTags() {
        let parts = text.replacing("\u{A0}@", with: " @").replacing("\t@", with: " @").split(" @")
        text = parts[0]
        for part in parts.dropFirst() {
            var rest = part
            let tag = rest.pop { $0 != " " && $0 != "(" }
            let value = rest.after("(")?.cut(at: ")")
            if tag == "done" || tag == "cancelled" {
                isChecked = true
            } else if tag == "due", let date = CivilDate((value?.head ?? "").string) {
                due = date
            } else {
                text += " @" + part
                continue
            }
            text += value?.tail ?? rest
        }
    }

    /// “== Fruit ==”, “#Fruit”
    private mutating func readOrnaments() {
        let bare = text.trimming(Self.ornaments.contains)
        guard let first = text.first, bare != text, text.after(any: ["~~"])?.first?.isLetter != true
        else { return }
        if bare.isEmpty {
            role = .rule
        } else if role != .item {
            let leads = text.hasPrefix("--") || first == "#" && bare.first?.isLetter == true
            if text.hasSuffix(" #") || text.hasSuffix("##") || leads { text = bare }
        } else if first == "#" && bare.first?.isLetter == true
            || first == text.last && !InlineMarkdown(text).isStruck && !ListWords.isSentence(bare)
        {
            text = bare
            guess(.heading)
        }
    }

    /// “-> tea”, “a) tea”, “1.tea”
    private var afterBullet: Text? {
        if let rest = text.after(any: Self.bullets) { return rest }
        if let rest = text.after(any: ["-", "+", "–"]),
            rest.first == "[" || rest.first?.isLetter == true
        {
            return rest
        }
        var rest = text
        let number = rest.pop { $0.digit != nil }
        guard 1...3 ~= number.count else {
            return text.first?.isLetter == true ? text.dropFirst().after(") ") : nil
        }
        return rest.after(any: [".)", ".-", ")"])
            ?? rest.after(".").flatMap { $0.first?.isLetter == true ? $0 : nil }
    }

    /// “(x) tea”, “[ v ] tea”, “X tea”, “DONE: tea”
    private mutating func readBox() {
        let box =
            text.after("(")?.cut(at: ")") ?? text.after("[")?.cut(at: "]")
            ?? text.after("{")?.cut(at: "}")
        guard let (head, tail) = box ?? text.squeezed.cut(at: " "), tail.first != "(",
            let rest = (tail.trimmed.after("- ") ?? tail).trimmed.nonEmpty
        else { return }
        let sign = head.before(":") ?? head.trimmed
        if box == nil {
            // Not “packed lunch” or “X ray”.
            guard Self.ticks.has(sign), !rest.folded.hasPrefix("ray"),
                sign.count <= 3 || sign != head || sign == "DONE" || tail.hasPrefix("- ")
            else { return }
            isChecked = true
        } else if Self.ticks.has(sign) {
            isChecked = true
        } else if !sign.isEmpty, sign != "_" {
            guard sign.count == 1, Text("*+vV-/~oO").contains(sign) else { return }
            isChecked = Text("*+vV").contains(sign)
        }
        (text, isMarked) = (rest, true)
    }

    /// “tea ✓”, “tea (done)”, “tea - done”, “tea []”, but not “get taxes done” or “fix f()”.
    mutating func readLastTick() {
        let apart =
            text.before(")")?.cut(atLast: "(") ?? text.before("]")?.cut(atLast: "[")
            ?? text.before("}")?.cut(atLast: "{") ?? text.cut(atLast: " - ")
        guard let (head, tail) = apart ?? text.replacing("\t", with: "  ").cut(atLast: " "),
            let rest = head.trimmed.nonEmpty
        else { return }
        if apart != nil && tail.trimming({ $0 == " " || $0 == "_" }).isEmpty
            || ["☐", "□", "▢", "⬜"].contains(tail)
        {
            if tail.isEmpty, text.last != "]", head.last?.isSpace != true { return }
            text = rest
        } else if Self.ticks.has(tail.trimmed),
            apart != nil || tail.bytes.first == 0xE2 || tail == "DONE" || head.last == " "
        {
            (text, isChecked) = (rest, true)
        }
    }

    /// Moves to the notes what is no part of the name: addresses, and remarks behind a bold name or a dash.
    mutating func readAsides() {
        if let (name, rest) = text.after("**")?.cut(at: "**"),
            let more = (name.hasSuffix(":") ? rest : rest.after(any: [":", " - ", " – ", " — "]))?
                .trimmed,
            !more.isEmpty, !CellNumber.isAmount(more), !ListWords.words(name).isEmpty,
            !CellNumber.isAmount(name),
            !ListWords.isGroup(name)
        {
            let inline = InlineMarkdown(more)
            (text, notes) = (name.before(":") ?? name, [inline.text] + inline.asides)
            // “**Leeks:** 2 large”
            if more.first?.digit != nil,
                let amount = ItemDraft(line: inline.text + " " + text).said.amount
            {
                text = amount.words + " " + text
            }
        }
        readMarkdown()
        let sentence = text.cut(at: " - ").flatMap { ListWords.isSentence($0.tail) ? $0 : nil }
        if role == .item, let (name, remark) = text.cut(at: " — ") ?? sentence,
            remark.first?.isLetter == true,
            !ListWords.words(name).isEmpty, !ListWords.isGroup(name), !ListWords.hasAmount(remark)
        {
            (text, notes) = (name, [remark] + notes)
        }
        guard text.contains("://") else { return }
        let words = text.replacing(":http", with: ": http").words
        let isAddress = { (word: Text) in
            word.after(any: ["http", "<http", "(http"])?.contains("://") == true
        }
        let name = words.filter { !isAddress($0) }.phrase.trimming {
            [" ", ":", "-", "–", ","].contains($0)
        }
        if !name.isEmpty { (text, notes) = (name, notes + words.filter(isAddress)) }
    }

    /// Moves to the notes a price, and a remark that hides an amount: “rice 2 kg (brown)”.
    mutating func readTail() {
        // Not “pay Tom $20” or “glasses 1.25”.
        if let (head, tail) = text.cut(atLast: " "),
            let name =
                (head.before(":") ?? head.before(" -")
                ?? (CellNumber.isPrice(tail) && tail.contains(".") ? head : nil))?.trimmed.nonEmpty,
            CellNumber.isPrice(tail) || CellNumber.hasCents(tail)
        {
            (text, notes) = (name, [tail] + notes)
        }
        let cuts =
            [text.before(")")?.cut(atLast: " (")] + [" - ", " — "].map { text.cut(atLast: $0) }
        for case let (head, tail)? in cuts
        where !ListWords.words(head).isEmpty {
            let amount = ItemDraft(line: head).said.amount
            guard
                CellNumber.isPrice(tail)
                    || amount != nil && amount != ItemDraft(line: text).said.amount
            else { continue }
            (text, notes) = (head.trimmed, [tail] + notes)
            return
        }
    }
}
