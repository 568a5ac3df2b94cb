package import ItemRules
package import ListCRDT
package import PlainText

extension JSON {
    package var all: [JSON] { elements ?? [] }
    package var date: CivilDate? { string.flatMap { CivilDate($0) } }
    package var identifier: Identifier? { string.flatMap { Identifier(hex: $0) } }
    package var id: Identifier { identifier ?? .zero }
    package var ids: [Identifier] { all.map { $0.id } }
    package var truth: Bool? { isNull ? nil : isTrue }

    package var clockChange: ClockChange? {
        guard let ahead = self["clockChangesIn"].integer, let by = self["clockChangesBy"].integer
        else { return nil }
        return ClockChange(minutesAhead: Int(clamping: ahead), minutes: Int(clamping: by))
    }

    package init(ids: [Identifier]) { self = .array(ids.map { JSON($0.hex) }) }

    package var draft: ItemDraft {
        var draft = ItemDraft(
            name: self["name"].string ?? "", target: self["target"].integer,
            unit: self["unit"].string, note: self["note"].string, category: self["category"].string)
        (draft.acquired, draft.checked) = (self["acquired"].integer ?? 0, self["checked"].isTrue)
        draft.take(dates)
        draft.assignee = self["assignee"].identifier
        draft.photo = self["photo"].identifier
        draft.origin = self["origin"].identifier
        (draft.within, draft.amendedBy) = (self["within"].identifier, self["amendedBy"].string)
        draft.author = self["author"].string.flatMap { ReplicaID(hex: $0) }
        draft.shops = self["shops"].string.flatMap { ShopSet($0) }
        draft.recipe = self["recipe"].string
        draft.recipeID = self["recipeId"].identifier
        (draft.isCategoryGuessed, draft.isPasted) = (self["guessed"].isTrue, self["pasted"].isTrue)
        draft.language = self["language"].string
        draft.section = self["section"].text?.string
        draft.aisle = self["aisle"].string
        draft.calendarProperties = self["calendarProperties"].string
        return draft
    }

    /// `repeat` has all of a repetition. Only an item as it is stored has `rule` beside it.
    private var dates: ItemDates {
        let repetition = self["repeat"].string.flatMap { Repetition(rule: $0) }
        return ItemDates { field in
            switch field {
            case .repetition: repetition?.text
            case .weekdays: repetition?.weekdays
            case .rule: repetition?.exact?.text ?? self["rule"].string
            case .progress: self["progress"].string
            default: self[Text(field.word)].string
            }
        }
    }

    package init(draft: ItemDraft, and more: [Member] = []) {
        let members: [Member] = [
            ("name", JSON(draft.name)), ("target", JSON(number: draft.target)),
            ("unit", JSON(draft.unit)), ("checked", JSON(flag: draft.checked)),
            ("acquired", JSON(number: draft.acquired == 0 ? nil : draft.acquired)),
            ("note", JSON(draft.note)), ("category", JSON(draft.category)),
            ("assignee", JSON(draft.assignee?.hex)), ("due", JSON(draft.due?.text)),
            ("repeat", JSON(draft.repetition?.rule)),
            ("progress", JSON(draft.series == nil ? nil : draft.progressText)),
            ("origin", JSON(draft.origin?.hex)), ("within", JSON(draft.within?.hex)),
            ("shops", JSON(draft.shops?.text)), ("photo", JSON(draft.photo?.hex)),
            ("time", JSON(draft.time?.text)),
            ("turns", JSON(draft.turns?.text(on: draft.occurrence))),
            ("recipe", JSON(draft.recipe)), ("recipeId", JSON(draft.recipeID?.hex)),
            ("guessed", JSON(flag: draft.isCategoryGuessed)),
            ("pasted", JSON(flag: draft.isPasted)), ("language", JSON(draft.language)),
            ("section", JSON(draft.section)), ("aisle", JSON(draft.aisle)),
            ("calendarProperties", JSON(draft.calendarProperties)),
        ]
        self.init(members: members + more)
    }
}
