internal import Bus
internal import GatewayDocuments
internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import ReplicaCore

/// What a revert does or has done, as `openapi.json` describes it.
struct RevertAnswer: JSONObject {
    private struct MovedItem: JSONObject {
        let item, list: String

        func writeFields(to json: inout JSONWriter) {
            json.field("item", item)
            json.field("list", list)
        }
    }

    private let list: ListAnswer
    private var restored: [String] = []
    private var changed: [String] = []
    private var removed: [String] = []
    /// The names of the list's own fields that go back.
    private var listFields: [String] = []
    private var movedHere: [String] = []
    private var movedAway: [MovedItem] = []
    private var edits = 0
    private var unknown = 0
    var undo = Context()

    /// For a repeated request.
    init(_ list: ListAnswer) { self.list = list }

    init(_ list: ListAnswer, _ prepared: PreparedRevert) {
        let plan = prepared.plan
        self.list = list
        edits = plan.steps.count
        unknown = plan.unknown.count
        for step in plan.steps where step.key.collection != .products {
            let words = Wish(ItemView(step.key.id, step.result ?? step.last)).words
            guard !words.isEmpty else { continue }
            if step.isRestoring {
                restored.append(words)
            } else if step.intent.removes {
                removed.append(words)
            } else {
                changed.insert(words, at: step.key == .head ? 0 : changed.count)
            }
        }
        if let head = plan.steps.first(where: { $0.key == .head }), let result = head.result {
            listFields = result.shown.differing(from: head.last.shown).map(\.word)
        }
        movedHere = plan.movedHere.compactMap(prepared.result.document.item).map { Wish($0).words }
        movedAway = plan.movedAway.map { item, list in
            let name = prepared.lists[list]?.entries[.head]?.shown[.name]?.text
            return MovedItem(item: item.words, list: name ?? "")
        }
    }

    func writeFields(to json: inout JSONWriter) {
        json.field("changed", changed)
        json.field("edits", Int64(edits))
        json.field("list", list)
        json.field("listFields", listFields)
        json.field("movedAway", movedAway) { $0 }
        json.field("movedHere", movedHere)
        json.field("removed", removed)
        json.field("restored", restored)
        json.field("undo", undo.isEmpty ? nil : undo.base64)
        json.field("unknown", Int64(unknown))
    }
}

extension Wish {
    /// The amount tells apart the items of one row.
    fileprivate var words: String {
        [draft.said.amount?.words ?? "", draft.said.name].phrase.string
    }
}
