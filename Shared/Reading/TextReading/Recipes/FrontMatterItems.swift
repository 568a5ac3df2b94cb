internal import ItemRules
internal import PlainText

/// Makes “- 1 bunch asparagus” of an item of YAML with the fields “name: asparagus”, “amount: 1” and “unit: bunch”.
struct FrontMatterItems {
    private typealias Field = (key: Text, value: Text, numbers: [Int])

    /// Of fields that only a program needs.
    private static let technicalKeys: Vocabulary = "id recipe plural category aisle"
    private static let durationKeys: Vocabulary = "timer time duration"
    private static let amountKeys: Vocabulary = "amount quantity qty"
    private static let groupKeys: Vocabulary = "group section"
    private static let emptyValues: Vocabulary = "false null none unit"

    private(set) var lines: [TracedLine] = []
    private var fields: [Field] = []
    private var group: Text?
    /// Those that begin several items. A key that begins only one is the name of an ingredient, as in “- lemons: 3”.
    private let repeatedKeys: Set<Text>
    /// Whether a title has an amount below it. Then one without any is an ingredient too, and no heading.
    private let hasTitlesAsNames: Bool

    init(_ source: [TracedLine]) {
        let yaml = source.map { $0.text }
        let firstKeys = yaml.compactMap { $0.trimmed.after("- ").flatMap { Self.field($0) }?.key }
        var seen: Set<Text> = []
        repeatedKeys = Set(firstKeys.filter { !seen.insert($0).inserted })
        hasTitlesAsNames = zip(yaml, yaml.dropFirst()).contains { line, next in
            line.trimmed.hasPrefix("- title:")
                && Self.amountKeys.has(Self.field(next.trimmed)?.key ?? "")
        }
        for index in yaml.indices {
            let next = index + 1 < yaml.count ? yaml[index + 1] : ""
            read(source[index], above: next)
        }
        finishItem()
    }

    private mutating func read(_ traced: TracedLine, above next: Text) {
        let line = traced.text
        let numbers = traced.numbers
        if let name = Self.name(in: line, above: next) {
            finishItem()
            fields = [("name", name, numbers)]
            return
        }
        guard let item = line.trimmed.after("- ") else {
            guard line.first?.isSpace == true, !fields.isEmpty,
                let field = Self.field(line.trimmed, numbers: numbers)
            else {
                finishItem()
                return lines.append(traced)
            }
            let isAboveOwnList =
                next.trimmed.hasPrefix("- ")
                && RecipeSource.indentation(of: next) >= RecipeSource.indentation(of: line)
            guard field.value.isEmpty, isAboveOwnList else {
                return fields.append(field)
            }
            finishHeading()
            if RecipeLine.methodWords.has(field.key) { lines.append(traced) }
            return
        }
        finishItem()
        let flow = FlowValue.first(in: item).flatMap { $0.rest.isEmpty ? $0.value : nil }
        if let members = flow?.members {
            fields = members.map { ($0.0, $0.1.text ?? "", numbers) }
        } else if let values = flow?.elements {
            fields = values.map { ("", $0.text ?? "", numbers) }
        } else if let field = Self.field(item), RecipeLine.methodWords.has(field.key) {
            lines.append(traced.with("  - " + field.value))
        } else if let field = Self.field(item, numbers: numbers), isOfObject(field, above: next) {
            fields = [field]
        } else {
            lines.append(traced)
        }
    }

    /// An ingredient may be a key, with its amount among the fields below it.
    private static func name(in line: Text, above next: Text) -> Text? {
        let indentation = RecipeSource.indentation(of: line)
        guard indentation > 0, RecipeSource.indentation(of: next) > indentation,
            let key = field(next.trimmed)?.key, amountKeys.has(key)
        else { return nil }
        return (line.trimmed.after("- ") ?? line.trimmed).before(":").map(FrontMatter.unquoted)
    }

    private func isOfObject(_ field: Field, above next: Text) -> Bool {
        let hasMoreFields = next.first?.isSpace == true && Self.field(next.trimmed) != nil
        let isRepeated = repeatedKeys.contains(field.key) && TypedNumber(field.value) == nil
        return field.key == "title" || hasMoreFields || !field.value.isEmpty && isRepeated
    }

    private static func field(_ text: Text, numbers: [Int] = []) -> Field? {
        guard let (key, value) = (text + " ").cut(at: ": "), key.words.count == 1,
            !key.beginsWithCapital
        else { return nil }
        return (key, FrontMatter.text(of: value), numbers)
    }

    private static func words(of field: Field) -> Text {
        // “timer: 10” is no amount of a step.
        if durationKeys.has(field.key) { return "(" + field.key + ": " + field.value + ")" }
        return field.value == "true" ? field.key : field.value
    }

    /// An item that has a list is a group.
    private mutating func finishHeading() {
        addHeading(fields[0])
        fields = []
    }

    private mutating func addHeading(_ field: Field) {
        guard !field.value.isEmpty else { return }
        lines.append(TracedLine("  " + field.value + ":", numbers: field.numbers))
    }

    private mutating func finishItem() {
        guard !fields.isEmpty else { return }
        let isTitleAlone = fields.count == 1 && fields[0].key == "title"
        if isTitleAlone, !hasTitlesAsNames { return finishHeading() }
        if fields.count > 1, let index = fields.firstIndex(where: { Self.groupKeys.has($0.key) }) {
            let field = fields.remove(at: index)
            if field.value != group { addHeading(field) }
            group = field.value
        }
        let filled = fields.filter { !$0.value.isEmpty && !Self.emptyValues.has($0.value) }
        let telling = filled.filter { !Self.technicalKeys.has($0.key) }
        let hasName = telling.contains { RecipeSource.nameLabels.has($0.key) }
        let kept = hasName ? telling : filled
        let values = kept.map(Self.words)
        // A name may begin with a size, as “10-oz bass” does.
        let hasPlainAmount = values.contains(where: RecipeLine.isAmount)
        let isAmount = hasPlainAmount ? RecipeLine.isAmount : { TypedNumber($0) != nil }
        let amounts = values.filter(isAmount)
        let others = values.filter { !isAmount($0) }
        let units = others.filter(Amount.isUnit)
        let words = others.filter { !Amount.isUnit($0) }.joined(", ").replacing(", (", with: " (")
        // A form may leave items without a name and with the amount 0.
        let isBlank = values.allSatisfy { $0 == "0" }
        let item = (["  -"] + amounts + units + [words]).phrase
        if !isBlank { lines.append(TracedLine(item, numbers: kept.flatMap { $0.numbers })) }
        fields = []
    }
}
