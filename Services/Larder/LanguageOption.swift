import ArgumentParser
import ItemRules
import PlainText

struct LanguageOption: ParsableArguments {
    private static let codes = Language.all.map(\.code.string).sorted().joined(separator: ", ")

    @Option(name: .customLong("language"), help: "The language of the items: \(codes).")
    private var tag: String?

    var chosen: Language? { .named(tag.map { Text($0) }) }

    func validate() throws {
        if tag != nil, chosen == nil {
            throw ValidationError("--language is one of \(Self.codes).")
        }
    }
}
