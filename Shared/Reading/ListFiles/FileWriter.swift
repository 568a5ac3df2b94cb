package import ItemRules
package import ListCRDT
package import PlainText
internal import TextReading

package enum FileFormat: String, CaseIterable, Sendable { case json, csv, text, markdown }

/// Writes lists, with one item for each amount of a row.
package struct FileWriter: Sendable {
    package enum Style: Sendable {
        /// For scripts: every detail in the item's line, and CSV with plain line ends.
        case commandLine
        /// For people: “2 kg apples” with the note below, and CSV as Excel opens it.
        case app
    }

    private let style: Style
    private let today: CivilDate

    package init(_ style: Style, today: CivilDate) { (self.style, self.today) = (style, today) }

    package func write(_ lists: [FileList], as format: FileFormat) -> Text {
        switch format {
        case .json:
            let whole = lists.count == 1 ? json(lists[0]) : json(all: lists)
            return whole.written(indented: true) + "\n"
        case .csv: return csv(lists)
        case .text, .markdown:
            let texts = lists.map {
                lines($0, isMarkdown: format == .markdown, isAlone: lists.count == 1)
            }
            return texts.map { $0.map { $0 + "\n" }.joined("") }.joined("\n")
        }
    }

    private func items(_ list: FileList) -> [ItemDraft] {
        list.rows(on: today).flatMap({ $0.summed }).map({ $0.draft })
    }

    // MARK: JSON

    package func json(all lists: [FileList]) -> JSON {
        .object([("lists", .array(lists.map { json($0) }))])
    }

    package func json(_ list: FileList) -> JSON {
        let shops = list.shops.map { shop in
            JSON(members: [
                ("id", JSON(shop.id.hex)), ("name", JSON(shop.name)),
                ("aisles", .array(shop.aisles.map { JSON($0) })),
            ])
        }
        return JSON(
            members: [
                ("id", JSON(list.id?.hex)), ("name", JSON(list.name ?? "")),
                ("template", JSON(flag: list.template)), ("archived", JSON(flag: list.archived)),
                ("pinned", JSON(flag: list.pinned)),
                ("trashed", style == .app ? JSON(flag: list.trashed) : .bool(list.trashed)),
                ("members", .array(list.members.map { Self.json($0) })),
                ("items", .array(list.rows(on: today).flatMap { json($0) })),
                ("shops", shops.isEmpty ? .null : .array(shops)), ("products", list.productsJSON),
                ("photos", list.photosJSON),
            ] + list.settings.members)
    }

    package static func json(_ member: FileList.Member) -> JSON {
        JSON(members: [
            ("user", JSON(member.user?.hex)), ("name", JSON(member.name)),
            ("role", JSON(member.role)),
        ])
    }

    package func json(_ row: ItemRow) -> [JSON] {
        let own = { (value: JSON) in style == .app ? .null : value }
        let wishes = row.wishes.count > 1 ? JSON.array(row.wishes.map { JSON($0.id.hex) }) : .null
        return zip(row.summed, row.parts).map { wish, parts in
            let draft = wish.draft
            let hasOwnParts =
                parts.count > 1 || parts.first?.draft.recipeKey != draft.recipeKey
            let quantity = draft.target.map { target in
                JSON(members: [
                    ("target", JSON(number: target)), ("acquired", JSON(number: draft.acquired)),
                    ("remaining", own(JSON(number: draft.remaining))),
                ])
            }
            return JSON(members: [
                ("id", own(JSON(wish.id.hex))), ("name", JSON(draft.name)),
                ("checked", .bool(draft.checked)),
                ("quantity", quantity ?? .null), ("unit", JSON(draft.unit)),
                ("category", JSON(draft.category)), ("note", JSON(draft.note)),
                ("assignee", JSON(draft.assignee?.hex)), ("due", JSON(draft.due?.text)),
                ("repeat", JSON(draft.repetition?.text)),
                ("series", JSON(draft.repetition.flatMap { draft.series?.summaryText(of: $0) })),
                ("rule", JSON(draft.repetition?.exact?.text)),
                ("progress", JSON(draft.repetition.flatMap { draft.series?.text(of: $0) })),
                ("shops", draft.shops.map { .array($0.ids.map { JSON($0.hex) }) } ?? .null),
                ("weekdays", draft.repetition.flatMap(Self.days) ?? .null),
                ("photo", JSON(draft.photo?.hex)), ("time", JSON(draft.time?.text)),
                ("turns", draft.turns.map { .array($0.members.map { JSON($0.hex) }) } ?? .null),
                ("recipe", JSON(draft.recipe)), ("recipeId", JSON(draft.recipeID?.hex)),
                ("categoryGuessed", JSON(flag: draft.isCategoryGuessed)),
                ("pasted", JSON(flag: draft.isPasted)), ("language", JSON(draft.language)),
                ("section", JSON(draft.section)),
                ("aisle", JSON(draft.aisle)),
                ("calendarProperties", JSON(draft.calendarProperties)),
                (
                    "parts",
                    hasOwnParts ? .array(parts.map { Self.json(part: $0.draft) }) : .null
                ),
                ("updatedAt", own(JSON(number: Int64(clamping: wish.updatedMilliseconds)))),
                ("wishes", own(wishes)),
            ])
        }
    }

    /// The share that one recipe, pasted text or people have in an item.
    private static func json(part: ItemDraft) -> JSON {
        let quantity = part.target.map { target in
            JSON(members: [
                ("target", JSON(number: target)), ("acquired", JSON(number: part.acquired)),
            ])
        }
        return JSON(members: [
            ("name", JSON(part.name)), ("quantity", quantity ?? .null), ("unit", JSON(part.unit)),
            ("recipe", JSON(part.recipe)), ("recipeId", JSON(part.recipeID?.hex)),
            ("pasted", JSON(flag: part.isPasted)),
            ("section", JSON(part.section)),
        ])
    }

    private static func days(of repetition: Repetition) -> JSON? {
        repetition.days == 0 ? nil : .array(repetition.dayCodes.map { JSON($0) })
    }

    // MARK: CSV

    private func csv(_ lists: [FileList]) -> Text {
        let skipped = lists.count == 1 ? 1 : 0
        let isExtended = lists.contains {
            $0.settings.kind != .unspecified || $0.drafts.contains { $0.time != nil }
        }
        var rows = [
            FileColumn.allCases.dropFirst(skipped).map { Text($0.rawValue) }
                + (isExtended ? ItemTable.extras : [])
        ]
        for list in lists {
            for item in items(list) {
                let guarded = { (text: String?) in FormulaGuard.guarded(Text(text ?? "")) }
                let amounts = [item.target, item.target.map { _ in item.acquired }]
                var details = [
                    item.unit, item.category, item.note, item.assignee?.hex, item.due?.text,
                    item.repetition.map { $0.rule + SchedulePosition.words(of: item).string },
                ]
                if isExtended {
                    details += [
                        item.time?.text, list.settings.kind.name,
                        list.settings.servings.map { Text(number: $0).string },
                    ]
                }
                let cells =
                    [guarded(list.name), guarded(item.name), item.checked ? "true" : "false"]
                    + amounts.map { $0.map(Text.init(number:)) ?? "" } + details.map(guarded)
                rows.append(cells.dropFirst(skipped).map(Self.quoted))
            }
        }
        let end: Text = style == .app ? "\r\n" : "\n"
        return (style == .app ? "\u{FEFF}" : "") + rows.map { $0.joined(",") + end }.joined("")
    }

    /// Semicolons and tabs too, since a spreadsheet may divide the line there.
    static func quoted(_ cell: Text) -> Text {
        let needsQuotes = cell.contains {
            ["\"", ",", ";", "\t", "\r", "\n", "\u{85}", "\u{2028}", "\u{2029}"].contains($0)
        }
        return needsQuotes ? "\"" + cell.replacing("\"", with: "\"\"") + "\"" : cell
    }

    // MARK: Text and Markdown

    private func lines(_ list: FileList, isMarkdown: Bool, isAlone: Bool) -> [Text] {
        let (name, items) = (Text(list.name ?? "").squeezed, items(list))
        let isBare = style == .commandLine && ItemLine.canBeTitle(name)
        var lines: [Text] =
            isMarkdown
            ? ["# " + name, ""]
            : isBare && isAlone ? [name] : style == .app && isAlone ? [] : ["# " + name]
        if isMarkdown || list.settings.kind.has(.servings),
            let block = TextSettings.lines(list.settings, isMarkdown: isMarkdown)
        {
            lines = ["# " + name] + block + [""]
        }
        guard isMarkdown, style == .app else {
            return lines
                + items.flatMap { self.lines($0, of: list, bullet: isMarkdown ? "- " : "") }
        }
        var (sections, places): ([(Text, [Text])], [Text: Int]) = ([("", [])], ["": 0])
        for item in items {
            let category = Text(item.category ?? "").squeezed
            let place = places[category] ?? sections.count
            if place == sections.count { sections.append((category, [])) }
            places[category] = place
            sections[place].1 += self.lines(item, of: list, bullet: "- ")
        }
        for (category, section) in sections where !section.isEmpty {
            if lines.last?.isEmpty == false { lines.append("") }
            lines += (category.isEmpty ? [] : ["## " + category, ""]) + section
        }
        return lines
    }

    private func lines(_ item: ItemDraft, of list: FileList, bullet: Text) -> [Text] {
        var (draft, notes) = (item, Text(item.note ?? "").trimmed.lines[...])
        draft.note = style == .app ? nil : notes.popFirst()?.trimmed.string
        if style == .app, !bullet.isEmpty || !list.settings.kind.has(.sections) {
            draft.category = nil
        }
        let assignee = list.members.first { $0.user != nil && $0.user == item.responsible.first }?
            .name
        let line = ItemLine.written(draft, assignee: assignee, asTyped: style == .app)
        return [bullet + (item.checked ? "[x] " : "[ ] ") + line]
            + notes.map { note in
                let mark = MarkedLine(note)
                let isPlain =
                    !mark.isBoxed && mark.mark != .bullet && !mark.text.isEmpty
                    && !note.hasPrefix("\\")
                return (isPlain && note.first?.isSpace == false ? "    " : "    \\") + note
            }
    }
}
