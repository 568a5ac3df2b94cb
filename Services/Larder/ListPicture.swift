import ItemRules
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore
import TextReading

/// Draws a list for the terminal.
enum ListPicture {
    static func draw(_ view: ListView) -> TerminalText {
        var lines = [
            Terminal.bold(view.name) + (view.trashed ? Terminal.yellow("  (in the trash)") : "")
        ]
        if let kind = view.kind.name {
            lines[0] =
                lines[0]
                + Terminal.dim(
                    "  " + kind + (view.settings.servings.map { " · serves \($0)" } ?? ""))
        }
        if view.items.isEmpty { lines.append(Terminal.dim("  empty")) }
        let versions = Dictionary(view.items.map { ($0.id, $0.versions) }, uniquingKeysWith: max)
        lines += view.rows.flatMap { Self.lines($0, in: view, versions: versions[$0.id] ?? 1) }
        lines += Text(view.note ?? "").lines.map { "\($0.string)" }
        if view.allShops.count > 1 {
            lines.append(
                Terminal.dim("shops: " + view.allShops.map(\.title).joined(separator: ", ")))
        }
        if view.members.count > 1 {
            lines.append(
                Terminal.dim(
                    "with "
                        + view.members.map { "\($0.name) (\($0.role.word))" }.joined(
                            separator: ", ")))
        }
        return lines.joined(separator: "\n")
    }

    /// A recipe to cook from, with its amounts as people say them.
    static func draw(recipe: FileList) -> TerminalText {
        let servings = recipe.settings.servings.map { "  serves \($0)" } ?? ""
        var lines = [Terminal.bold(recipe.name ?? "") + Terminal.dim(servings)]
        var section: String?
        for draft in recipe.drafts {
            if let heading = draft.category, heading != section {
                lines.append(Terminal.dim(heading))
            }
            section = draft.category
            let words = [draft.said.amount?.words ?? "", draft.said.name].phrase.string
            lines.append("  \(words + (draft.note.map { " – " + $0 } ?? ""))")
        }
        lines += Text(recipe.settings.note ?? "").lines.map { "\($0.string)" }
        return lines.joined(separator: "\n")
    }

    /// A row of several wishes says below who wanted what.
    private static func lines(_ row: ItemRow, in list: ListView, versions: Int) -> [TerminalText] {
        var draft = row.summed[0].draft
        draft.acquired = draft.taken
        if row.amounts.count > 1 {
            let progress = row.summed.compactMap { wish -> Text? in
                let part = wish.draft
                guard part.taken > 0 else { return nil }
                return [Text(number: part.taken), Text(part.unit ?? "")].phrase
            }
            let taken: Text = progress.isEmpty ? "" : "(" + progress.joined(" + ") + " taken)"
            draft.say([row.words, taken].phrase, nil)
        }
        let people = draft.turns?.members.compactMap(list.name) ?? []
        let sharing = draft.repetition == nil ? "together" : "in turns"
        let turns = people.isEmpty ? "" : "  (\(sharing): \(people.joined(separator: ", ")))"
        let recipes = row.recipes.isEmpty ? "" : "  (for \(row.recipes.joined(separator: ", ")))"
        let words =
            [
                ItemLine.words(draft, assignee: list.name(of: draft.responsible.first)).string,
                turns,
                recipes,
            ].joined()
            + (list.names(of: draft.shops).map { "  (at \($0))" } ?? "")
            + (versions > 1 ? "  ‹\(versions) versions›" : "")
        let line: TerminalText = row.state == .open ? "  ○ \(words)" : Terminal.dim("  ✓ \(words)")
        let shares = row.wishes.compactMap { wish -> (origin: EntryID, words: String)? in
            let member = list.members.first { wish.author.belongs(to: $0.user) }
            let (name, amount) = wish.draft.said
            guard let amount else { return nil }
            let words = [amount.words, Sameness.bare(name) == name ? "" : name].phrase.string
            return (wish.draft.origin ?? wish.id, words + (member.map { " (\($0.name))" } ?? ""))
        }
        guard shares.count > 1 else { return [line] }
        // Twins count once, so they are no sum.
        var twins = Dictionary(grouping: shares, by: \.origin)
        let terms = shares.compactMap {
            twins.removeValue(forKey: $0.origin)?.map(\.words).joined(separator: " or ")
        }
        return [line, Terminal.dim("      " + terms.joined(separator: " + "))]
    }
}
