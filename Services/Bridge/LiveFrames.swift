import Bus
import Foundation
import ListCRDT
import NIOCore
import Ring

/// A message from a device, in JSON.
struct LiveRequest: Decodable {
    struct Follow: Decodable {
        var list: String
        /// The context of what the device has, in base64.
        var context: String?
        /// Whether it wants the list's items in JSON.
        var items: Bool?
        /// The `SyncFormat.protocolNumber` of a device that keeps a replica.
        var `protocol`: Int?
    }

    var token: String?
    var follow: [Follow]?
    var unfollow: [String]?
    /// All lists that the device has on screen now.
    var open: [String]?

    var isEmpty: Bool { token == nil && follow == nil && unfollow == nil && open == nil }
}

extension LiveRequest {
    init?(_ json: String) {
        guard let request = try? JSONDecoder().decode(Self.self, from: Data(json.utf8)) else {
            return nil
        }
        self = request
    }
}

/// Creates the bridge's messages to devices, in JSON.
enum LiveFrames {
    struct Followed: Encodable {
        var list: String
        var role: String
        var context: String
        var delta: String?
    }

    struct Failure: Encodable {
        var code: String
        var message: String
        var list: String?
    }

    struct Unfollowed: Encodable {
        var list: String
        var reason: String
    }

    static func ready(user: UserID, username: String, expiresMilliseconds: UInt64) -> String {
        json([
            "ready": [
                "user": user.hex, "username": username, "expiresAt": timeText(expiresMilliseconds),
            ]
        ])
    }

    static func following(_ lists: [Followed]) -> String { json(["following": lists]) }

    /// The content of one answer for all lists of a request.
    static func followed(_ lists: [Followed], _ failures: [Failure]) -> String {
        json(FollowAnswer(following: lists, errors: failures))
    }

    /// The content of the answer to a renewed token.
    static func renewed(expiresMilliseconds: UInt64) -> String {
        json(["expiresAt": timeText(expiresMilliseconds)])
    }

    static func unfollowed(_ lists: [Unfollowed]) -> String { json(["unfollowed": lists]) }

    static func digest(_ list: DocumentID, _ context: Context) -> String {
        json(["digest": ["list": list.hex, "context": base64(context.encoded())]])
    }

    static func presence(_ list: DocumentID, _ people: [PresentPerson]) -> String {
        let users = people.map { Present.User(user: $0.user.hex, username: $0.username) }
        return json(["presence": Present(list: list.hex, users: users)])
    }

    static func error(_ failure: Failure) -> String { json(["error": failure]) }

    static func change(_ change: LiveChange) -> String {
        frame(
            "change",
            Change(
                list: change.document.hex, by: change.username, at: timeText(change.atMilliseconds),
                trace: hexDigits(change.trace),
                what: what(change.delta), delta: base64(change.delta.encoded())))
    }

    static func items(_ items: ItemsMessage) -> String { frame("items", items) }

    static func base64(_ bytes: [UInt8]) -> String { Data(bytes).base64EncodedString() }

    private struct FollowAnswer: Encodable {
        var following: [Followed]
        var errors: [Failure]
    }

    private struct Present: Encodable {
        struct User: Encodable {
            var user, username: String
        }

        var list: String
        var users: [User]
    }

    // MARK: - The changed fields

    private struct Change: JSONObject {
        var list, by, at, trace: String
        var what: [What]
        var delta: String

        func writeFields(to json: inout JSONWriter) {
            json.field("at", at)
            json.field("by", by)
            json.field("delta", delta)
            json.field("list", list)
            json.field("trace", trace)
            json.field("what", what) { $0 }
        }
    }

    private struct What: JSONObject {
        /// The id of an item, a member or a shop, or `list` for the list's own fields.
        var item: String
        var field: String
        var value: Value

        func writeFields(to json: inout JSONWriter) {
            json.field("field", field)
            json.field("item", item)
            switch value {
            case .null: json.field("value", String?.none)
            case .bool(let truth): json.field("value", truth)
            case .int(let number): json.field("value", number)
            case .string(let text): json.field("value", text)
            case .bytes(let bytes): json.field("value", base64(bytes))
            }
        }
    }

    private static func what(_ delta: Delta) -> [What] {
        delta.toldEntries.flatMap { key, change -> [What] in
            let item = key == .head ? "list" : key.id.hex
            guard let news = change.told else {
                return [What(item: item, field: "removed", value: .bool(true))]
            }
            let registers = news.registers.map {
                What(item: item, field: $0.field.word, value: $0.field.readable($0.content.value))
            }
            let amounts = news.fields.toldCounters.flatMap(\.content.amounts).map {
                What(item: item, field: $0.word, value: .int($0.value))
            }
            return registers + amounts
        }
    }

    private static func frame(_ name: String, _ content: some JSONObject) -> String {
        "{\"\(name)\":" + String(buffer: JSONWriter.bytes(of: content)) + "}"
    }

    private static func json(_ content: some Encodable) -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return (try? encoder.encode(content)).map { String(decoding: $0, as: UTF8.self) } ?? "{}"
    }
}
