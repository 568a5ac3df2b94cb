internal import Foundation
internal import ItemRules
package import ListCRDT
internal import ListFiles
internal import PlainText

/// A version of a task that a client has. An edit is compared with it, so that only what the client has changed is
/// written. Each served task has its own in the property X-LARDER-SEEN, which most clients return.
struct SeenTodo {
    static let property: Text = "X-LARDER-SEEN"
    /// Release 0.5.0 has written digests of only these parts, and one of all extras.
    private static let firstParts = Array(TodoPart.named.prefix(5))

    private(set) var list: DocumentID
    var wishes: [EntryID]
    var name: Text
    var amounts: [Amount]
    let isDone: Bool
    let due: CivilDate?
    /// For a task that its client moves to another list.
    let repetition: Repetition?
    /// Likewise. Nil unless the task is served, and a later release than 0.5.0 has written its series.
    var series: Series?
    /// As in `SentTask`. 0 if no client has sent the task.
    private(set) var revision: Int
    var digests: [TodoPart: Text]
    /// Set if the UID is derived from another list's id, so that `isOf` needs the long form.
    var hasBroughtUID = false
    private let extrasDigest: Text
    private var uidDigest: Text = ""
    /// False if it has been read from the short form, which lacks the digests of the later parts.
    private var isComplete = true

    init(_ todo: Todo, of row: ItemRow, in list: DocumentID, revision: Int) {
        self.list = list
        self.revision = revision
        wishes = row.ids
        name = row.name
        amounts = row.amounts
        repetition = row.details.repetition
        isDone = todo.isDone
        due = todo.due?.date
        digests = todo.digests
        extrasDigest = todo.extrasDigest
        uidDigest = todo.uid.shortDigest
    }

    func changedParts(in other: [TodoPart: Text]) -> Set<TodoPart> {
        Set(digests.keys).union(other.keys).filter { digests[$0] != other[$0] }
    }

    /// The property has them as they are said: 1.5 kg for 1500 g.
    func hasAmounts(_ others: [Amount]) -> Bool { amounts.map(\.words) == others.map(\.words) }

    /// False for the copy of a task, which has the property of its original.
    func isOf(uid: Text) -> Bool {
        uidDigest == uid.shortDigest
            || ResourceName.wishes(for: uid, in: list).contains(where: wishes.contains)
    }

    /// That of the task which had this property. The short form is of one with a derived UID.
    var servedUIDDigest: Text? {
        uidDigest.nonEmpty
            ?? wishes.first.map { ResourceName(derivedFrom: $0, in: list).uid.shortDigest }
    }

    /// With the ids that its wishes have after a move to that list.
    func moved(to target: DocumentID) -> SeenTodo {
        var seen = self
        seen.list = target
        seen.wishes = wishes.map { $0.moved(from: list, to: target) }
        return seen
    }

    /// Gives the short form the digests that it lacks, as far as the edit and the present task tell them.
    func completed(by sent: Todo, current: SeenTodo) -> SeenTodo {
        guard !isComplete else { return self }
        var seen = self
        let sentDigests = sent.digests
        if !extrasDigest.isEmpty {
            let source = extrasDigest == sent.extrasDigest ? sentDigests : current.digests
            for (part, digest) in source where part.isOther { seen.digests[part] = digest }
        }
        seen.digests[.stamps] = sentDigests[.stamps]
        let isStillCompleted = sent.isDone && sent.task.text("status").folded != "cancelled"
        if isDone { seen.digests[.status] = isStillCompleted ? sentDigests[.status] : "completed" }
        return seen
    }

    /// A JSON array in base64, which needs no escaping. Clients store it, so later releases may only append to it.
    var encoded: Text {
        let first = Self.firstParts.map { digests[$0] ?? "" } + [extrasDigest]
        var values: [JSON] = [
            JSON(([list] + wishes).map(\.hex).joined(separator: " ")), .string(name),
            .array(amounts.map { .string($0.said.number + "|" + $0.said.unit) }), .bool(isDone),
            JSON(due?.text), .string(first.joined(" ")), JSON(repetition?.rule),
        ]
        if revision > 0 || series != nil || hasBroughtUID {
            let later = digests.filter { !Self.firstParts.contains($0.key) }
            values += [JSON(number: Int64(revision)), .string(uidDigest), .string(later.encoded)]
            if let series, let repetition { values.append(JSON(series.text(of: repetition))) }
        }
        return Text(
            JSON.array(values).written().bytes.withBuffer { Data($0) }.base64EncodedString())
    }

