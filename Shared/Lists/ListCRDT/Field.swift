/// The number of a field of an entry. Unknown fields are kept and passed on. A number must never
/// get another meaning.
package struct Field: RawRepresentable, Hashable, Comparable, Sendable {
    /// The name of an item or, in the head, of the list. On a shelf, the last known name of the
    /// list.
    package static let name = Field(rawValue: 1)
    package static let note = Field(rawValue: 2)
    package static let category = Field(rawValue: 3)
    package static let checked = Field(rawValue: 4)
    package static let position = Field(rawValue: 5)
    /// A counter: how many are wanted, how many have been acquired.
    package static let quantity = Field(rawValue: 6)
    /// What `quantity` counts, for example kg.
    package static let unit = Field(rawValue: 7)
    /// Who is to do it: the 16 bytes of a member's id.
    package static let assignee = Field(rawValue: 8)
    /// The text of a `CivilDate`.
    package static let due = Field(rawValue: 9)
    /// The text of a `Repetition`.
    package static let repetition = Field(rawValue: 10)

    /// Set on a shop: the categories in the order in which they are found there, one a line.
    package static let aisles = Field(rawValue: 11)

    /// A `Series.Summary`, which releases up to 0.6.0 have stored. It is only read.
    package static let series = Field(rawValue: 12)
    /// A text of an item that `ItemDraft` in ItemRules explains.
    package static let origin = Field(rawValue: 13)
    /// Where an item is to be bought: the text of a `ShopSet`.
    package static let shops = Field(rawValue: 14)

    package static let trashed = Field(rawValue: 16)
    package static let createdMilliseconds = Field(rawValue: 17)
    /// Set on the lists of a shelf, like the next two: where this person keeps the list.
    package static let pinned = Field(rawValue: 18)
    package static let archived = Field(rawValue: 19)
    package static let template = Field(rawValue: 20)
    /// Set on a list of a shelf whose members also get this person's new lists: when they chose so, in
    /// milliseconds. The latest counts.
    package static let household = Field(rawValue: 109)
    /// Set on a list that is about to be deleted for good, see `Document.closed`.
    package static let closed = Field(rawValue: 21)

    /// Three more texts that `ItemDraft` explains.
    package static let within = Field(rawValue: 15)
    package static let author = Field(rawValue: 22)
    package static let amendedBy = Field(rawValue: 23)
    /// A counter: each change of an item's amount adds one, and its undo takes one off. See
    /// `reconcileAmounts`, also for the next five.
    package static let amendments = Field(rawValue: 24)
    /// The time at which counting began, and that of the epoch for which this holds.
    package static let countedSince = Field(rawValue: 25)
    package static let formerUnit = Field(rawValue: 26)
    /// How many of the unit make one `formerUnit`; negative for the reverse. 0 if the amount is
    /// in the name.
    package static let scale = Field(rawValue: 27)
    /// The target that a ticker saw, if it was lowered meanwhile. It has the stamp of that tick.
    package static let tickedTarget = Field(rawValue: 37)
    /// Only its stamp matters: that replica has undone its earlier tick, which a raise had outgrown.
    package static let tickUndone = Field(rawValue: 38)
    /// What `amendedBy` was after the last undo of an amount.
    package static let amountUndone = Field(rawValue: 39)
    /// The untick that the last tick has replaced, with its stamp.
    package static let unticked = Field(rawValue: 40)
    /// Only its stamp matters: that of the amount to which an undo of the last change returns.
    package static let amendedBefore = Field(rawValue: 41)
    /// Only its stamp matters: that of the last `FieldChange.adopt`.
    package static let adopted = Field(rawValue: 29)
    /// The text of the id of the list that has an item, or null for this one. An item has it once it
    /// was moved. Listing/README.md explains it, and the next four.
    package static let list = Field(rawValue: 30)
    /// A counter: each replica's last edit of an item, and the last of them that a removal has seen.
    /// Releases up to 0.6.0 report a counter of any unused number as an amount. Their unsent edits may
    /// have a register of this one.
    package static let edits = Field(rawValue: 28)
    /// Its stamp is that of the last removal, or of its undo. See `FieldChange.removal`.
    package static let removed = Field(rawValue: 113)
    /// The ids of the lists that an item has been on, one after the other.
    package static let visited = Field(rawValue: 114)
    /// The `Entry.editDigest` that the list in `list` is known to have.
    package static let carried = Field(rawValue: 115)
    /// Set in `DocumentCollection.moved`: the text of the other list's id.
    package static let movedTo = Field(rawValue: 31)

    /// A `Role`, of a member or, on a shelf, of the person in that list.
    package static let role = Field(rawValue: 32)
    package static let memberName = Field(rawValue: 33)
    /// The role that an invitation gives. An invitation is an entry among the members, and its id
    /// is the hash of its secret.
    package static let invitationRole = Field(rawValue: 34)
    package static let expiresMilliseconds = Field(rawValue: 35)
    package static let invitedBy = Field(rawValue: 36)
    /// All that is left of a member who was removed, see `Fields.isDeparture`.
    package static let departed = Field(rawValue: 42)
    /// Set on a member who is a guest: the id of the link by which they came.
    package static let link = Field(rawValue: 43)
    /// The role that a link gives to anyone who has it. It is stored like an invitation.
    package static let linkRole = Field(rawValue: 44)
    /// Set on the entry that closes a link, see `ListLink.closingKey`: the link's id.
    package static let closedLink = Field(rawValue: 120)
    /// Set on a member: the ids that they had as a guest, one after the other.
    package static let formerGuests = Field(rawValue: 121)

    /// The text of a photo's id, also in the head of a recipe. The photo is a document of its own.
    package static let photo = Field(rawValue: 45)
    /// The days of a weekly `Repetition`: “MO,TH”.
    package static let weekdays = Field(rawValue: 46)

    /// The text of a `TimeOfDay`.
    package static let time = Field(rawValue: 47)
    /// The text of `Turns`.
    package static let turns = Field(rawValue: 86)
    /// The name of the recipe that an item is for.
    package static let recipe = Field(rawValue: 87)
    /// The text of that recipe's id. It tells two recipes of one name apart.
    package static let recipeID = Field(rawValue: 108)
    /// What that recipe asked for, as a number of `Amount.parts` and a unit: “12000 g” for 2 g. It is
    /// written with the first change of the item's amount.
    package static let recipeAmount = Field(rawValue: 110)
    /// Set in `DocumentCollection.retired` for an item that was taken off with its recipe.
    package static let takenOff = Field(rawValue: 111)
    /// True while the share of an item's recipe is taken off.
    package static let withdrawn = Field(rawValue: 116)
    /// The bytes of `ShareAmounts`.
    package static let shareAmounts = Field(rawValue: 117)
    /// Set once a person has made a recipe's item their own. See `Fields.isKept`.
    package static let kept = Field(rawValue: 118)
    /// Set with a category that nobody has chosen. It holds until `category` is written again.
    package static let guessedCategory = Field(rawValue: 88)
    /// The guess after a rename, or empty for none. It is shown while `guessedCategory` holds, so it
    /// cannot overwrite a category that somebody chooses concurrently.
    package static let laterGuess = Field(rawValue: 90)
    /// Set on an item that was one of several pasted lines.
    package static let pasted = Field(rawValue: 89)
    /// The code of the language of an item's name.
    package static let language = Field(rawValue: 91)
    /// Set on an item that a CalDAV client has added: its file name and its UID, one a line.
    package static let calendarResource = Field(rawValue: 92)
    /// The lines of iCalendar that have no field, such as alarms.
    package static let calendarProperties = Field(rawValue: 93)
    /// The section that an item had before it came to a list with aisles, or empty for none. A
    /// `category` that equals it counts as a guess.
    package static let section = Field(rawValue: 95)
    /// The aisle that was chosen for an item before it came to a list with sections.
    package static let aisle = Field(rawValue: 96)
    /// The kind of list, one with sections, on which an item was made or got its category. It holds
    /// until `category` is written again.
    package static let writtenFor = Field(rawValue: 97)
    // The number 98 is taken: items that were stored with 0.6.0 may have it.
    /// The text of a `Recurrence`, if `repetition` and `weekdays` cannot say it.
    package static let rule = Field(rawValue: 99)
    /// The text of a `Series`.
    package static let progress = Field(rawValue: 100)
    /// The text of a `ScheduleMark`.
    package static let scheduleMark = Field(rawValue: 101)
    /// See `Fields.concurrentTicks(behind:)`.
    package static let concurrentTicks = Field(rawValue: 107)
    /// The last task that a CalDAV client has sent for an item, and what the gateway knows about it.
    package static let calendarState = Field(rawValue: 102)
    /// Its text, in as many pieces as its length needs.
    package static var calendarText: [Field] { (103...106).map { Field(rawValue: $0) } }
    /// Set on a personal token, which may also have a `language`.
    package static let timeZone = Field(rawValue: 94)
    /// Set in the head of a list, like the next one: the name of a `ListKind` of ItemRules. On a
    /// shelf: true once the person has declined to choose one.
    package static let kind = Field(rawValue: 84)
    package static let servings = Field(rawValue: 85)
    /// Set in the head of a recipe: the text from which it was read.
    package static let original = Field(rawValue: 119)

    /// Set on a `Product` of ItemRules, like the next five.
    package static let usual = Field(rawValue: 65)
    package static let uses = Field(rawValue: 66)
    package static let lastUsed = Field(rawValue: 67)
    package static let hidden = Field(rawValue: 68)
    package static let mergedInto = Field(rawValue: 69)
    package static let overruled = Field(rawValue: 70)

    package static let username = Field(rawValue: 48)
    package static let passwordVerifier = Field(rawValue: 49)
    package static let userID = Field(rawValue: 50)
    /// Set on the accounts of the directory, like the next two.
    package static let administrator = Field(rawValue: 51)
    package static let locked = Field(rawValue: 52)
    package static let suspended = Field(rawValue: 130)
    /// Set in the head of the directory: who may register.
    package static let registration = Field(rawValue: 53)
    /// Set on an account: the document of the person at the identity provider who may use it.
    package static let identity = Field(rawValue: 54)
    /// Set in the head of the directory: whether lists may be shared with anyone who has a link.
    package static let allowsLinks = Field(rawValue: 55)

    /// Set on a session, like the next six. See `SessionState` in Accounts.
    package static let tokenGeneration = Field(rawValue: 56)
    package static let usedToken = Field(rawValue: 57)
    package static let issuedTokens = Field(rawValue: 58)
    package static let seenMilliseconds = Field(rawValue: 59)
    package static let device = Field(rawValue: 60)
    package static let address = Field(rawValue: 61)
    package static let endedMilliseconds = Field(rawValue: 62)
    /// Set in the place of a session that is kept in another document.
    package static let sessionsDocument = Field(rawValue: 63)
    /// Set on a request with an `Idempotency-Key`: what it has edited.
    package static let receipt = Field(rawValue: 64)
    /// Set on a personal token, like the next one, which has the ids of lists one after the other.
    package static let readOnly = Field(rawValue: 72)
    package static let lists = Field(rawValue: 73)
    /// Set on a session's subscription to notifications: a `Subscription` of WebPush, as JSON.
    package static let subscription = Field(rawValue: 80)
    /// Set on a list in the ledger of an account: how much the account has stored there.
    package static let storedBytes = Field(rawValue: 81)
    /// Set on a job that has to outlast Redis: its data.
    package static let jobData = Field(rawValue: 82)
    /// The bytes of a part of a photo, or of an identity provider's encrypted token.
    package static let content = Field(rawValue: 83)

    package let rawValue: UInt16

    package init(rawValue: UInt16) {
        self.rawValue = rawValue
    }

    package static func < (left: Field, right: Field) -> Bool {
        left.rawValue < right.rawValue
    }
}

