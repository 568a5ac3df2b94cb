internal import Accounts
internal import ListCRDT
internal import Ring

extension UserID {
    /// The maker of a returned operation whose replica names nobody, as that of a gateway does.
    static let unknownMaker = UserID.zero
}

/// The log has a returned operation under the person who returned it, and the time of that.
extension LoggedOperation {
    /// Whether `ListCompactor` has made it. It is nobody's edit.
    var isUpkeep: Bool { author == .operators && !isReturned }

    /// With its maker, and the time at which the servers first took it in. For a returned one, its
    /// replica and its stamp have to do. A removal has no stamp, and keeps the time of its return.
    ///
    /// - Parameter people: everybody whom the list or its log names.
    func asMade(among people: LoggedPeople) -> LoggedOperation {
        guard isReturned else { return self }
        var made = self
        if delta.covered.contains(.ofUnknownMaker) {
            made.author = .unknownMaker
        } else if !dot.replica.belongs(to: author) {
            made.author = people.names.keys.filter(dot.replica.belongs).min() ?? .unknownMaker
        }
        made.atMilliseconds = delta.latestStamp?.milliseconds ?? atMilliseconds
        return made
    }

    /// Whether taking back the chosen operations of an entry would take back others' edits too.
    ///
    /// A returned version joins all edits of its entry that the servers had lost. If Ada has added
    /// tea and Ben has ticked it, there is one operation, which is Ben's. The stamps of its fields
    /// still tell of hers.
    ///
    /// - Parameter log: of one entry, as made, oldest first.
    static func joinsKeptEdits(_ log: [LoggedOperation], reverting isReverted: (Self) -> Bool)
        -> Bool
    {
        guard log.contains(where: \.isReturned) else { return false }
        // What nobody has written has this stamp.
        var seen: Set<Stamp> = [.zero]
        for operation in log {
            let registers = operation.delta.versions.flatMap(\.fields.registers)
            let stamps = Set(registers.map(\.content.stamp)).subtracting(seen)
            seen.formUnion(stamps)
            guard operation.isReturned, isReverted(operation) else { continue }
            for stamp in stamps {
                var edit = operation
                edit.atMilliseconds = stamp.milliseconds
                if !stamp.replica.hasOwner(of: operation.dot.replica) {
                    edit.author = .unknownMaker
                }
                if !isReverted(edit) { return true }
            }
        }
        return false
    }
}
