package import PlainText

/// A folder of `Shared/Languages`. Native programs embed all of its files, and a browser loads most of them.
package final class Language: Equatable, Sendable {
    package let code: Text
    private let index: Int
    /// The downloaded files, by their names.
    private let pack: JSON
    private let cachedCatalogue = Lazy<Catalogue>()
    private let cachedAisles = Lazy<AisleNames>()
    private let cachedWords = Lazy<TypingWords>()

    private init(_ index: Int, pack: JSON = .null) {
        (code, self.index, self.pack) = (LanguageFiles.codes.words[index], index, pack)
    }

    package static func == (left: Language, right: Language) -> Bool { left.index == right.index }

    private static var embedded: [Language] {
        LanguageFiles.codes.words.indices.map { Language($0) }
    }
    private static let builtInCount = LanguageFiles.builtIn.words.count

    #if hasFeature(Embedded)
        nonisolated(unsafe) package static var all = embedded  // guard: there is one thread
        nonisolated(unsafe) package static var typist: Language?  // guard: there is one thread

        package func load(_ pack: JSON) { Self.all[index] = Language(index, pack: pack) }

        package static func typing<Result>(in language: Language?, _ body: () -> Result) -> Result {
            let previous = typist
            typist = language
            defer { typist = previous }
            return body()
        }
    #else
        package static let all = embedded
        @TaskLocal package static var typist: Language?

        /// Within `body`, typed text is read in this language as well as the built-in ones.
        package static func typing<Result>(in language: Language?, _ body: () throws -> Result)
            rethrows -> Result
        {
            try language == typist ? body() : $typist.withValue(language, operation: body)
        }
    #endif

    /// What the typist's language adds to the built-in ones.
    @inline(never) package static var typingWords: TypingWords? {
        guard let typist, !typist.isBuiltIn else { return nil }
        return typist.cachedWords.value { TypingWords(typist) }
    }

    package static var english: Language { all[0] }

    /// Every line is read in these, because releases up to 0.4.0 have stored names in their words.
    package static var builtIn: [Language] { all.filter { $0.isBuiltIn } }
    package var isBuiltIn: Bool { index < Self.builtInCount }

    /// - Parameter tag: such as `de` or `pt-BR`. A region without a folder gets that of its language.
    @inline(never) package static func named(_ tag: Text?) -> Language? {
        guard let tag, tag.count <= 100 else { return nil }
        return all.first { $0.code.caseless == tag.caseless } ?? named(tag.cut(atLast: "-")?.head)
    }

    /// The typist's, unless the name is that of a good in English. Nil if the typist's is not known.
    package static func ofTyped(_ name: Text) -> Language? {
        guard let typist, typist != english else { return typist }
        return Catalogue.find(name, in: [typist, english], others: [])?.language ?? typist
    }

    /// For `ItemDraft.language`.
    package var itemTag: String? { index == 0 ? nil : code.string }

    @inline(never) package var catalogue: Catalogue { cachedCatalogue.value { Catalogue(self) } }
    @inline(never) var aisleNames: AisleNames { cachedAisles.value { AisleNames(self) } }

    // MARK: Files

    package var details: JSON { file("language", LanguageFiles.language) }
    package var notifications: JSON { file("notifications", LanguageFiles.notifications) }
    package var groceries: JSON { file("groceries", LanguageFiles.groceries) }
    var aisles: JSON { file("aisles", LanguageFiles.aisles) }
    var words: JSON { file("words", LanguageFiles.words) }
    var imports: JSON { file("imports", LanguageFiles.imports) }

    @inline(never) private func file(_ name: Text, _ embedded: [Text]) -> JSON {
        index < embedded.count ? JSON(languageFile: embedded[index]) : pack[name]
    }
}

extension JSON {
    /// A missing or damaged file has no words. `scripts/check-languages` reports the damage.
    @inline(never) init(languageFile text: Text) { self = (try? JSON(parsing: text)) ?? .null }

    /// A string, or those of an array.
    @inline(never) var texts: [Text] { (elements ?? [self]).compactMap { $0.text } }

    /// The words of a string. An underscore is a space within one.
    @inline(never) var phrases: [Text] { (text ?? "").words.map { $0.replacing("_", with: " ") } }

    /// The parts of a string between its commas.
    @inline(never) package var names: [Text] {
        (text ?? "").split(",").compactMap { $0.trimmed.nonEmpty }
    }
}

/// The words that decide what stored items mean. Every client embeds those of all languages.
enum StoredWords {
    private static let files = LanguageFiles.stored.map(JSON.init(languageFile:))

    /// Has a line for each string under the key.
    @inline(never) static func all(_ key: Text) -> Text {
        files.map { $0[key].texts.joined("\n") }.joined("\n")
    }
}
