package import PlainText

/// What a line of a text is taken for. A line that serves several purposes shows the last of them.
package enum LineLabel: UInt8, CaseIterable, Sendable {
    case leftOut
    /// A step or remark of a recipe, or the note of an item.
    case note
    case heading, servings, name, item

    private static let words: [Text] = ["left out", "note", "heading", "servings", "name", "item"]

    /// As the command line prints it, and as JSON has it.
    package var word: Text { Self.words[Int(rawValue)] }

    package init?(word: Text) {
        guard let index = Self.words.firstIndex(of: word) else { return nil }
        self = Self.allCases[index]
    }
}

/// What a person has changed about one line in a preview.
package struct LineCorrection: Sendable {
    /// From 1 on.
    package let number: Int
    package let label: LineLabel?
    /// They replace the line.
    package let words: Text?
    /// Whether the line's items are to be added. People untick what they have at home.
    package let isWanted: Bool?

    package init(_ number: Int, label: LineLabel? = nil, words: Text? = nil, isWanted: Bool? = nil)
    {
        self.number = number
        self.label = label
        self.words = words
        self.isWanted = isWanted
    }

    package static func all(in json: JSON) -> [LineCorrection] {
        (json.elements ?? []).map { each in
            LineCorrection(
                Int(clamping: each["number"].integer ?? 0),
                label: each["label"].text.flatMap(LineLabel.init(word:)), words: each["words"].text,
                isWanted: each["isWanted"].isNull ? nil : each["isWanted"].isTrue)
        }
    }
}
