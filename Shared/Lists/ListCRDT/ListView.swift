/// A list as a person sees it, without versions and stamps.
package struct ListView: Hashable, Sendable {
    package let name: String
    package let trashed: Bool
    /// As in the head. `ListSettings` of ItemRules interprets them.
    package let kindName, note, original: String?
    package let servings: Int64?
    package let photo: Identifier?
    package let createdMilliseconds: UInt64?
    /// Sorted by position, then by id.
    package let items: [ItemView]
    /// Sorted by user.
    package let members: [MemberView]
    /// Sorted by id.
    package let invitations: [InvitationView]
    /// Sorted by id, so that the usual shop comes first.
    package let shops: [ShopView]

    /// The members who are no guests.
    package var accounts: [MemberView] { members.filter { $0.link == nil } }

    /// The name of a member, or nil if the person is none.
    package func name(of user: UserID?) -> String? {
        members.first { $0.user == user }?.name
    }
}

package struct ItemView: Hashable, Sendable {
    package struct Quantity: Hashable, Sendable {
        package let target: Int64
        package let acquired: Int64
        package let remaining: Int64
    }

    package let id: EntryID
    package let name: String
    package let note: String?
    package let category: String?
    package let checked: Bool
    package let quantity: Quantity?
    package let unit: String?
    /// As `Field.scale`.
    package let scale: Int64
    /// The person may have left the list since.
    package let assignee: UserID?
    package let dates: ItemDates
    package let scheduleMark: ScheduleMark
    package let recipe, recipeAmount: String?
    package let recipeID: Identifier?
    package let isCategoryGuessed, isPasted: Bool
    package let language, section, aisle, calendarProperties: String?
    package let shops: ShopSet?
    package let photo: Identifier?
    package let origin, within, author, amendedBy: String?
    /// Whether it has come from another list.
    package let wasMoved: Bool
    /// As in `Fields`.
    package let isWithdrawn, isKept: Bool
    package let position: [UInt8]
    /// The latest stamp of any of its fields.
    package let updated: Stamp
    /// The number of current versions: more than one after concurrent edits, until somebody edits
    /// the item again.
    package let versions: Int

    package var due: CivilDate? { dates.due }
    package var repetition: Repetition? { dates.repetition }
    package var time: TimeOfDay? { dates.time }
    package var turns: Turns? { dates.turns }
}

package struct MemberView: Hashable, Sendable {
    package let user: UserID
    package let role: Role
    package let name: String
    /// The link by which a guest came. Nil if the person has an account.
    package let link: EntryID?
}

package struct InvitationView: Hashable, Sendable {
    /// The hash of the secret that the invited person gets.
    package let id: EntryID
    package let role: Role
    package let expiresMilliseconds: UInt64?
    package let invitedBy: UserID?
}

package struct ShopView: Hashable, Sendable {
    package let id: EntryID
    /// The usual shop need not have one.
    package let name: String?
    /// The categories in the order in which they are found there.
    package let aisles: [String]

    package init(id: EntryID, name: String?, aisles: [String]) {
        (self.id, self.name, self.aisles) = (id, name, aisles)
    }
}

extension Document {
    /// The whole document as a list. Costs O(n log n) for n entries.
    package var list: ListView {
        let head = entries[.head]?.shown ?? Fields()
        var items: [ItemView] = []
        var members: [MemberView] = []
        var invitations: [InvitationView] = []
        var shops: [ShopView] = []
        for (key, entry) in entries {
            switch key.collection {
            case .items: items.append(ItemView(key.id, entry))
            case .members:
                if let member = MemberView(key.id, entry.shown) { members.append(member) }
                if let invitation = InvitationView(key.id, entry.shown) {
                    invitations.append(invitation)
                }
            case .shops:
                let aisles = entry.shown[.aisles]?.text?.split(separator: "\n").map(String.init)
                shops.append(
                    ShopView(id: key.id, name: entry.shown[.name]?.text, aisles: aisles ?? []))
            default: break
            }
        }
        return ListView(
            name: head[.name]?.text ?? "", trashed: head[.trashed]?.truth ?? false,
            kindName: head[.kind]?.text, note: head[.note]?.text, original: head[.original]?.text,
            servings: head[.servings]?.integer,
            photo: head[.photo]?.text.flatMap { Identifier(hex: $0) },
            createdMilliseconds: head[.createdMilliseconds]?.integer.flatMap(UInt64.init(exactly:)),
            items: ItemView.inOrder(items),
            members: members.sorted { $0.user < $1.user },
            invitations: invitations.sorted { $0.id < $1.id }, shops: shops)
    }

    package func item(_ id: EntryID) -> ItemView? {
        entries[EntryKey(.items, id)].map { ItemView(id, $0) }
    }

