internal import Accounts
internal import Bus
internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import Ring

/// Describes in words what operations changed: each field whose value is different afterwards.
/// Pure.
struct ChangeHistory {
    struct Change: Encodable, Equatable {
        struct Subject: Encodable, Equatable {
            var id, name: String
        }

        /// Who made the change: a user name, or the user's id if they are no longer a member.
        var by: String
        /// Null for a returned change whose maker is not known.
        @Nullable var byId: String?
        /// The link whose guest they are.
        @Nullable var byLink: String?
        /// Who returned another's change after the servers had lost it. Null for all others.
        @Nullable var returnedBy: String?
        /// The replica on which the change was made: a device, or a gateway for the JSON API.
        var replica: String
        var at: String
        /// The item or the member that was changed. Null for the list itself.
        @Nullable var item: Subject?
        var field: String
        @Nullable var from: Scalar?
        /// False if nobody knows any more what was there before. Then `from` is null.
        var fromKnown = true
        @Nullable var to: Scalar?
        /// What the change stands for, where `field` does not say it. `openapi.json` has the words.
        var action: String?
        /// The items of a row that have left together.
        var wishes: [String]?
        /// Where they have moved, if the reader may know it.
        var list: Subject?
        /// The name of the recipe that was taken off.
        var recipe: String?
    }

    /// A field's value in JSON.
    enum Scalar: Encodable, Equatable, Sendable {
        case truth(Bool), number(Int64), text(String)

        func encode(to encoder: any Encoder) throws {
            var container = encoder.singleValueContainer()
            switch self {
            case .truth(let truth): try container.encode(truth)
            case .number(let number): try container.encode(number)
            case .text(let text): try container.encode(text)
            }
        }
    }

    /// Fields whose changes are not reported.
    private static let untold: Set<Field> = [
        .createdMilliseconds, .memberName, .expiresMilliseconds, .invitedBy, .aisles,
    ]

    let operations: [LoggedOperation]
    let listKind: ListKind
    let view: GuestView?
    private let people: LoggedPeople
    private var fields: [Dot: Fields]
    /// The versions of which a guest may not read the values.
    private var concealed = Context()
    /// The items that releases up to 0.6.0 have put away ticked. Devices merge late edits with those ticks.
    private let retired: Set<EntryID>

    /// - Parameter operations: newest first, but for those that were returned later.
    /// - Parameter document: the list, whose members give most of the names.
    /// - Parameter view: that of a guest, whose history begins with their link.
    init(_ operations: [LoggedOperation], _ document: Document, view: GuestView?) {
        let people = LoggedPeople(operations, document)
        self.people = people
        self.view = view
        listKind = document.listKind
        let made = { (each: LoggedOperation) in each.asMade(among: people).atMilliseconds }
        let hasReturned = operations.contains(where: \.isReturned)
        var told = hasReturned ? operations.sorted { made($0) > made($1) } : operations
        if let view {
            let link = told.last { $0.key == view.linkKey && $0.delta.replaced.isEmpty }
            let start = link.map(made) ?? view.linkMilliseconds
            var movedAway: [EntryKey: Stamp] = [:]
            for earlier in told where made(earlier) <= start {
                // An offline edit may replace a version that had left the list, and would tell of it.
                concealed.formUnion(earlier.delta.replaced)
                guard let left = earlier.unlistedItem?.shown else { continue }
                concealed.insert(earlier.dot)
                if left.movedTo != nil, movedAway[earlier.key] == nil {
                    movedAway[earlier.key] = left.moveStamp
                }
            }
            told.removeAll { each in
                // Nobody knows when a returned removal was made.
                let isRemoval = each.delta.versions.isEmpty || each.unlistedItem != nil
                let isElsewhere = movedAway[each.key].map { $0 >= each.fields?.moveStamp ?? .zero }
                return made(each) <= start || each.isReturned && isRemoval || isElsewhere == true
            }
        }
        self.operations = told.filter { !$0.isUpkeep }
        let versions = operations.flatMap(\.delta.versions)
        fields = Dictionary(versions.map { ($0.dot, $0.fields) }) { first, _ in first }
        retired = Set(operations.filter { $0.key.collection == .retired }.map(\.key.id))
    }

