import ReplicaStore
import SyncProtocol

/// Says in words why the server does not take a list, or what it has lost of it.
enum TroubleWords {
    static func isLoss(_ trouble: SyncStatus) -> Bool {
        trouble == .gone || trouble == .notConfirmed
    }

    static func short(_ trouble: SyncStatus) -> String {
        switch trouble {
        case .forbidden: "no longer shared with you"
        case .gone: "no longer on the server"
        case .notConfirmed: "no longer whole on the server"
        default: "not taken by the server"
        }
    }

    /// The same in whole sentences.
    static func whole(_ trouble: DeviceStatus.Trouble) -> String {
        let what =
            switch trouble.status {
            case .forbidden: "This list is no longer shared with you."
            case .gone: "The server no longer has this list."
            case .notConfirmed: "The server no longer has all of this list."
            default: "The server does not take what was changed in this list."
            }
        let until = trouble.status == .forbidden ? " until you run larder delete" : ""
        return "\(what) This device keeps its copy\(until). \(trouble.advice)"
    }
}
