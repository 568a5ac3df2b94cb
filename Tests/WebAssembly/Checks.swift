import ListCRDT
import ReplicaCore

/// What the golden vectors need, and the app does not. `documents.mjs` makes the calls.
@_cdecl("larder_checks")
public func callChecks(_ number: Int32, _ start: UnsafeRawPointer, _ count: Int32) -> Int32 {
    answer(start, count) { (reader, writer) throws(DecodingFailure) in
        switch number {
        case 0: writer.views(of: try Document(decoding: reader.rest()))
        case 1: writer.raw(try reader.document().encoded())
        case 2: writer.raw(try reader.document().delta(since: reader.context()).encoded())
        case 3:
            var document = try reader.document()
            let (key, dot) = (try reader.key(), try reader.dot())
            let stamp = Stamp(time: try reader.varint(), replica: dot.replica)
            // The vectors are those of the CRDT, which counts no edits by itself.
            guard case .change(let changes) = try Intent(decoding: reader.rest()) else {
                return writer.raw(document.remove(key, dot: dot).encoded())
            }
            writer.raw(document.edit(key, changes, dot: dot, stamp: stamp).encoded())
        default:
            let (left, right) = (try reader.bytes(), try reader.bytes())
            writer.raw(Position.between(left, right.isEmpty ? nil : right, dot: try reader.dot()))
        }
    }
}