    /// The versions that the operations have replaced, and that are older than all of them.
    var unreadDots: Context {
        let replaced = operations.reduce(into: Context()) { $0.formUnion($1.delta.replaced) }
        return replaced.subtracting(WritePayload(kind: .list, operations: operations).dots)
            .subtracting(Context(fields.keys))
    }

    /// Takes what was there before from operations that are not told themselves.
    mutating func noteReplaced(_ older: [LoggedOperation]) {
        for version in older.flatMap(\.delta.versions) {
            fields[version.dot] = version.fields
            // It may have left the list before a guest's link was made.
            if view != nil { concealed.insert(version.dot) }
        }
    }

    /// The changes, newest first. Shops are left out, because devices learn their order from every
    /// trip, and that is nothing that somebody did.
    ///
    /// - Parameter subject: only changes of this item or member. Nil for all changes.
    /// - Parameter lists: the names of those `destinations` that the reader may read.
    func changes(of subject: EntryID?, naming lists: [DocumentID: String], today: CivilDate)
        -> [Change]
    {
        let chosen = operations.filter { operation in
            operation.key.collection != .shops && !operation.key.collection.isBookkeeping
                && (subject == nil || (operation.key != .head && operation.key.id == subject))
        }
        let rows = leavingRows(among: chosen, naming: lists, today: today)
        return chosen.flatMap { operation -> [Change] in
            guard let item = operation.unlistedItem else { return changes(by: operation) }
            let edits = editsBeforeLeaving(by: operation, item.shown, isOfOneItem: subject != nil)
            return (rows[operation.dot].map { [$0] } ?? []) + edits
        }
    }

    private func changes(by operation: LoggedOperation) -> [Change] {
        let earlier = replaced(by: operation)
        let before = earlier.fields
        guard let after = operation.fields, !after.isDeparture else {
            // The operation left nothing and replaced nothing: its author overwrote it before
            // anyone saw it. Or it has deleted an item that had left already.
            guard earlier.exists || operation.fields != nil, !before.isDeparture,
                earlier.unlisted == nil
            else { return [] }
            let name = before[.name]?.text
            var removal = change(operation, before, "removed", name.map { .text($0) }, nil)
            removal.fromKnown = !earlier.isForgotten
            return [removal]
        }
        guard !operation.isCarrying else { return [] }
        let edits = edits(by: operation, from: earlier, to: after)
        guard let left = earlier.unlisted else { return edits }
        // If an edit cannot be carried, its item is listed again without anybody's doing.
        let isStranded =
            left.movedTo != nil
            && [Field.adopted, .removed].allSatisfy { left.register($0) == after.register($0) }
        guard !isStranded else { return edits }
        var restored = change(operation, after, Field.name.word, nil, Scalar(after[.name]))
        restored.action = "restored"
        return [restored] + edits
    }

