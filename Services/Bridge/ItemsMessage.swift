import Bus
import ItemRules
import ListCRDT

/// What a follower has to change in its copy of a list's items.
struct ItemsMessage: JSONObject {
    struct Placed: JSONObject {
        /// In hexadecimal, so that it sorts as text.
        let position: String
        let item: ItemJSON

        init(_ view: ItemView, on kind: ListKind) {
            position = view.position.map { String(0x100 + Int($0), radix: 16).dropFirst() }.joined()
            item = ItemJSON(view, category: view.category(on: kind))
        }

        func writeFields(to json: inout JSONWriter) {
            json.field("item", item)
            json.field("position", position)
        }
    }

    /// The weight of the items in one message, unless it has only one.
    private static let weightMax = 128 << 10

    let list, name: String
    let trashed: Bool
    let kind: String?
    /// Whether the copy is to be emptied first.
    var reset = false
    var set: [Placed] = []
    var removed: [String] = []
    /// With which the follower can resume. Empty while it would have to begin anew.
    var version = ""

    func writeFields(to json: inout JSONWriter) {
        if let kind { json.field("kind", kind) }
        json.field("list", list)
        json.field("name", name)
        json.field("removed", removed)
        json.field("reset", reset)
        json.field("set", set) { $0 }
        json.field("trashed", trashed)
        json.field("version", version)
    }

    /// One message or more, with these items as the document has them.
    static func telling(_ keys: [EntryKey], of list: DocumentID, _ document: Document) -> [Self] {
        let head = document.entries[.head]?.shown
        let empty = Self(
            list: list.hex, name: head?[.name]?.text ?? "", trashed: document.trashed != nil,
            kind: head?[.kind]?.text)
        let kind = document.listKind
        var (messages, weight) = ([empty], 0)
        for key in keys {
            guard let entry = document.entries[key] else {
                messages[messages.count - 1].removed.append(key.id.hex)
                continue
            }
            if weight > 0, weight + entry.weight > weightMax {
                messages.append(empty)
                weight = 0
            }
            weight += entry.weight
            messages[messages.count - 1].set.append(Placed(ItemView(key.id, entry), on: kind))
        }
        return messages
    }
}
