package import PlainText

/// The lines of a text as the person wrote them, and what each is taken for.
///
/// Every line begins as left out. The code that stores a line's words claims it at the same moment. So a
/// rule that drops a line needs no bookkeeping, and cannot hide the loss: the preview shows the line as left
/// out, and the command line and the API report it.
package struct SourceLines: Sendable {
    /// With the person's edits, and with the blank lines. The line with the number 1 comes first.
    package private(set) var texts: [Text]
    private var labels: [LineLabel]
    private var chosenLabels: [LineLabel?]
    package private(set) var isEdited = false

    /// Of several corrections of one line, the last counts.
    package init(_ lines: [Text] = [], corrections: [LineCorrection] = []) {
        texts = lines
        labels = Array(repeating: .leftOut, count: lines.count)
        chosenLabels = Array(repeating: nil, count: lines.count)
        for correction in corrections where has(correction.number) {
            let index = correction.number - 1
            chosenLabels[index] = correction.label ?? chosenLabels[index]
            if let words = correction.words {
                texts[index] = words.lines.phrase
                isEdited = true
            }
        }
    }

    package var text: Text { texts.joined("\n") }

    /// Of the lines that are not blank.
    package var numbers: [Int] {
        texts.indices.filter { !texts[$0].trimmed.isEmpty }.map { $0 + 1 }
    }

    package subscript(number: Int) -> Text { texts[number - 1] }

    package func label(of number: Int) -> LineLabel { labels[number - 1] }

    package func chosenLabel(of number: Int) -> LineLabel? {
        has(number) ? chosenLabels[number - 1] : nil
    }

    /// Says that the line's words are stored. Rows of structured files, such as JSON, have no lines here.
    package mutating func claim(_ number: Int, as label: LineLabel) {
        guard has(number), label.rawValue > labels[number - 1].rawValue else { return }
        labels[number - 1] = label
    }

    /// For a row that only looks filled, as one with an empty checkbox does.
    package mutating func erase(_ number: Int) {
        if has(number) { texts[number - 1] = "" }
    }

    /// The lines that are left out, except for rules and other lines without a letter or a digit.
    package var leftOut: [(number: Int, text: Text)] {
        texts.indices.filter { index in
            labels[index] == .leftOut && texts[index].contains { $0.isLetter || $0.digit != nil }
        }.map { ($0 + 1, texts[$0].trimmed) }
    }

    package var json: JSON {
        .array(
            numbers.map { number in
                JSON(members: [
                    ("number", JSON(number: Int64(number))), ("text", .string(self[number])),
                    ("label", .string(label(of: number).word)),
                ])
            })
    }

    private func has(_ number: Int) -> Bool { number >= 1 && number <= texts.count }
}
