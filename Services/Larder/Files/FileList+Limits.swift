internal import ItemRules
import ListCRDT
import ListFiles
import ReplicaStore

extension FileList {
    /// Room for the list's head, owner and shops, and for positions that are longer than here.
    private static let spareWeight = 64 << 10

    /// Throws if the server would refuse any of this list. Writes nothing.
    func checkLimits(named name: String) throws {
        do {
            let items = drafts
            let head = FieldChange.set(.name, .string(try ReplicaWriter.checked(name, of: "list")))
            var weight = try Self.weight(of: [head], at: .head) + Self.spareWeight
            var position: [UInt8]?
            for (index, item) in items.enumerated() {
                let dot = Dot(Self.replica, UInt64(index) + 1)
                let next = Position.between(position, nil, dot: dot)
                position = next
                weight += try Self.weight(
                    of: ReplicaWriter.checked(item).changes + [.set(.position, .bytes(next))],
                    at: EntryKey(.items, EntryID(dot: dot)))
                guard weight > ListLimits.weight else { continue }
                throw DeviceError.refused(
                    "limit_exceeded",
                    "A list holds \(ListLimits.weight >> 20) MiB, which is the first \(index) of its \(items.count) items."
                )
            }
        } catch let error as DeviceError {
            throw DeviceError.refused(
                error.code, "Nothing was imported, because of “\(name.prefix(60))”. \(error)")
        }
    }

    private static let replica = ReplicaID(rawValue: .max >> 1)

    private static func weight(of changes: [FieldChange], at key: EntryKey) throws -> Int {
        var document = Document(kind: .list)
        let delta = document.edit(
            key, changes, dot: Dot(replica, 1), stamp: Stamp(time: 1, replica: replica))
        do throws(PushRefusal) { try delta.checkPush(from: replica) } catch {
            throw DeviceError(error)
        }
        return delta.weight
    }
}
