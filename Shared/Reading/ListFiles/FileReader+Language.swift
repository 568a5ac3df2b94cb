package import ItemRules
package import PlainText
internal import TextReading

/// A file is read in the built-in languages and one other, which its first words tell.
extension FileReader {
    private static let sampleBytes = 2_000

    /// Runs `read` in the language that was chosen, or else that of `text`, or else the typist's.
    mutating func withLanguage(of text: Text, _ read: (inout FileReader) throws(Unreadable) -> Void)
        throws(Unreadable)
    {
        let (found, first) = (Self.language(of: text), lists.count)
        // A built-in language is always read, but a browser may lack its groceries.
        let chosen = options.language ?? (found?.isBuiltIn == true ? nil : found)
        var problem: Unreadable?
        if let found { languages.append(found) }
        Language.typing(in: chosen ?? .typist) {
            do throws(Unreadable) { try read(&self) } catch { problem = error }
        }
        if let problem { throw problem }
        guard let tag = (chosen ?? .typist)?.itemTag else { return }
        for list in first..<lists.count where !lists[list].isExport {
            for index in lists[list].wishes.indices {
                lists[list].wishes[index].draft.language = tag
            }
        }
    }

    /// The language with the most `markers`. It needs two, or one in the first line, which may have headings.
    package static func language(of text: Text) -> Language? {
        var sample = Text(bytes: text.bytes.prefix(sampleBytes))
        let words = ListWords.words(sample) + ListWords.words(sample.popLine() ?? "")
        var (best, most): (Language?, Int) = (nil, 1)
        for language in Language.all {
            let count = words.count(where: Vocabulary(language.details["markers"].text ?? "").has)
            if count > most { (best, most) = (language, count) }
        }
        return best
    }
}
