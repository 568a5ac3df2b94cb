package import ListCRDT

/// What an operator asks of the coordinator. It names the table or the change that it is about, so
/// it does no harm if it is seen late or twice.
package enum ChangeRequest: Hashable, Sendable {
    /// The first table of a change.
    case begin(PlacementTable)
    case pause(change: UInt64)
    case resume(change: UInt64)
    case cancel(change: UInt64)

    /// The table that follows from it. Nil if it is fulfilled, or too late.
    package func applied(to table: PlacementTable) -> PlacementTable? {
        let change = table.change
        switch self {
        case .begin(let first):
            return change == nil && first.change != nil && first.epoch == table.epoch + 1
                ? first : nil
        case .pause(change?.firstEpoch) where change?.isPaused == false: return table.paused(true)
        case .resume(change?.firstEpoch) where change?.isPaused == true: return table.paused(false)
        case .cancel(change?.firstEpoch) where change?.isCancelled == false:
            return table.cancelled()
        case .pause, .resume, .cancel: return nil
        }
    }

    package var encoded: [UInt8] {
        var writer = ByteWriter()
        switch self {
        case .begin(let first):
            writer.byte(0)
            writer.bytes(first.encoded())
        case .pause(let change): writer.tagged(1, change)
        case .resume(let change): writer.tagged(2, change)
        case .cancel(let change): writer.tagged(3, change)
        }
        return writer.bytes
    }

    package init(decoding bytes: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(bytes)
        switch try reader.byte() {
        case 0: self = .begin(try PlacementTable(decoding: try reader.bytes()))
        case 1: self = .pause(change: try reader.varint())
        case 2: self = .resume(change: try reader.varint())
        case 3: self = .cancel(change: try reader.varint())
        default: throw .malformed(.tag)
        }
        try reader.finish()
    }
}

extension ByteWriter {
    mutating func tagged(_ tag: UInt8, _ number: UInt64) {
        byte(tag)
        varint(number)
    }
}
