package import ListCRDT
package import PlainText

extension ItemDraft {
    /// Reads the amount in a line.
    package init(line: Text) {
        let words = line.squeezed
        self.init(name: words.string)
        guard let typed = TypedItem(words), typed.isStorable else { return }
        if let reordered = typed.withUnitFromName(of: words) {
            say(reordered.name, reordered.amount)
            return
        }
        // A fraction stays as typed only if every device knows its words.
        guard typed.amount.whole != nil || Language.typingWords != nil else { return }
        say(typed.name, typed.amount)
    }

    /// Reads a line as the add box does: its amount, and the date at its end.
    package init(typed line: Text, today: CivilDate) {
        let ending = Plan.ending(line, today: today)
        self.init(line: ending?.rest ?? line)
        (due, repetition) = (ending?.plan.due, ending?.plan.repetition)
    }

    /// What is wanted, and how much. A counter holds whole numbers, so a fraction or a range stays
    /// in the name, and is read from there.
    package var said: (name: Text, amount: Amount?) {
        let words = Text(name)
        if let target, target > 0 { return (words, Amount(target, unit)) }
        guard TypedNumber.mayBeUneven(words), let typed = TypedItem.stored(words.squeezed),
            typed.amount.whole == nil
        else {
            return (words, nil)
        }
        return (typed.name, typed.amount)
    }

    package var thing: Text { Sameness.thing(said.name) }

    /// Equal for the items of one recipe.
    package var recipeKey: Text? {
        recipe.isBlank ? nil : recipeID.map { Text($0.hex) } ?? recipe.words
    }

    /// What is still wanted of its target, at least 0.
    package var remaining: Int64? { target.map { Counted($0, unit, acquired: acquired).remaining } }

    /// As `Counted.taken`.
    package var taken: Int64 { min(target ?? acquired, acquired) }

    /// The reverse of `said`.
    package mutating func say(_ words: Text, _ amount: Amount?) {
        let whole = amount?.whole
        let before = whole == nil ? amount?.words : nil
        name = [before ?? "", words].phrase.string
        (target, unit) = whole?.target == 0 ? (nil, nil) : (whole?.target, whole?.unit)
    }

    /// Takes the note, category, shops, photo, person and dates that it lacks.
    mutating func complete(with other: ItemDraft) {
        if note.isBlank { note = other.note }
        if category.isBlank {
            category = other.category
            if !category.isBlank { isCategoryGuessed = other.isCategoryGuessed }
        }
        (time, turns) = (time ?? other.time, turns ?? other.turns)
        (assignee, due) = (assignee ?? other.assignee, due ?? other.due)
        if shops == nil { shops = other.shops }
        if photo == nil { photo = other.photo }
        if repetition == nil { (repetition, series) = (other.repetition, other.series) }
    }

    var chosenCategory: Text? { isCategoryGuessed ? nil : category.words }

    /// Whether it was added for something that was wanted already, which is no news.
    package var isSeconding: Bool { within != nil && within != origin }

    /// Without what ties it to other wishes and to its author.
    var loose: ItemDraft {
        var draft = self
        (draft.origin, draft.within, draft.author, draft.amendedBy) = (nil, nil, nil, nil)
        return draft
    }

    var texts: [(field: Field, text: String?)] {
        [
            (.name, name), (.unit, unit), (.note, note), (.category, category), (.due, due?.text),
            (.repetition, repetition?.text), (.origin, origin?.hex),
            (.shops, shops?.text), (.within, within?.hex), (.author, author?.hex),
            (.weekdays, repetition?.weekdays), (.photo, photo?.hex), (.time, usualTime?.text),
            (.rule, repetition?.exact?.text), (.progress, progressText),
            (.turns, turns?.text(on: occurrence)), (.recipe, recipe), (.recipeID, recipeID?.hex),
            (.pasted, isPasted ? "1" : nil),
            (.guessedCategory, isCategoryGuessed ? "1" : nil), (.language, language),
            (.section, section), (.aisle, aisle), (.calendarProperties, calendarProperties),
        ]
    }

    /// The fields of a new entry.
    package var changes: [FieldChange] {
        var changes = texts.compactMap { field, text in text.map { FieldChange.text(field, $0) } }
        if let assignee { changes.append(.set(.assignee, .bytes(assignee.bytes))) }
        if let target { changes.append(.setTarget(.quantity, target)) }
        if acquired > 0 { changes.append(.add(.quantity, acquired)) }
        if checked { changes.append(.set(.checked, .bool(true))) }
        return changes
    }
}
