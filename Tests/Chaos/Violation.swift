package import ListCRDT

/// A fault that the checker found in a history.
package enum Violation: Hashable, Sendable, CustomStringConvertible {
    /// Acknowledged edits that are on fewer than two home shards, or that a device lacks.
    case lost(Context, holder: String)
    /// Acknowledged edits that one home shard lacks. Others still have them, but nothing has
    /// repaired this copy.
    case behind(Context, holder: String)
    /// A copy contains operations that nobody made.
    case invented(Context, holder: String)
    /// A copy contains exactly the operations that were made, but its bytes differ from the join of
    /// them.
    case differs(holder: String)
    /// An item is missing that nobody removed, or that somebody edited without having seen its
    /// removal.
    case vanished(EntryKey, holder: String)
    /// An item is there although it was removed by someone who had seen all edits of it.
    case cameBack(EntryKey, holder: String)
    /// An item shows a value that no edit gave it, or that was overwritten.
    case wrongValue(EntryKey, String, holder: String)
    case ownWriteUnseen(String, Context)
    case readWentBack(String, Context)
    /// An answer's context names operations that its delta did not bring.
    case claimedNotDelivered(String, Context)
    /// A keyed edit was not carried out exactly once.
    case miscounted(String, found: Int, made: Int)
    /// A session ended that nobody had ended.
    case loggedOut
    /// A token of a session that had ended was accepted.
    case revived
    /// The server refused a correct request, and not temporarily.
    case refused(String)
    /// The placement table, or where copies are, breaks a rule of the ring.
    case misplaced(String)
    case unsettled(String)

    package var description: String {
        switch self {
        case .lost(let dots, let holder): "lost: \(words(dots)) \(holder)"
        case .behind(let dots, let holder): "behind: \(holder) lacks \(words(dots))"
        case .invented(let dots, let holder): "invented: \(holder) has \(words(dots))"
        case .differs(let holder): "differs: \(holder) has the same operations and other bytes"
        case .vanished(let key, let holder): "vanished: \(key.id.hex) is not on \(holder)"
        case .cameBack(let key, let holder): "came back: \(key.id.hex) is on \(holder)"
        case .wrongValue(let key, let what, let holder):
            "wrong value: \(key.id.hex) on \(holder): \(what)"
        case .ownWriteUnseen(let session, let dots):
            "own write unseen: \(session) was not shown \(words(dots)) again"
        case .readWentBack(let session, let dots):
            "read went back: \(session) was not shown \(words(dots)) again"
        case .claimedNotDelivered(let session, let dots):
            "claimed, not delivered: \(session), \(words(dots))"
        case .miscounted(let what, let found, let made):
            "\(found > made ? "doubled" : "lost"): \(what) counts \(found), not \(made)"
        case .loggedOut: "logged out: the script's refresh was refused"
        case .revived: "revived: a session that had ended"
        case .misplaced(let what): "misplaced: \(what)"
        case .refused(let what): "refused: \(what)"
        case .unsettled(let what): "not settled: \(what)"
        }
    }

    /// The first word or words of the description, for example `lost`.
    package var kind: String { description.split(separator: ":").first.map(String.init) ?? "" }

    /// The acknowledged edits that are lost according to this violation.
    package var lost: Context { if case .lost(let dots, _) = self { dots } else { Context() } }
}

/// The number of operations and their first ranges, for example `4f3a1b2c:7-9`.
private func words(_ dots: Context) -> String {
    let ranges = dots.ranges.prefix(3).map {
        "\($0.hex.prefix(8)):\($1.lowerBound)-\($1.upperBound)"
    }
    return "\(dots.dotCount) operations (\(ranges.joined(separator: " ")))"
}