    /// Nobody has a role in a list that is closed.
    package func role(of user: UserID) -> Role? {
        closed == nil ? member(user)?.role : nil
    }

    package func member(_ user: UserID) -> MemberView? {
        entries[EntryKey(.members, user)].flatMap { MemberView(user, $0.shown) }
    }

    /// When the list was put into the trash. Nil if it is not there.
    package var trashed: Stamp? {
        guard let register = entries[.head]?.shown.register(.trashed) else { return nil }
        return register.value.truth == true ? register.stamp : nil
    }

    /// When the list was closed, because it is to be deleted for good. Nil if it is open.
    ///
    /// The field has the stamp with which the list was put into the trash. So if an owner takes it
    /// out at the same time, the list is open, whichever of the two was later.
    package var closed: Stamp? {
        guard let register = entries[.head]?.shown.register(.closed), let trashed else {
            return nil
        }
        return register.value.integer == Int64(bitPattern: trashed.time) ? register.stamp : nil
    }
}

extension ItemView {
    package init(_ id: EntryID, _ entry: Entry) {
        let fields = entry.shown
        self.id = id
        name = fields[.name]?.text ?? ""
        note = fields[.note]?.text
        isCategoryGuessed = fields.isCategoryGuessed
        let guess = isCategoryGuessed ? fields[.laterGuess]?.text : nil
        category = guess?.isEmpty == true ? nil : guess ?? fields[.category]?.text
        dates = ItemDates(fields)
        scheduleMark = dates.repetition == nil ? ScheduleMark() : ScheduleMark(fields)
        checked = fields[.checked]?.truth == true || dates.isOver
        quantity = fields.counter(.quantity).map {
            Quantity(target: $0.target, acquired: $0.acquired, remaining: $0.remaining)
        }
        (unit, scale) = (fields[.unit]?.text, fields[.scale]?.integer ?? 1)
        assignee = fields[.assignee]?.user
        recipeAmount = fields[.recipeAmount]?.text
        recipeID = fields[.recipeID]?.text.flatMap { Identifier(hex: $0) }
        (recipe, isPasted) = (fields[.recipe]?.text, fields[.pasted] ?? .null != .null)
        language = fields[.language]?.text
        section = fields[.section]?.text
        aisle = fields[.aisle]?.text
        calendarProperties = fields[.calendarProperties]?.text
        photo = fields[.photo]?.text.flatMap { Identifier(hex: $0) }
        shops = fields[.shops]?.text.flatMap { ShopSet($0) }
        origin = fields[.origin]?.text
        (within, author) = (fields[.within]?.text, fields[.author]?.text)
        (amendedBy, wasMoved) = (fields[.amendedBy]?.text, fields[.list] != nil)
        (isWithdrawn, isKept) = (fields.isWithdrawn, fields.isKept)
        position = fields[.position]?.data ?? []
        updated = fields.latestStamp ?? .zero
        versions = entry.versions.count
    }

    /// Sorts items by position, then by id. Sorts their indices first, because items are expensive
    /// to move.
    static func inOrder(_ items: [ItemView]) -> [ItemView] {
        let keys = items.map { (position: $0.position, id: $0.id) }
        let order = items.indices.sorted { left, right in
            precedes(keys[left].position, keys[right].position) ?? (keys[left].id < keys[right].id)
        }
        return order.map { items[$0] }
    }

    /// Nil when they are equal.
    private static func precedes(_ left: [UInt8], _ right: [UInt8]) -> Bool? {
        for index in 0..<min(left.count, right.count) where left[index] != right[index] {
            return left[index] < right[index]
        }
        return left.count == right.count ? nil : left.count < right.count
    }
}

extension Fields {
    package var isCategoryGuessed: Bool {
        let isFormerSection = self[.section] == .string(self[.category]?.text ?? "")
        if isFormerSection { return true }
        guard let mark = register(.guessedCategory), mark.value != .null else { return false }
        return mark.stamp.time >= register(.category)?.stamp.time ?? 0
    }
}

extension MemberView {
    init?(_ user: UserID, _ fields: Fields) {
        guard let role = fields[.role]?.integer.flatMap(Role.init(rawValue:)) else { return nil }
        self.init(
            user: user, role: role, name: fields[.memberName]?.text ?? "", link: fields[.link]?.user
        )
    }
}

extension InvitationView {
    init?(_ id: EntryID, _ fields: Fields) {
        guard let role = fields[.invitationRole]?.integer.flatMap(Role.init(rawValue:)) else {
            return nil
        }
        self.init(
            id: id, role: role,
            expiresMilliseconds: fields[.expiresMilliseconds]?.integer.flatMap(
                UInt64.init(exactly:)),
            invitedBy: fields[.invitedBy]?.user)
    }
}
