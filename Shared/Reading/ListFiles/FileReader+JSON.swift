internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import TextReading

/// Reads JSON: our own, and that of Google Keep and Tasks, Home Assistant and Mealie. Items of
/// other programs are read as the rows of a table, with their keys as headings.
extension FileReader {
    /// Keys that programs keep for themselves, and that nobody misses.
    private static let bookkeeping: Vocabulary = """
        id uid kind etag updated updatedAt created createdAt selfLink position links hidden
        webViewLink textHtml lastEditor
        """

    mutating func read(json text: Text) throws(Unreadable) {
        let root: JSON
        do throws(JSONFailure) { root = try JSON(parsing: text) } catch {
            switch error {
            case .cutOff: throw Remark(.cutOff)
            case .malformed(let line): throw Remark(.badJSON, row: line)
            case .tooComplex: throw Remark(.tooComplex)
            }
        }
        if try read(recipesOfApps: root) { return }
        guard try read(root, named: nil) else { throw Remark(.unknownJSON) }
        table = nil
    }

    /// Returns whether the value is a list or holds any.
    private mutating func read(_ value: JSON, named key: Text?) throws(Unreadable) -> Bool {
        let name = (value["name"].text ?? value["title"].text)?.trimmed.nonEmpty ?? key
        if !value["listContent"].isNull || !value["textContent"].isNull {
            try read(keepNote: value, named: name)
        } else if let items = value["listItems"].elements {
            try read(items: items.map(Self.mealie), named: name)
        } else if let items = value.elements ?? value["items"].elements {
            let isOfLists = items.contains {
                !$0["items"].isNull || !$0["listContent"].isNull || !$0["listItems"].isNull
                    || $0["kind"].text == "tasks#tasks"
            }
            if isOfLists {
                for list in items where try !read(list, named: nil) {
                    notice(.partLeftOut, list["title"].text ?? list["name"].text ?? list.written())
                }
            } else if items.allSatisfy(Self.isOurs), value.elements == nil || !items.isEmpty {
                try read(ours: value, items, named: name)
            } else {
                try read(items: items.filter { !$0["deleted"].isTrue }, named: name)
            }
        } else {
            // {"lists": […]}, or Home Assistant's {"todo.shopping": {"items": […]}}
            var isFound = false
            for (key, inner) in value.members ?? []
            where inner.elements != nil || inner.members != nil {
                let before = lists.count
                if try read(
                    inner, named: value.members?.count == 1 ? nil : key.after("todo.") ?? key)
                {
                    isFound = true
                }
                if lists.count == before { notice(.partLeftOut, key) }
            }
            return isFound
        }
        return true
    }

    private static let ourKeys: Vocabulary = """
        name checked quantity unit category note assignee due repeat series id updatedAt lastEditor wishes
        shops weekdays photo time turns recipe categoryGuessed pasted language
        section aisle calendarProperties parts rule progress recipeId
        """

    private static func isOurs(_ item: JSON) -> Bool {
        let (quantity, due, again) = (item["quantity"], item["due"], item["repeat"])
        return item["name"].text?.trimmed.isEmpty == false
            && item.members?.allSatisfy { ourKeys.has($0.0) } == true
            && (quantity.isNull || quantity["target"].integer != nil) && item["checked"].text == nil
            && item["checked"].integer == nil && (due.isNull || CivilDate(due.string ?? "") != nil)
            && (again.isNull || Repetition(again.string ?? "") != nil)
            && (item["rule"].isNull || Repetition(rule: item["rule"].string ?? "") != nil)
            && (item["time"].isNull || TimeOfDay(item["time"].string ?? "") != nil)
            && (item["shops"].isNull || shops(of: item) != nil)
    }

    private static func dates(of item: JSON) -> ItemDates {
        ItemDates { field in
            switch field {
            case .weekdays: item["weekdays"].elements?.compactMap({ $0.text }).joined(",").string
            case .progress: item["progress"].string
            default: item[Text(field.word)].string
            }
        }
    }

    /// Nil unless they are ids.
    private static func shops(of item: JSON) -> [EntryID]? {
        let ids = item["shops"].elements?.compactMap { EntryID(hex: $0.string ?? "") }
        return ids?.count == item["shops"].elements?.count ? ids : nil
    }