extension Field {
    /// The field's name wherever people or programs read it: the keys of an item in JSON, the
    /// columns of exports, `field` in the history and in live changes, and the words of the command
    /// line and of the stream `larder:changes`.
    package var word: String {
        switch self {
        case .name: "name"
        case .note: "note"
        case .category: "category"
        case .checked: "checked"
        case .position: "position"
        case .quantity: "quantity"
        case .unit: "unit"
        case .assignee: "assignee"
        case .due: "due"
        case .repetition: "repeat"
        case .weekdays: "weekdays"
        case .rule: "rule"
        case .photo: "photo"
        case .time: "time"
        case .turns: "turns"
        case .recipe: "recipe"
        case .kind: "kind"
        case .servings: "servings"
        case .shops: "shops"
        case .aisles: "aisles"
        case .series: "series"
        case .origin: "origin"
        case .trashed: "trashed"
        case .createdMilliseconds: "created"
        case .pinned: "pinned"
        case .archived: "archived"
        case .template: "template"
        case .closed: "closed"
        case .role: "role"
        case .memberName, .username: "username"
        case .invitationRole: "invitation"
        case .linkRole: "link"
        case .allowsLinks: "links"
        case .expiresMilliseconds: "expiresAt"
        case .passwordVerifier: "password"
        case .administrator: "administrator"
        case .locked: "locked"
        case .suspended: "suspended"
        case .registration: "registration"
        case .identity: "identity"
        default: "field \(rawValue)"
        }
    }