    /// Nil if it is missing or damaged.
    init?(encoded text: Text) {
        guard !text.isEmpty, let data = Data(base64Encoded: text.string),
            let values = try? JSON(parsing: Text(bytes: Bytes(Array(data)))).elements,
            values.count >= 7
        else { return nil }
        let ids = (values[0].text ?? "").words.compactMap { Identifier(hex: $0.string) }
        let first = (values[5].text ?? "").split(" ")
        guard !ids.isEmpty, Set(ids).count == ids.count, first.count > Self.firstParts.count else {
            return nil
        }
        list = ids[0]
        wishes = Array(ids.dropFirst())
        name = values[1].text ?? ""
        amounts = (values[2].elements ?? []).prefix(200).compactMap { $0.text?.cut(at: "|") }
            .compactMap { Amount(field: $0.head, unit: $0.tail) }
        isDone = values[3].isTrue
        due = values[4].string.flatMap { CivilDate($0) }
        repetition = values[6].string.flatMap { Repetition(rule: $0) }
        extrasDigest = first[Self.firstParts.count]
        isComplete = values.count >= 10
        revision = isComplete ? Int(clamping: values[7].integer ?? 0) : 0
        uidDigest = isComplete ? values[8].text ?? "" : ""
        digests = isComplete ? [TodoPart: Text](encoded: values[9].text ?? "") : [:]
        for (part, digest) in zip(Self.firstParts, first) { digests[part] = digest.nonEmpty }
        if let repetition, let text = values.dropFirst(10).first?.string {
            series = Series(text, of: repetition)
        }
    }
}

extension [TodoPart: Text] {
    /// “5=1f3a… 0c9e…=77b2…”: the place of a part in `TodoPart.named`, or the digest of its name.
    var encoded: Text {
        map { part, digest -> Text in
            if case .other(let name) = part { return name + "=" + digest }
            return Text(number: Int64(TodoPart.named.firstIndex(of: part) ?? 0)) + "=" + digest
        }.inByteOrder.joined(" ")
    }

    init(encoded text: Text) {
        self.init()
        for (key, digest) in text.words.compactMap({ $0.cut(at: "=") }) {
            let place = key.count == 1 ? key.integer.map { Int($0) } : nil
            let named = place.flatMap { TodoPart.named.dropFirst($0).first }
            self[named ?? .other(key)] = digest
        }
    }
}

extension Todo {
    /// The other list that has served it. Nil if it has got another category since, which is then meant for `list`.
    package func formerList(whenPutInto list: DocumentID) -> DocumentID? {
        guard let seen, seen.list != list else { return nil }
        return seen.digests[.category] == digests[.category] ? seen.list : nil
    }

    /// That of the chore that it was served for. Nil if it has another date, time or rule by now.
    var servedSeries: Series? {
        guard !isDone, let seen else { return nil }
        let changed = seen.changedParts(in: digests)
        return changed.isDisjoint(with: [.date, .time, .rule, .count]) ? seen.series : nil
    }

    /// The name and amounts of the row that it was served for, so that a move does not read them anew.
    /// Nil if it has another title by now.
    var servedItems: [ItemDraft]? {
        guard let seen, !seen.name.isEmpty else { return nil }
        let title = [seen.amounts.map(\.words).joined(" + "), seen.name].phrase
        guard title == line else { return nil }
        let amounts: [Amount?] = seen.amounts.isEmpty ? [nil] : seen.amounts
        return amounts.map { amount in
            var draft = ItemDraft(name: "")
            draft.say(seen.name, amount)
            return draft
        }
    }
}