    private mutating func read(ours value: JSON, _ items: [JSON], named name: Text?)
        throws(Unreadable)
    {
        var list = FileList(name: name?.string)
        for (index, item) in items.enumerated() {
            let target = item["quantity"]["target"].integer.flatMap { $0 > 0 ? $0 : nil }
            var draft = ItemDraft(
                name: item["name"].string ?? "", target: target, unit: item["unit"].string,
                note: item["note"].string, category: item["category"].string)
            draft.acquired = target == nil ? 0 : max(0, item["quantity"]["acquired"].integer ?? 0)
            draft.checked = item["checked"].isTrue
            draft.take(Self.dates(of: item))
            draft.assignee = UserID(hex: item["assignee"].string ?? "")
            draft.photo = Identifier(hex: item["photo"].string ?? "")
            draft.recipe = item["recipe"].string
            draft.recipeID = Identifier(hex: item["recipeId"].string ?? "")
            draft.turns = Turns(
                (item["turns"].elements ?? []).compactMap { UserID(hex: $0.string ?? "") })
            draft.language = Language.named(item["language"].text)?.itemTag
            (draft.isCategoryGuessed, draft.isPasted) = (
                item["categoryGuessed"].isTrue, item["pasted"].isTrue
            )
            draft.section = item["section"].text?.string
            draft.aisle = item["aisle"].string
            draft.calendarProperties = item["calendarProperties"].string
            let shops = Self.shops(of: item) ?? []
            guard shops.count <= ShopSet.countMax else { throw Remark(.tooComplex) }
            draft.shops = ShopSet(shops)
            for part in Self.parts(item["parts"].elements ?? [], of: draft) {
                list.wishes.append(try wish(part, row: index + 1))
            }
        }
        (list.settings, list.isExport) = (ListSettings(value), true)
        (list.template, list.archived) = (value["template"].isTrue, value["archived"].isTrue)
        (list.pinned, list.trashed) = (value["pinned"].isTrue, value["trashed"].isTrue)
        list.shops = (value["shops"].elements ?? []).compactMap { shop in
            let aisles = (shop["aisles"].elements ?? []).compactMap({ $0.string })
            return EntryID(hex: shop["id"].string ?? "").map {
                ShopView(id: $0, name: shop["name"].string, aisles: aisles)
            }
        }
        try read(productsOf: value, into: &list)
        if name != nil || !items.isEmpty { lists.append(list) }
    }

    /// The item alone if its parts no longer add up to it, as after somebody has edited the file.
    private static func parts(_ parts: [JSON], of item: ItemDraft) -> [ItemDraft] {
        let drafts = parts.map { part in
            var draft = item
            draft.name = part["name"].string ?? item.name
            draft.target = part["quantity"]["target"].integer.flatMap { $0 > 0 ? $0 : nil }
            draft.acquired = max(0, part["quantity"]["acquired"].integer ?? 0)
            draft.unit = part["unit"].string
            draft.recipe = part["recipe"].string
            draft.recipeID = Identifier(hex: part["recipeId"].string ?? "")
            draft.isPasted = part["pasted"].isTrue
            draft.section = part["section"].text?.string
            return draft
        }
        guard let sum = ItemRow(seen: drafts.map { Wish($0) })?.summed, sum.count == 1 else {
            return [item]
        }
        return sum[0].draft.asksForAsMuch(as: item) ? drafts : [item]
    }

    private mutating func read(items: [JSON], named name: Text?) throws(Unreadable) {
        var (headings, lines): (Grid.Line, [Grid.Line]) = (Grid.Line(number: 0), [])
        for (index, item) in items.enumerated() {
            var line = Grid.Line(number: index + 1)
            let members = (item.members ?? [("name", item)]).flatMap {
                key, value -> [JSON.Member] in
                key == "quantity"
                    ? value.members?.filter { $0.0 != "remaining" } ?? [(key, value)]
                    : [(key, value)]
            }
            for (name, value) in members
            where !Self.bookkeeping.has(name) && name != "task_type" && !value.isNull {
                // Google Tasks has either.
                let key = name == "scheduled_time" && item["due"].isNull ? "due" : name
                let column = headings.cells.firstIndex(of: key) ?? headings.cells.count
                if column == headings.cells.count { headings.cells.append(key) }
                guard column < 200, items.count <= Self.partsMax / (column + 1) else {
                    throw Remark(.tooComplex)
                }
                while line.cells.count <= column { line.cells.append("") }
                line.cells[column] = Self.cell(value)
            }
            if !line.filled.isEmpty { lines.append(line) }
        }
        guard !lines.isEmpty else { return }
        let table = ItemTable(
            headings: headings, lines: lines, columns: Headings.columns(headings.cells))
        guard table.columns.contains(.name), !items.contains(where: { $0.elements != nil }) else {
            throw Remark(.unknownJSON)
        }
        try read(table, named: name)
    }

    private static func cell(_ value: JSON) -> Text {
        if case .number(let number) = value { return CellNumber.plain(number) }
        if let all = value.elements { return all.map(cell).joined(", ") }
        return
            (value.text ?? value["name"].text ?? value["date"].text ?? value["dateTime"].text
            ?? value["start"].text ?? value["content"].text ?? value.written()).trimmed
    }

    private mutating func read(keepNote note: JSON, named name: Text?) throws(Unreadable) {
        let first = lists.count
        if let items = note["listContent"].elements {
            try read(items: items, named: name)
        } else {
            try read(lines: note["textContent"].text ?? "", named: "")
        }
        for index in first..<lists.count {
            lists[index].name = lists[index].name ?? name?.string
            (lists[index].trashed, lists[index].pinned) = (
                note["isTrashed"].isTrue, note["isPinned"].isTrue
            )
            lists[index].archived = note["isArchived"].isTrue
        }
    }

    /// An item without a food has its words as its note.
    private static func mealie(_ item: JSON) -> JSON {
        let hasFood = item["food"]["name"].string != nil
        let isPlain =
            !hasFood && item["unit"].isNull && ["0", "1"].contains(cell(item["quantity"]))
        var draft = ItemDraft(line: item["note"].text ?? "")
        if !isPlain {
            draft = ItemDraft(name: (hasFood ? item["food"]["name"] : item["note"]).string ?? "")
        }
        return JSON(members: [
            ("name", JSON(draft.name)), ("note", hasFood ? item["note"] : .null),
            ("quantity", isPlain ? JSON(number: draft.target) : item["quantity"]),
            ("unit", isPlain ? JSON(draft.unit) : item["unit"]), ("checked", item["checked"]),
            ("category", item["label"]),
        ])
    }
}
