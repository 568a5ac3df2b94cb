internal import PlainText

/// Makes “- 1 bunch asparagus” of an item of YAML with the fields “name: asparagus”, “amount: 1” and “unit: bunch”.
struct FrontMatterItems {
    private typealias Field = (key: Text, value: Text)

    /// Of fields that only a program needs.
    private static let technicalKeys: Vocabulary = "id recipe plural"
    private static let emptyValues: Vocabulary = "false null none unit"

    private(set) var lines: [Text] = []
    private var fields: [Field] = []
    /// Of all items. A key that begins only one is the name of an ingredient, as in “- lemons: 3”.
    private let firstKeys: [Text]

    init(_ yaml: [Text]) {
        firstKeys = yaml.compactMap { $0.trimmed.after("- ").flatMap(Self.field)?.key }
        for index in yaml.indices {
            let next = index + 1 < yaml.count ? yaml[index + 1] : ""
            read(yaml[index], above: next)
        }
        finishItem()
    }

    private mutating func read(_ line: Text, above next: Text) {
        guard let item = line.trimmed.after("- ") else {
            guard line.first?.isSpace == true, !fields.isEmpty, let field = Self.field(line.trimmed)
            else {
                finishItem()
                return lines.append(line)
            }
            if field.value.isEmpty, next.trimmed.hasPrefix("- ") { return finishHeading() }
            return fields.append(field)
        }
        finishItem()
        if let inside = item.after("{")?.before("}") {
            fields = inside.split(", ").compactMap { Self.field($0.trimmed) }
        } else if let values = (try? JSON(parsing: item))?.elements {
            fields = values.map { ("", $0.text ?? $0.written()) }
        } else if let field = Self.field(item), isOfObject(field, above: next) {
            fields = [field]
        } else {
            lines.append(line)
        }
    }

    private func isOfObject(_ field: Field, above next: Text) -> Bool {
        let hasMoreFields = next.first?.isSpace == true && Self.field(next.trimmed) != nil
        let isRepeated = firstKeys.count { $0 == field.key } > 1 && TypedNumber(field.value) == nil
        return field.key == "title" || !field.value.isEmpty && (hasMoreFields || isRepeated)
    }

    private static func field(_ text: Text) -> Field? {
        guard let (key, value) = (text + " ").cut(at: ": "), key.words.count == 1,
            key == key.caseless
        else { return nil }
        return (key, FrontMatter.unquoted(value))
    }

    /// An item that has a list is a group.
    private mutating func finishHeading() {
        if !fields[0].value.isEmpty { lines.append("  " + fields[0].value + ":") }
        fields = []
    }

    private mutating func finishItem() {
        guard !fields.isEmpty else { return }
        if fields.count == 1, fields[0].key == "title" { return finishHeading() }
        let filled = fields.filter { !$0.value.isEmpty && !Self.emptyValues.has($0.value) }
        let telling = filled.filter { !Self.technicalKeys.has($0.key) }
        let hasName = telling.contains { RecipeSource.nameLabels.has($0.key) }
        let kept = hasName ? telling : filled
        let values = kept.map { $0.value == "true" ? $0.key : $0.value }
        let amounts = values.filter { TypedNumber($0) != nil }
        let others = values.filter { TypedNumber($0) == nil }
        let units = others.filter(Amount.isUnit)
        let words = others.filter { !Amount.isUnit($0) }.joined(", ")
        lines.append((["  -"] + amounts + units + [words]).phrase)
        fields = []
    }
}
