internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Makes a recipe of lines whose roles are known, and claims each line that it stores.
struct RecipeBuilder {
    typealias Entry = RecipeOutline.Entry

    private(set) var recipe = Recipe(name: nil)
    private(set) var method: [(text: Text, isStep: Bool)] = []

    private let entries: [Entry]
    private let hasMethodHeading: Bool
    private let nameIndex: Int?
    private var section: String?
    /// The heading of the section, until an ingredient has followed it.
    private var unusedHeading: Entry?
    private var hasSteps = false

    init(_ entries: [Entry], of source: SourceLines, hasMethodHeading: Bool) {
        self.entries = entries
        self.hasMethodHeading = hasMethodHeading
        nameIndex =
            entries.firstIndex { $0.role == .name && $0.isChosen }
            ?? entries.firstIndex { $0.role == .name }
        recipe.source = source
        let servings = RecipeServings(in: entries)
        recipe.servings = servings.count
        for index in entries.indices { read(index, hasServings: index == servings.index) }
        recipe.setMethod(method)
    }

    private mutating func claim(_ entry: Entry, as label: LineLabel) {
        for number in entry.line.numbers { recipe.source.claim(number, as: label) }
    }

    private mutating func read(_ index: Int, hasServings: Bool) {
        let entry = entries[index]
        let line = entry.line
        let headsIngredients = index + 1 < entries.count && entries[index + 1].role == .ingredient
        switch entry.role {
        case .name: readName(at: index, hasServings: hasServings)
        case .servings:
            if hasServings { claim(entry, as: .servings) }
            if !hasServings || line.words.count > 2 { keep(entry) }
        case .ingredientsHeading: readIngredientsHeading(entry, hasServings: hasServings)
        case .methodHeading:
            section = nil
            if line.isUsualHeading { claim(entry, as: .heading) }
            if hasSteps || line.words.count > 3 { keep(entry) }
        case .otherHeading where entry.isChosen: readChosenHeading(at: index)
        case .otherHeading where headsIngredients && line.mayNameGroup: beginSection(entry)
        case .otherHeading, .remarksHeading, .text:
            if headsIngredients, line.endsInColon, !entry.isChosen { section = nil }
            keep(entry)
        case .ingredient: add(entry)
        case .note: addNote(at: index)
        }
    }

    // MARK: The name and the headings

    /// Leaves the servings of “Pancakes (serves 2)” out of the name, and keeps an address as the source.
    private mutating func readName(at index: Int, hasServings: Bool) {
        let entry = entries[index]
        let line = entry.line
        guard index == nameIndex else {
            // A title may repeat the name of the front matter. One that the person has overruled is a remark.
            if entries[nameIndex ?? index].isChosen { return keep(entry) }
            if line.text == recipe.name { claim(entry, as: .name) }
            return
        }
        var name = line.written ?? line.text
        if hasServings, let head = name.before(")")?.cut(atLast: "(")?.head { name = head }
        if let link = name.words.last?.trimming({ $0 == "(" || $0 == ")" }), Recipe.isLink(link) {
            method.append((link, false))
            name = name.cut(atLast: link)?.head ?? name
        }
        if name != line.text {
            name = name.trimming { $0.isSpace || ["(", "-", "–", ":"].contains($0) }
        }
        recipe.name = name.nonEmpty ?? line.text
        claim(entry, as: .name)
    }

    private mutating func readIngredientsHeading(_ entry: Entry, hasServings: Bool) {
        if hasServings { claim(entry, as: .servings) }
        if entry.line.isUsualHeading { claim(entry, as: .heading) }
        guard unusedHeading?.isChosen != true else { return }
        section = nil
        if entry.line.words.count > 1, !hasServings, !recipe.ingredients.isEmpty {
            beginSection(entry)
        }
    }

    /// It names a section if ingredients follow. Otherwise it is a heading within the method.
    private mutating func readChosenHeading(at index: Int) {
        let entry = entries[index]
        let next = entries[(index + 1)...].first { below in
            below.role == .text
                ? below.line.isInstruction
                : below.role != .ingredientsHeading && below.role != .servings
        }
        if next?.role == .ingredient { return beginSection(entry) }
        section = nil
        method.append(((entry.line.text.before(":") ?? entry.line.text) + ":", isStep(entry)))
        claim(entry, as: .heading)
    }

    private mutating func beginSection(_ entry: Entry) {
        section = (entry.line.text.before(":") ?? entry.line.text).string
        unusedHeading = entry
    }

    // MARK: Ingredients

    private mutating func add(_ entry: Entry) {
        var draft = Recipe.ingredient(RecipeLine.withoutListMark(entry.line.text))
        draft.category = section
        recipe.ingredients.append(draft)
        recipe.lineNumbers.append(entry.line.numbers.first ?? 0)
        claim(entry, as: .item)
        if let unusedHeading, !section.isNil { claim(unusedHeading, as: .heading) }
        unusedHeading = nil
    }

    private mutating func addNote(at index: Int) {
        let entry = entries[index]
        let above = entries[..<index].last { $0.role != .note }
        guard above?.role == .ingredient, let last = recipe.ingredients.indices.last else {
            return keep(entry)
        }
        // A note with the amount in other units is scaled only if it has nothing else.
        if Recipe.measure(Text(recipe.ingredients[last].note ?? "")) == nil {
            recipe.ingredients[last].add(note: entry.line.text)
        } else {
            method.append((entry.line.whole, false))
        }
        claim(entry, as: .note)
    }

    // MARK: The method

    private mutating func keep(_ entry: Entry) {
        let line = entry.line
        let isStep = isStep(entry)
        if isStep, continuesLastStep(line) {
            method[method.count - 1].text += " " + line.whole
        } else {
            method.append((line.written ?? line.whole, isStep))
        }
        hasSteps = hasSteps || isStep
        claim(entry, as: .note)
    }

    private func isStep(_ entry: Entry) -> Bool {
        let line = entry.line
        switch entry.part {
        // “Prep time: 20 minutes”, above the first step
        case .method:
            return hasSteps || !line.isTime || line.isMarked
                || line.beginsWithVerb && !line.text.contains(":")
        case .introduction: return false
        // The steps may follow “Equipment” without a heading.
        case .remarks:
            guard !hasMethodHeading, line.isNumbered else { return false }
            return hasSteps ? method.last?.isStep == true : line.beginsWithVerb
        default:
            if hasSteps || line.isNumbered { return true }
            guard !hasMethodHeading, entry.role != .servings else { return false }
            if entry.isChosen { return !recipe.ingredients.isEmpty }
            // If the text ends with its ingredients, its method can only be above them.
            let mayStandFirst =
                line.endsInColon || line.isSentence && entries.last?.role == .ingredient
            return !line.isAside
                && (!recipe.ingredients.isEmpty || line.beginsWithVerb && mayStandFirst)
        }
    }

    private func continuesLastStep(_ line: RecipeLine) -> Bool {
        guard let last = method.last, last.isStep, last.text.count > 50, !last.text.hasSuffix(".")
        else { return false }
        return !line.startsParagraph && !line.isMarked && line.headingLevel == nil && !line.isAside
            && !line.text.beginsWithCapital
    }
}
