import ListCRDT
import ReplicaCore
import ReplicaStore

/// Says in words what an operation was meant to do.
enum IntentWords {
    static func say(_ intent: Intent) -> String {
        switch intent {
        case .remove, .removeAsOf: "remove"
        case .change where intent.removes || intent.movesAway: "remove"
        case .change where intent.withdraws: "take its recipe off"
        case .change(let changes): changes.compactMap(say).joined(separator: ", ")
        }
    }

    private static func say(_ change: FieldChange) -> String? {
        switch change {
        case .set(.position, _): "place"
        case .restoration: "restore"
        case .set(let field, _) where field.isBookkeeping: nil
        case .set(.checked, let value): value.truth == true ? "check" : "uncheck"
        case .set(.assignee, let value): value == .null ? "assign to nobody" : "assign"
        case .set(.turns, let value): value == .null ? "no turns" : "take turns"
        case .set(.photo, let value): value == .null ? "no photo" : "photo"
        case .set(.shops, let value): value == .null ? "for every shop" : "choose shops"
        case .set(let field, let value): "\(field.word) “\(say(value))”"
        case .setTarget(_, let target), .moveTarget(let target): "want \(target)"
        case .adopt(let versions): versions.last?[.name].map { "name “\(say($0))”" }
        case .add(.amendments, _), .settle, .countsNoEdit: nil
        case .add(_, let amount): "take \(amount)"
        }
    }

    static func say(_ value: Value) -> String {
        switch value {
        case .null: "none"
        case .bool(let truth): truth ? "yes" : "no"
        case .int(let number): String(number)
        case .string(let text): text
        case .bytes(let bytes):
            bytes.prefix(8).map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
        }
    }
}