    func edits(by operation: LoggedOperation, from earlier: Replaced, to after: Fields) -> [Change]
    {
        let before = earlier.fields
        // What was returned does not tell what it replaced.
        let isCut = earlier.isForgotten || operation.isReturned
        let latest = after.latestStamp
        let isMerge =
            (retired.contains(operation.key.id) || after.counter(.edits) != nil) && !before.isEmpty
            && after.register(.adopted) != before.register(.adopted)
        func isOwn(_ stamp: Stamp?) -> Bool { !isMerge || stamp?.replica == operation.dot.replica }
        let registers = after.registers.compactMap { slot -> Change? in
            let old = before.register(slot.field)
            guard old != slot.content, !isCut || slot.content.stamp == latest,
                !Self.untold.contains(slot.field), !slot.field.isBookkeeping,
                isOwn(slot.content.stamp)
            else {
                return nil
            }
            var change = change(
                operation, after, slot.field.word,
                Scalar(old.map { slot.field.readable($0.value) }),
                Scalar(slot.field.readable(slot.content.value)))
            change.fromKnown = !earlier.isForgotten
            if slot.field == .due {
                change.action = ItemDates(after).action(since: ItemDates(before))?.rawValue
            } else if slot.field == .recipe, after.isWithdrawn, let recipe = old?.value.text {
                (change.action, change.recipe) = ("takenOff", recipe)
            }
            return change
        }
        return registers
            + quantities(operation, before, after, isCut: isCut).filter {
                $0.field == Field.targetWord ? isOwn(after.counter(.quantity)?.epoch) : !isMerge
            }
    }

    private func quantities(
        _ operation: LoggedOperation, _ before: Fields, _ after: Fields, isCut: Bool
    ) -> [Change] {
        guard let new = after.counter(.quantity), before.counter(.quantity) != new, !isCut else {
            return []
        }
        let old = before.counter(.quantity)
        var changes: [Change] = []
        if old?.target != new.target {
            changes.append(
                change(
                    operation, after, Field.targetWord, old.map { .number($0.target) },
                    .number(new.target)))
        }
        let scale = before[.unit] == after[.unit] ? 1 : after[.scale]?.integer ?? 1
        if Counter.converted(old?.acquired ?? 0, by: scale) != new.acquired {
            let from = old.map { Scalar.number($0.acquired) }
            changes.append(
                change(operation, after, Field.acquiredWord, from, .number(new.acquired)))
        }
        return changes
    }

    /// What an operation has replaced, as far as the operations that wrote it are known here.
    struct Replaced {
        let exists: Bool
        /// Only what the reader may know.
        let fields: Fields
        /// All fields, if it is an item that had left the list.
        let unlisted: Fields?

        var isForgotten: Bool { exists && fields.isEmpty }
    }

    func replaced(by operation: LoggedOperation) -> Replaced {
        let others = operation.delta.replaced
        let known = (others.dots(limit: ReadPayload.historyMax) ?? []).compactMap { dot in
            fields[dot].map { Version(dot: dot, fields: $0) }
        }
        let whole = Entry(versions: known)
        let hadLeft = operation.key.collection == .items && whole.isVisible && !whole.isListed
        return Replaced(
            exists: !others.isEmpty,
            fields: Entry(versions: known.filter { !concealed.contains($0.dot) }).shown,
            unlisted: hadLeft ? whole.shown : nil)
    }

    func change(
        _ operation: LoggedOperation, _ shown: Fields, _ field: String, _ from: Scalar?,
        _ to: Scalar?
    ) -> Change {
        let key = operation.key
        let made = operation.asMade(among: people)
        let isMakerKnown = !operation.isReturned || made.author != .unknownMaker
        let named = { (user: UserID) in people.names[user] ?? user.hex }
        let name = (key.collection == .members ? shown[.memberName] : shown[.name])?.text ?? ""
        return Change(
            by: isMakerKnown ? named(made.author) : "(unknown)",
            byId: isMakerKnown ? made.author.hex : nil,
            byLink: people.links[made.author]?.first?.hex,
            returnedBy: made.author != operation.author ? named(operation.author) : nil,
            replica: operation.dot.replica.hex, at: timeText(made.atMilliseconds),
            item: key == .head ? nil : Change.Subject(id: key.id.hex, name: name), field: field,
            from: from, to: to)
    }
}

extension ChangeHistory.Scalar {
    /// Nil for values without a meaning for people, such as bytes.
    fileprivate init?(_ value: Value?) {
        switch value {
        case .bool(let truth): self = .truth(truth)
        case .int(let number): self = .number(number)
        case .string(let text): self = .text(text)
        case nil, .null, .bytes: return nil
        }
    }
}
