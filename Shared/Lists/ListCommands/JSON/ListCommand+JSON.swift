internal import ItemRules
internal import ListCRDT
package import PlainText
internal import ReplicaCore
internal import TextReading

/// Commands as JSON, for the web app and for transcripts. `ListCommand` in the app's `core/commands.ts`
/// has their fields.
extension ListCommand {
    package init(_ json: JSON) throws(CommandError) {
        let name = json["name"].text ?? ""
        switch json["call"].text ?? "" {
        case "add": self = .add(json.newItems)
        case "insert": self = .add(json.literalItems)
        case "addTemplate": self = .addTemplate(json["template"].id)
        case "createList": self = .createList(json.newList)
        case "renameList": self = .renameList(name.string, shelf: json["shelf"].id)
        case "changeSettings": self = .changeSettings(json.settings)
        case "addShop": self = .addShop(name: name.string, like: json["like"].id)
        case "renameShop": self = .renameShop(json["id"].id, to: name.string)
        case "editProduct":
            let draft = json["draft"]
            self = .editProduct(name, to: draft.givenDraft, isHidden: draft["hidden"].isTrue)
        case "hideProduct": self = .hideProduct(name, isHidden: json["hidden"].isTrue)
        case "forgetProduct": self = .forgetProduct(name)
        case "importProducts":
            self = .importProducts(json["products"].all.compactMap { $0.fileProduct })
        case "write":
            let collection = UInt8(clamping: json["collection"].integer ?? 0)
            let key = EntryKey(DocumentCollection(rawValue: collection), json["id"].id)
            self = .write(json["set"].isNull ? .remove : .change(json.settings), to: key)
        default: try self.init(json, on: json.shownRows)
        }
    }

    private init(_ json: JSON, on rows: [ShownRow]) throws(CommandError) {
        let count = json["by"].integer ?? 0
        switch json["call"].text ?? "" {
        case "tick": self = .tick(rows)
        case "skip": self = .skip(rows)
        case "untick": self = .untick(rows)
        case "startAgain": self = .startAgain(rows)
        case "take": self = .take(rows, count: count)
        case "step": self = .step(rows, up: count > 0)
        case "edit": self = .edit(rows, try json.rowEdit())
        case "resolve":
            let row = ShownRow(rows.flatMap { $0.items })
            self = .resolveConflict(row, disputed: json["disputed"].ids, choice: try json.rowEdit())
        case "remove": self = .remove(rows)
        case "takeOffRecipe": self = .takeOffRecipe(rows)
        case "clear": self = .clearTicked(rows)
        case "reorder":
            let placement = json["after"].identifier.map { ItemPlacement.after($0) } ?? .top
            self = .reorder(rows, to: placement, details: json.settings)
        case "transfer": self = .transfer(rows, to: json["to"].id, isCopy: json["isCopy"].isTrue)
        default: throw .malformed
        }
    }
}

extension ListCommandResult {
    package var json: JSON {
        let added = added.map {
            JSON(members: [("id", JSON($0.item.hex)), ("name", .string($0.draft.said.name))])
        }
        return JSON(members: [
            ("added", .array(added)), ("created", JSON(ids: created)),
            ("nextDates", .array(nextDates.map { JSON($0?.text) })),
            ("hasTicked", .bool(hasTicked)),
        ])
    }
}

extension JSON {
    /// Keeps an empty category, which means none.
    fileprivate var givenDraft: ItemDraft {
        var draft = draft
        draft.category = self["category"].text?.string
        return draft
    }

    fileprivate var newItems: NewItems {
        var items = NewItems(source)
        items.now = TimeOfDay(self["now"].string ?? "")
        items.clockChange = clockChange
        items.isMonthFirst = self["isMonthFirst"].truth
        items.details.defaultCategory = self["category"].string
        items.details.defaultDue = self["due"].date
        items.details.shops = self["shops"].string.flatMap { ShopSet($0) }
        items.replacedRows = self["rows"].isNull ? nil : shownRows
        items.mayDescribeList = !self["isGuest"].isTrue
        return items
    }

    fileprivate var literalItems: NewItems {
        guard let text = self["text"].text else {
            return NewItems(literal: self["drafts"].all.map { $0.draft })
        }
        var items = NewItems(text: text)
        items.isLiteral = true
        return items
    }

    private var source: NewItems.Source {
        if !self["text"].isNull { return .texts([TypedText(self)]) }
        return .drafts(
            self["drafts"].all.map { $0.givenDraft }, recipe: ListSettings(self["recipe"]))
    }

    fileprivate var newList: NewList {
        NewList(
            named: self["name"].string ?? "", settings: ListSettings(self), owner: self["owner"].id,
            username: self["username"].string ?? "", shelf: self["shelf"].id,
            createdMilliseconds: self["now"].integer ?? 0)
    }

    fileprivate var shownRows: [ShownRow] {
        let dates = self["shownDates"].all
        return self["rows"].all.enumerated().map { index, ids in
            var row = ShownRow(ids.ids)
            if index < dates.count, let due = dates[index].date {
                row.occurrence = ShownRow.Occurrence(due: due)
            }
            row.wasOpen = self["amount"]["wasOpen"].isTrue
            return row
        }
    }

    /// `set` has values by the numbers of their fields.
    fileprivate var settings: [FieldChange] {
        (self["set"].members ?? []).map { number, value in
            let field = Field(rawValue: UInt16(clamping: number.integer ?? 0))
            if case .bool(let truth) = value { return .set(field, .bool(truth)) }
            if let number = value.integer { return .set(field, .int(number)) }
            if field == .assignee { return .assignee(value.identifier) }
            return .text(field, field == .due ? value.date?.text : value.text?.string)
        }
    }

    fileprivate func rowEdit() throws(CommandError) -> RowEdit {
        var edit = RowEdit(name: self["name"].text, details: settings)
        edit.line = self["line"].text
        edit.postpones = self["postpones"].isTrue
        if let rule = self["repeat"].text {
            edit.details += Repetition.changes(to: Repetition(rule: rule.string))
        }
        let given = self["amount"]
        guard let text = given["text"].text?.trimmed else { return edit }
        let amount =
            text.isEmpty
            ? Amount(given["target"].integer ?? 0, given["unit"].string)
            : Amount(field: text, unit: given["unit"].text ?? "")
        guard let amount else { throw .invalidAmount }
        edit.amount = .typed(amount)
        edit.amountItems = given["wishes"].isNull ? nil : given["wishes"].ids
        return edit
    }
}
