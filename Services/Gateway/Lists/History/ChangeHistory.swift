internal import Accounts
internal import Bus
internal import GatewayHTTP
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
        /// Set on a change of `due` that concerns one occurrence of what repeats.
        var action: String?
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

    private let operations: [LoggedOperation]
    private let people: LoggedPeople
    private var fields: [Dot: Fields]
    /// The items that were put away ticked. Devices merge late edits with those ticks (`Mending`).
    private let retired: Set<EntryID>

    /// - Parameter operations: newest first, but for those that were returned later.
    /// - Parameter document: the list, whose members give most of the names.
    /// - Parameter view: that of a guest, whose history begins with their link.
    init(_ operations: [LoggedOperation], _ document: Document, view: GuestView?) {
        let people = LoggedPeople(operations, document)
        self.people = people
        let made = { (each: LoggedOperation) in each.asMade(among: people).atMilliseconds }
        let hasReturned = operations.contains(where: \.isReturned)
        var told = hasReturned ? operations.sorted { made($0) > made($1) } : operations
        var versions = operations.flatMap(\.delta.versions)
        if let view {
            let link = told.last { $0.key == view.linkKey && $0.delta.replaced.isEmpty }
            let start = link.map(made) ?? view.linkMilliseconds
            // An offline edit may replace a version that had left the list, and would tell of it.
            var ended = Context()
            for earlier in told where made(earlier) <= start {
                ended.formUnion(earlier.delta.replaced)
            }
            versions.removeAll { ended.contains($0.dot) }
            // Nobody knows when a returned removal was made.
            told.removeAll { made($0) <= start || $0.isReturned && $0.delta.versions.isEmpty }
        }
        self.operations = told
        fields = Dictionary(versions.map { ($0.dot, $0.fields) }) { first, _ in first }
        retired = Set(operations.filter { $0.key.collection == .retired }.map(\.key.id))
    }

    /// The versions that the operations have replaced, and that are older than all of them.
    var unreadDots: Context {
        let replaced = operations.reduce(into: Context()) { $0.formUnion($1.delta.replaced) }
        return replaced.subtracting(WritePayload(kind: .list, operations: operations).dots)
    }

    /// Takes what was there before from operations that are not told themselves.
    mutating func noteReplaced(_ older: [LoggedOperation]) {
        for version in older.flatMap(\.delta.versions) { fields[version.dot] = version.fields }
    }

    /// The changes, newest first. Shops are left out, because devices learn their order from every
    /// trip, and that is nothing that somebody did.
    ///
    /// - Parameter subject: only changes of this item or member. Nil for all changes.
    func changes(of subject: EntryID? = nil) -> [Change] {
        operations.filter { operation in
            operation.key.collection != .shops && !operation.key.collection.isBookkeeping
                && (subject == nil || (operation.key != .head && operation.key.id == subject))
        }.flatMap { changes(by: $0) }
    }

    private func changes(by operation: LoggedOperation) -> [Change] {
        let replaced = replaced(by: operation)
        let before = replaced.known
        let isForgotten = replaced.any && before.isEmpty
        let after = operation.delta.versions.first { $0.dot == operation.dot }?.fields
        guard let after, !after.isDeparture else {
            // The operation left nothing and replaced nothing: its author overwrote it before
            // anyone saw it.
            guard replaced.any || after != nil, !before.isDeparture else { return [] }
            let name = before[.name]?.text
            var removal = change(operation, before, "removed", name.map { .text($0) }, nil)
            removal.fromKnown = !isForgotten
            return [removal]
        }
        // What was returned does not tell what it replaced.
        let isCut = isForgotten || operation.isReturned
        let latest = after.latestStamp
        let isMerge =
            retired.contains(operation.key.id) && !before.isEmpty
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
            change.fromKnown = !isForgotten
            if slot.field == .due {
                change.action = ItemDates(after).action(since: ItemDates(before))?.rawValue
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

    /// The fields that the operation replaced, as far as the operations that set them are known
    /// here.
    private func replaced(by operation: LoggedOperation) -> (known: Fields, any: Bool) {
        let others = operation.delta.replaced
        let known = (others.dots(limit: ReadPayload.historyMax) ?? []).compactMap { dot in
            fields[dot].map { Version(dot: dot, fields: $0) }
        }
        return (Entry(versions: known).shown, !others.isEmpty)
    }

    private func change(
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
