internal import Foundation
internal import ItemRules
package import ListCRDT
package import PlainText

/// Names a state of a list for `sync-collection` (RFC 6578). The list's log tells what has changed since its context.
package struct SyncToken: Equatable, Sendable {
    /// Tokens of release 0.5.0 lack the number.
    package static let prefix = "data:,2."

    package let context: Context
    /// A chore is due again without any edit.
    let day: CivilDate
    let checksum: UInt64

    package var text: String {
        let context = Data(context.encoded()).base64EncodedString()
        return "\(Self.prefix)\(day.daysSince1970).\(String(checksum, radix: 16)).\(context)"
    }
}

extension SyncToken {
    package init?(_ text: Text) {
        guard let parts = text.after(Text(Self.prefix))?.split("."), parts.count == 3,
            let days = parts[0].integer, 0..<1_000_000 ~= days,
            let checksum = UInt64(parts[1].string, radix: 16),
            let data = Data(base64Encoded: parts[2].string),
            let context = try? Context(decoding: Array(data))
        else { return nil }
        self.init(context: context, day: CivilDate(daysSince1970: Int(days)), checksum: checksum)
    }
}

extension TaskList {
    package typealias Operation = (key: EntryKey, delta: EntryDelta)

    /// The context only grows, so no earlier value returns.
    package var ctag: String { Text(token(day: CivilDate(daysSince1970: 0)).text).digest.hex }

    package var syncToken: SyncToken { token(day: today) }

    private func token(day: CivilDate) -> SyncToken {
        SyncToken(context: document.context, day: day, checksum: checksum)
    }

    /// What a client with that token lacks. Nil if the operations do not lead from its state to this one.
    ///
    /// - Parameter later: the operations that the token's context lacks.
    /// - Parameter replaced: those of its context whose versions `later` have replaced.
    package func changes(since token: SyncToken, later: [Operation], replaced: [Operation])
        -> (changed: [TaskResource], removed: [Text])?
    {
        let earlier = Dictionary(grouping: replaced, by: \.key)
        func earlierEntry(_ key: EntryKey) -> Entry? {
            let logged = (earlier[key] ?? []).flatMap(\.delta.versions)
            let standing = (document.entry(key)?.versions ?? []).filter {
                token.context.contains($0.dot)
            }
            return logged.isEmpty && standing.isEmpty ? nil : Entry(versions: logged + standing)
        }
        let edited = Set(later.map(\.key).filter { $0.collection == .items })
        var old = self
        var things = old.replace(
            edited.map { ($0.id, earlierEntry($0)) },
            kind: ListSettings(head: earlierEntry(.head)).kind, today: token.day)
        guard old.checksum == token.checksum else { return nil }

        // A client may have had a version from in between, such as its own.
        let editedIDs = Set(edited.map(\.id))
        things.formUnion(editedIDs.compactMap { items[$0]?.thing })
        let changed = things.flatMap { rendered[$0] ?? [] }.filter {
            old.listed($0.file)?.etag != $0.etag || $0.wishes.contains(where: editedIDs.contains)
        }
        let known = things.flatMap { old.rendered[$0] ?? [] }.map(\.file) + later.flatMap(files)
        let removed = Set(known).filter { listed($0) == nil }
        return (
            changed.sorted { $0.file.bytes.lexicographicallyPrecedes($1.file.bytes) },
            Array(removed).inByteOrder
        )
    }

    /// The names under which it has listed its wish.
    private func files(_ operation: Operation) -> [Text] {
        guard operation.key.collection == .items else { return [] }
        let wish = operation.key.id
        return operation.delta.versions.compactMap { version in
            guard Entry(versions: [version]).isListed else { return nil }
            if let given = ResourceName(storedIn: version.fields) { return given.file }
            guard items[wish] == nil else { return nil }
            let brought = ResourceName(broughtBy: wish, with: version.fields, to: id)
            return (brought ?? ResourceName(derivedFrom: wish, in: id)).file
        }
    }
}
