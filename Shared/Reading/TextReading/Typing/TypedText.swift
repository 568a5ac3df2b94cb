package import PlainText

/// A text that is added to a list, and what the person has said about it.
package struct TypedText: Sendable {
    package let text: Text
    /// Nil if they have not said.
    package var isRecipe: Bool?
    package var corrections: [LineCorrection] = []
    /// In place of the name that a recipe's text has.
    package var recipeName: Text?
    /// For how many a recipe is bought.
    package var wantedServings: Int64?

    package init(_ text: Text, isRecipe: Bool? = nil) {
        self.text = text
        self.isRecipe = isRecipe
    }

    package init(_ json: JSON) {
        self.init(json["text"].text ?? "")
        isRecipe = json["isRecipe"].isNull ? nil : json["isRecipe"].isTrue
        corrections = LineCorrection.all(in: json["corrections"])
        recipeName = json["recipeName"].text
        wantedServings = json["wanted"].integer
    }
}
