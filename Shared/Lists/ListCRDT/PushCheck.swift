/// Why a push is refused before any of it is merged. The client has to change what it sends.
package enum PushRefusal: Error, Hashable, Sendable {
    package enum Limit: Hashable, Sendable {
        case operationsInPush, nameCharacters, noteCharacters, categoryCharacters, unitCharacters,
            valueBytes,
            positionBytes

        package var maximum: Int {
            switch self {
            case .operationsInPush: ListLimits.operationsInPush
            case .nameCharacters: ListLimits.nameCharacters
            case .noteCharacters: ListLimits.noteCharacters
            case .categoryCharacters: ListLimits.categoryCharacters
            case .unitCharacters: ListLimits.unitCharacters
            case .valueBytes: ListLimits.valueBytes
            case .positionBytes: ListLimits.positionBytes
            }
        }
    }

    /// The push contains operations without naming their entries.
    case looseDots
    /// The push contains operations of other replicas.
    case foreignOperations
    /// The push uses one dot in two entries.
    case dotInTwoEntries
    case itemWithoutName(EntryKey)
    case overLimit(Limit)
}

/// Checks of what one replica pushes: only operations of its own, each on one entry, within the
/// limits.
extension Delta {
    /// Checks all that can be checked without the document. The server checks the rest: that it
    /// knows the `foreignDots`, that `latestStamp` is not ahead of its clock, and that the person
    /// may make these changes.
    package func checkPush(from sender: ReplicaID) throws(PushRefusal) {
        guard loose.isEmpty else { throw .looseDots }
        guard operationCount(of: sender) <= UInt64(ListLimits.operationsInPush) else {
            throw .overLimit(.operationsInPush)
        }
        let spokenFor = entries.reduce(0 as UInt64) {
            $0.addingSaturated($1.value.covered.dotCount)
        }
        guard spokenFor == covered.dotCount else { throw .dotInTwoEntries }
        guard ownVersionsOnly(by: sender) else { throw .foreignOperations }
        try checkFields()
    }

    /// Checks that all values are within the limits, and that every item has a name.
    package func checkFields() throws(PushRefusal) {
        for (key, change) in entries {
            for version in change.versions {
                try version.fields.checkLimits()
                let name = version.fields[.name]?.text
                if Document.needsName(key, in: kind), name == nil || name == "" {
                    throw .itemWithoutName(key)
                }
            }
        }
    }

    /// Whether `sender` made all operations in the delta, and so all its versions.
    package func ownVersionsOnly(by sender: ReplicaID) -> Bool {
        context.ranges.allSatisfy { $0.replica == sender }
    }

    /// The versions of other replicas that this delta replaces. The sender has seen them, so the
    /// server must know them. If it accepted unknown ones, a device could suppress operations that
    /// others have yet to make.
    package func foreignDots(of sender: ReplicaID) -> Context {
        let replaced = Context(unsorted: entries.flatMap { $0.value.replaced.runs })
        return replaced.subtracting(replaced.dots(of: sender))
    }

    /// The number of operations of `sender` in the delta.
    package func operationCount(of sender: ReplicaID) -> UInt64 {
        context.dots(of: sender).dotCount
    }

    package var latestStamp: Stamp? {
        entries.compactMap { $0.value.latestStamp }.max()
    }

    /// Whether it changes anything in a collection.
    package func touches(_ collection: DocumentCollection) -> Bool {
        entries.contains { $0.key.collection == collection }
    }
}

extension Fields {
    fileprivate func checkLimits() throws(PushRefusal) {
        for slot in registers {
            switch slot.content.value {
            case .null, .bool, .int: break
            case .string(let text): try Fields.check(text, in: slot.field)
            case .bytes(let bytes):
                guard bytes.count <= ListLimits.valueBytes else { throw .overLimit(.valueBytes) }
                guard slot.field != .position || bytes.count <= ListLimits.positionBytes else {
                    throw .overLimit(.positionBytes)
                }
            }
        }
    }

    private static func check(_ text: String, in field: Field) throws(PushRefusal) {
        let bytes = text.utf8.count
        guard bytes <= ListLimits.valueBytes else { throw .overLimit(.valueBytes) }
        let limit: PushRefusal.Limit
        switch field {
        case .name, .recipe: limit = .nameCharacters
        case .note: limit = .noteCharacters
        case .category: limit = .categoryCharacters
        case .unit: limit = .unitCharacters
        default: return
        }
        guard bytes <= limit.maximum || text.count <= limit.maximum else { throw .overLimit(limit) }
    }
}
