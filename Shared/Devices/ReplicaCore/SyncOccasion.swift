/// What may make a device sync by itself.
package enum SyncOccasion: UInt8 {
    /// The device begins to sync, its policy has changed, or the network is back.
    case start
    /// Its interval has passed.
    case interval
    /// Edits wait.
    case edit
    /// Somebody looks at it again.
    case look
    /// The system wakes it while the app is closed.
    case background

    package enum Policy: UInt8 { case manual, periodic, live }

    /// - Parameters:
    ///   - isConnected: whether others' changes arrive over the live connection.
    ///   - isSetBack: whether the last sync has failed. Its pause is not cut short for an edit.
    package func beginsSync(by policy: Policy, isConnected: Bool, isSetBack: Bool) -> Bool {
        switch self {
        case .start, .background: policy != .manual
        case .interval: policy == .periodic || policy == .live && !isConnected
        case .edit: policy == .live && !isSetBack
        case .look: policy == .live && !isConnected
        }
    }
}
