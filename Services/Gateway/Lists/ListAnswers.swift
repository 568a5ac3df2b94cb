package import Bus
internal import GatewayDocuments
internal import GatewayHTTP
package import HTTPTypes
package import Hummingbird
internal import ItemRules
package import ListCRDT

/// Lists and items in JSON, as described in `openapi.json`.
package struct ListAnswer: JSONObject, Sendable {
    struct Shop: JSONObject, Sendable {
        let id: String
        let name: String?

        func writeFields(to json: inout JSONWriter) {
            json.field("id", id)
            json.field("name", name)
        }
    }

    private let id: DocumentID
    private let reading: DocumentReading
    private let role: Role
    private let today: CivilDate

    init(_ id: DocumentID, _ reading: DocumentReading, role: Role, today: CivilDate) {
        (self.id, self.reading, self.role, self.today) = (id, reading, role, today)
    }

    package func writeFields(to json: inout JSONWriter) {
        let view = reading.document.list
        json.field("id", id.hex)
        let kind = view.kind
        json.field("items", view.items) { ItemJSON($0, category: $0.category(on: kind)) }
        json.field("kind", view.kind.name)
        json.field("name", view.name)
        json.field("note", view.settings.note)
        json.field("role", role.name)
        json.field("rows", view.rows(on: today), RowAnswer.init)
        json.field("servings", view.settings.servings)
        json.field("shops", view.allShops) { Shop(id: $0.id.hex, name: $0.name) }
        json.field("trashed", view.trashed)
        json.field("version", reading.context.base64)
    }
}

extension Response {
    package static func json(_ content: some JSONObject, status: HTTPResponse.Status = .ok)
        -> Response
    {
        Answer(buffer: JSONWriter.bytes(of: content), Answer.jsonType, status: status).response
    }
}

struct ListSummaryAnswer: Encodable, Sendable {
    let id, name, role: String
    let trashed, archived, template: Bool
    let openCount, itemCount, openRowCount, rowCount: Int
    let updatedAt: String
    @Nullable var kind: String?

    /// - Parameter place: what the person's shelf says about the list.
    init(_ id: DocumentID, _ document: Document, role: Role, place: Fields, today: CivilDate) {
        let view = document.list
        self.id = id.hex
        name = view.name
        _kind = Nullable(wrappedValue: view.kind.name)
        self.role = role.name
        trashed = view.trashed
        archived = place[.archived]?.truth ?? false
        template = place[.template]?.truth ?? false
        itemCount = view.items.count
        openCount = view.items.count { !$0.checked }
        let rows = view.rows(on: today)
        (rowCount, openRowCount) = (rows.count, rows.count { $0.state == .open })
        let versions = [document.entries, document.hidden].lazy.flatMap(\.values).flatMap(
            \.versions)
        updatedAt = timeText(versions.compactMap(\.fields.latestStamp).max()?.milliseconds ?? 0)
    }
}

/// The answer to an edit of an item.
struct ItemAnswer: JSONObject, Sendable {
    var item: ItemJSON
    /// Only in the answer to a `text`: the rows of the things that it names.
    var rows: [RowAnswer]?
    /// Only if that was read as a recipe: the lines that were not added.
    var leftOut: [String]?

    init(_ item: ItemView, on kind: ListKind, lastEditor: String? = nil) {
        self.item = ItemJSON(item, category: item.category(on: kind), lastEditor: lastEditor)
    }

    func writeFields(to json: inout JSONWriter) {
        item.writeFields(to: &json)
        if let rows { json.field("rows", rows) { $0 } }
        if let leftOut { json.field("leftOut", leftOut) }
    }
}

extension ItemJSON.Quantity {
    init(_ sum: Counted) {
        self.init(target: sum.target, acquired: sum.acquired, remaining: sum.remaining)
    }
}

package struct MembersAnswer: Encodable, Sendable {
    package struct Member: Encodable, Sendable {
        package let id, username, role: String
        let guest: Bool
    }

    package struct Invitation: Encodable, Sendable {
        package let id, role: String
        let expiresAt: String
    }

    package let members: [Member]
    /// Only shown to owners.
    package let invitations: [Invitation]?

    package init(_ document: Document, role: Role) {
        let view = document.list
        members = view.members.map {
            Member(id: $0.user.hex, username: $0.name, role: $0.role.name, guest: $0.link != nil)
        }
        let invitations = view.invitations.map {
            Invitation(
                id: $0.id.hex, role: $0.role.name, expiresAt: timeText($0.expiresMilliseconds ?? 0))
        }
        self.invitations = role.canManage ? invitations : nil
    }
}