    /// The fields of a list's head that editors may change.
    package static var ofEditors: [Field] { [.name, .kind, .servings, .note, .photo, .original] }

    /// Whether only the rules for items read it, so that a change of it is no news.
    package var isBookkeeping: Bool {
        self == .series || self == .origin || self == .within || Field.author ... .movedTo ~= self
            || Field.tickedTarget ... .link ~= self
            || Field.guessedCategory ... .calendarProperties ~= self
            || Field.section ..< .rule ~= self || self == .progress || self == .scheduleMark
            || self == .concurrentTicks || self == .recipeID || self == .recipeAmount
            || Field.takenOff ... .original ~= self || self == .closedLink || self == .formerGuests
            || isOfSentTask
    }

    package var isOfSentTask: Bool { Field.calendarState.rawValue...106 ~= rawValue }

    /// The field's value as programs read it. People are named by the text of their id, not by its
    /// bytes.
    package func readable(_ value: Value) -> Value {
        self == .assignee ? value.user.map { .string($0.hex) } ?? .null : value
    }

    /// The names of the two amounts that make up `quantity`.
    package static var targetWord: String { "target" }
    package static var acquiredWord: String { "acquired" }
}

extension Fields {
    /// Whether this version says that a member was removed. It hides all concurrent versions, so
    /// that no edit of the entry brings the member back.
    package var isDeparture: Bool { registers.count == 1 && registers[0].field == .departed }

    package var toldCounters: [Slot<Counter>] { counters.filter { !$0.field.isBookkeeping } }
}

extension Counter {
    /// The amounts that people and programs read, under their names.
    package var amounts: [(word: String, value: Int64)] {
        [(Field.targetWord, target), (Field.acquiredWord, acquired)]
    }
}
