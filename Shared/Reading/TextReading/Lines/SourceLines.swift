package import PlainText

/// The lines of a text as the person wrote them, and what each is taken for.
///
/// Every line begins as left out. The code that stores a line's words claims it at the same moment. So a
/// rule that drops a line needs no bookkeeping, and cannot hide the loss: the preview shows the line as left
/// out, and the command line and the API report it.
package struct SourceLines: Sendable {
    /// With the person's edits, and with the blank lines. The line with the number 1 comes first.
    package private(set) var texts: [Text]
    /// Raw values, because each further type of array adds to what browsers download.
    private var labels: [UInt8]
    private var chosenLabels: [UInt8]
    package private(set) var isEdited = false

    /// Of several corrections of one line, the last counts.
    @inline(never) package init(_ lines: [Text] = [], corrections: [LineCorrection] = []) {
        texts = lines
        labels = Array(repeating: LineLabel.leftOut.rawValue, count: lines.count)
        chosenLabels = Array(repeating: .max, count: lines.count)
        for correction in corrections where has(correction.number) {
            let index = correction.number - 1
            chosenLabels[index] = correction.label?.rawValue ?? chosenLabels[index]
            if let words = correction.words {
                texts[index] = words.lines.phrase
                isEdited = true
            }
        }
    }

    package var text: Text { texts.joined("\n") }

    /// The text as a recipe keeps it. A label that the person has chosen follows its line as a comment of
    /// Markdown, and so holds when the recipe is read again: `1 whisk <!-- note -->`.
    var keptText: Text {
        texts.indices.map { index in
            chosenLabel(of: index + 1).map { texts[index] + " <!-- " + $0.word + " -->" }
                ?? texts[index]
        }.joined("\n")
    }

    /// The reverse of `keptText`.
    static func split(kept text: Text) -> (lines: [Text], labels: [LineCorrection]) {
        var lines = text.lines
        var labels: [LineCorrection] = []
        for index in lines.indices {
            guard let (line, word) = lines[index].before(" -->")?.cut(atLast: " <!-- "),
                let label = LineLabel(word: word)
            else { continue }
            lines[index] = line
            labels.append(LineCorrection(index + 1, label: label))
        }
        return (lines, labels)
    }

    /// Of the lines that are not blank.
    @inline(never) package var numbers: [Int] {
        var numbers: [Int] = []
        for index in texts.indices where !texts[index].trimmed.isEmpty { numbers.append(index + 1) }
        return numbers
    }

    @inline(never) package subscript(number: Int) -> Text { texts[number - 1] }

    package func label(of number: Int) -> LineLabel {
        LineLabel(rawValue: labels[number - 1]) ?? .leftOut
    }

    @inline(never) package func chosenLabel(of number: Int) -> LineLabel? {
        has(number) ? LineLabel(rawValue: chosenLabels[number - 1]) : nil
    }

    /// Says that the line's words are stored. Rows of structured files, such as JSON, have no lines here.
    @inline(never) package mutating func claim(_ number: Int, as label: LineLabel) {
        guard has(number), label.rawValue > labels[number - 1] else { return }
        labels[number - 1] = label.rawValue
    }

    /// For a row that only looks filled, as one with an empty checkbox does.
    package mutating func erase(_ number: Int) {
        if has(number) { texts[number - 1] = "" }
    }

    /// The numbers of the lines that are left out, except for rules and others without a letter or a digit.
    package var leftOut: [Int] {
        numbers.filter {
            label(of: $0) == .leftOut && self[$0].contains { $0.isLetter || $0.digit != nil }
        }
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
