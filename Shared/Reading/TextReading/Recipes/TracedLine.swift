internal import PlainText

/// A line on its way from markup to a `RecipeLine`, with the numbers of the original lines that it came from.
struct TracedLine {
    var text: Text
    var numbers: [Int]

    init(_ text: Text, numbers: [Int] = []) {
        self.text = text
        self.numbers = numbers
    }

    func with(_ other: Text) -> TracedLine { TracedLine(other, numbers: numbers) }
}
