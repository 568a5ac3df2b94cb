package import ListCRDT

/// Finds the list or item that a person means by its name or id, or by the beginning of either.
package enum NameChoice {
    package struct Candidate: Sendable {
        package var id: Identifier
        package var name: String
        /// Shown beside the name if several fit.
        var details: [String] = []

        package init(id: Identifier, name: String) {
            self.id = id
            self.name = name
        }
    }

    /// What is to be done with what is named.
    package enum Purpose: Sendable {
        case use
        /// To overwrite it, or something in it. That takes whole words of a name.
        case destroy
        /// To remove or move it, or something in it. That takes the whole name, as the trash does.
        case remove
        case trash
        case restore
        case deleteForGood

        fileprivate var needsWholeName: Bool { [.remove, .trash, .deleteForGood].contains(self) }

        /// A list in use comes before a template or an archived one, and those before one in the
        /// trash. Not so for trashing, which would take the template when it is repeated.
        fileprivate func rank(_ place: ListPlace?) -> Int {
            switch self {
            case .restore, .deleteForGood: place == .trash ? 0 : 1
            case .trash: place == .trash ? 1 : 0
            case .use, .destroy, .remove: place == .trash ? 2 : place == nil ? 0 : 1
            }
        }
    }

    /// Fewest digits that count as the beginning of an id.
    static let idDigitsMin = 4
    static let namedCandidatesMax = 8

    /// Tries these rules in turn, and the first that matches anything decides: whole id, exact
    /// name, name in any case, beginning of the name, beginning of the id.
    static func fitting(_ text: String, among candidates: [Candidate]) -> [Candidate] {
        let lowered = text.lowercased()
        let rules: [(Candidate) -> Bool] = [
            { $0.id.hex == lowered },
            { $0.name == text },
            { $0.name.lowercased() == lowered },
            { $0.name.lowercased().hasPrefix(lowered) },
            { lowered.count >= idDigitsMin && $0.id.hex.hasPrefix(lowered) },
        ]
        for rule in rules where !text.isEmpty {
            let found = candidates.filter(rule)
            if !found.isEmpty { return found }
        }
        return []
    }

    /// Throws if nothing fits, if several candidates do, or if `text` is less of a name than the purpose needs.
    ///
    /// - Parameters:
    ///   - exactly: whether the beginning of a name is not enough.
    ///   - place: asked only if several fit.
    package static func choose(
        _ text: String, _ what: String, from candidates: [Candidate], to purpose: Purpose = .use,
        exactly: Bool = false, place: (Identifier) throws -> ListPlace? = { _ in nil }
    ) throws -> Identifier {
        guard !text.isEmpty else {
            throw DeviceError.refused("unknown_\(what)", "Which \(what)? The name is empty.")
        }
        var found = fitting(text, among: candidates)
        if found.count > 1 {
            let ranks = try found.map { purpose.rank(try place($0.id)) }
            let best = ranks.min()
            found = zip(found, ranks).filter { $1 == best }.map(\.0)
        }
        let unknown = "There is no \(what) “\(text)” here."
        if found.count > 1 {
            guard exactly, character(after: text, in: found[0].name) != nil else {
                throw try ambiguous(text, what, found, purpose, place)
            }
            throw DeviceError.refused(
                "unknown_\(what)", "\(unknown) \(found.count) names begin like that.")
        }
        if let one = found.first, isEnough(text, of: one.name, to: purpose, exactly: exactly) {
            return one.id
        }
        let names = (purpose.needsWholeName ? candidates : found).map(\.name)
        throw DeviceError.refused("unknown_\(what)", unknown + hint(for: text, among: names))
    }

    /// A sentence with the names of which `text` is a part, after a space. Empty if there are none.
    package static func hint(for text: String, among names: [String]) -> String {
        let lowered = text.lowercased()
        let containing = Set(names.filter { $0.lowercased().contains(lowered) }).sorted()
        guard !text.isEmpty, !containing.isEmpty else { return "" }
        var quoted = containing.prefix(namedCandidatesMax).map { "“\($0.visible)”" }
        if containing.count > namedCandidatesMax {
            quoted.append("one of \(containing.count - namedCandidatesMax) more")
        }
        return " If you mean \(quoted.joined(separator: " or ")), type it out."
    }

    private static func isEnough(
        _ text: String, of name: String, to purpose: Purpose, exactly: Bool
    ) -> Bool {
        guard let next = character(after: text, in: name) else { return true }
        if exactly || purpose.needsWholeName { return false }
        return purpose != .destroy || !continuesWord(next)
    }

    private static func character(after text: String, in name: String) -> Character? {
        let (text, name) = (text.lowercased(), name.lowercased())
        return name.hasPrefix(text) ? name.dropFirst(text.count).first : nil
    }

    private static func continuesWord(_ character: Character) -> Bool {
        character.isLetter || character.isNumber || "-'’".contains(character)
    }

    private static func ambiguous(
        _ text: String, _ what: String, _ found: [Candidate], _ purpose: Purpose,
        _ place: (Identifier) throws -> ListPlace?
    ) throws -> DeviceError {
        // Items made on one device have ids that begin alike. If the first digits do not tell them
        // apart, show the ids whole.
        let shown = Set(found.map { $0.id.hex.prefix(12) }).count == found.count ? 12 : 32
        var lines = try found.prefix(namedCandidatesMax).map {
            let details = try place($0.id).map { [$0.words] } ?? $0.details
            return "  \($0.id.hex.prefix(shown))  \($0.name.visible)"
                + (details.isEmpty ? "" : "  (\(details.joined(separator: ", ").visible))")
        }
        if found.count > namedCandidatesMax {
            lines.append("  … and \(found.count - namedCandidatesMax) more")
        }
        var remedy = purpose.needsWholeName ? "the whole name" : "more of the name"
        if found.contains(where: { !$0.details.isEmpty }) {
            remedy = "it with its amount or #section"
        }
        return .refused(
            "ambiguous",
            "“\(text)” could be any of \(found.count) \(what)s. Type \(remedy), or the id:\n"
                + lines.joined(separator: "\n"))
    }
}
