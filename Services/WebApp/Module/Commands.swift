import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaCore

/// Runs list commands. `src/core/commands.ts` has the other side.
///
///     input      JSON · device · wall clock · step to undo, or (key · intent: bytes · time) to retry
///     output     JSON · stamp's time · n × (list · n × operation · context: bytes · n × view)
///                · 0, or 1 · n × move · step
///     move       source · id · target · snapshot: bytes · 1 if it is a late edit · n × dot
///     step       n × move · (key · list · entry before: bytes · entry after: bytes) to the end
func runCommands(_ reader: inout ByteReader, _ writer: inout ByteWriter) throws(DecodingFailure) {
    let (request, store) = (
        try reader.json(), PageStore(try reader.device(), wallClock: try reader.varint())
    )
    guard let today = request["today"].date else { throw .malformed(.shape) }
    let editor = ListEditor(store, by: Author(request["user"].id, on: today))
    var result = JSON.null
    for command in request["commands"].all {
        switch command["call"].text ?? "" {
        case "undo": editor.undo(try reader.undoStep(), isRedo: command["isRedo"].isTrue)
        case "followUp":
            editor.followUp(command["items"].all.map { ItemAddress($0.ids[0], $0.ids[1]) })
        case "retry":
            var edits: [RefusedEdit] = []
            while !reader.atEnd {
                try edits.append(
                    RefusedEdit(
                        reader.key(), Intent(decoding: reader.bytes()),
                        atMilliseconds: reader.varint()))
            }
            editor.retry(edits, in: command["list"].id)
        case "finishMoves":
            var unsent = Context()
            for id in command["unsent"].ids {
                unsent.insert(Dot(ReplicaID(rawValue: id.high), id.low))
            }
            editor.finishMoves(to: command["list"].id, unsent: unsent)
        default:
            do { result = try editor.run(ListCommand(command), on: command["list"].id).json } catch
            {
                return try writer.json(JSON(members: [("refusal", JSON(number: error.rawValue))]))
            }
        }
    }
    editor.commit()
    if let failure = store.failure { throw failure }
    let report = editor.report
    let refused = report.refusedMoves.map { move, name, reason in
        JSON.array([
            JSON(ids: [move.source.list, move.source.id, move.target, EntryID(dot: move.copies[0])]
            ), JSON(name), JSON(number: Int64(reason.rawValue)),
        ])
    }
    try writer.json(
        JSON(members: [
            ("result", result), ("undoLists", JSON(ids: editor.undoStep.lists)),
            ("missing", JSON(ids: report.missingLists)),
            ("unresolved", .array(report.unresolved.map { JSON(ids: [$0.list, $0.id]) })),
            ("refusedMoves", .array(refused)),
        ]))
    writer.writes(of: store)
    writer.undoStep(editor.undoStep)
}

extension ByteReader {
    mutating func moves() throws(DecodingFailure) -> [PendingMove] {
        var moves: [PendingMove] = []
        for _ in 0..<(try count()) {
            var move = try PendingMove(
                ItemAddress(identifier(), identifier()), to: identifier(),
                snapshot: entry() ?? Entry(), isLateEdit: flag(), copies: [])
            for _ in 0..<(try count()) { move.copies.append(try dot()) }
            moves.append(move)
        }
        return moves
    }

    fileprivate mutating func undoStep() throws(DecodingFailure) -> UndoStep {
        var step = UndoStep()
        step.moves = try moves()
        while !atEnd { try step.record(key(), in: identifier(), before: entry(), after: entry()) }
        return step
    }
}

extension ByteWriter {
    fileprivate mutating func writes(of store: PageStore) {
        let edited = store.lists.filter { !$0.stored.operations.isEmpty }
        varint(store.device.stamp)
        varint(UInt64(edited.count))
        for list in edited {
            let standing = list.stored.standing
            raw(standing.id.bytes)
            varint(UInt64(list.stored.operations.count))
            for each in list.stored.operations { operation(each) }
            views(
                of: Document(kind: standing.kind, context: standing.context, entries: list.written))
        }
        flag(store.changedMoves != nil)
        if let changed = store.changedMoves { moves(changed) }
    }

    fileprivate mutating func undoStep(_ step: UndoStep) {
        moves(step.moves)
        for change in step.changes {
            key(change.key)
            raw(change.list.bytes)
            bytes(change.before?.encoded() ?? [])
            bytes(change.after?.encoded() ?? [])
        }
    }

    private mutating func moves(_ moves: [PendingMove]) {
        varint(UInt64(moves.count))
        for move in moves {
            raw(move.source.list.bytes + move.source.id.bytes + move.target.bytes)
            bytes(move.snapshot.encoded())
            flag(move.isLateEdit)
            varint(UInt64(move.copies.count))
            for copy in move.copies { dot(copy) }
        }
    }
}
