import PlainText
import ListCRDT
import ListCommands
import ReplicaCore

// How values with several parts are packed into bytes between JavaScript and the module:
//
//     key        collection: byte · id: 16 bytes
//     dot        replica: 8 bytes · counter
//     fields     n × register · n × counter
//     register   field · value, as in an intent · stamp's time
//     counter    field · target: signed · acquired: signed · stamp's time
//     operation  sequence · dot · key · intent: bytes · delta: bytes · stamp's time
//                · time of the edit in milliseconds
//     document   kind: byte · context: bytes · n × (key · entry: bytes)
//     view       key · entry: bytes · 1 if it `hasMoved` · 1 if it `needsCarrying`
//                · number of versions, or 0 unless it is listed · if any: replica that changed it last
//                · fields · if several: (dot · fields) of each, with amounts that compare
//     n × thing  how many, then each
//
// Numbers without a size are LEB128. No bytes stand for an empty context, and for no entry.

extension ByteReader {
    mutating func flag() throws(DecodingFailure) -> Bool { try byte() == 1 }
    mutating func rest() throws(DecodingFailure) -> [UInt8] { Array(try raw(remaining)) }
    mutating func delta() throws(DecodingFailure) -> Delta { try Delta(decoding: bytes()) }

    mutating func json() throws(DecodingFailure) -> JSON {
        let text = Text(bytes: Bytes(try bytes()))
        do { return try JSON(parsing: text) } catch { throw .malformed(.text) }
    }

    mutating func context() throws(DecodingFailure) -> Context {
        let bytes = try bytes()
        return bytes.isEmpty ? Context() : try Context(decoding: bytes)
    }

    mutating func entry() throws(DecodingFailure) -> Entry? {
        let bytes = try bytes()
        return bytes.isEmpty ? nil : try Entry(decoding: bytes)
    }

    mutating func document() throws(DecodingFailure) -> Document {
        Document(kind: try kind(), context: try context(), entries: try entries())
    }

    mutating func kind() throws(DecodingFailure) -> DocumentKind {
        let number = try byte()
        guard let kind = DocumentKind(rawValue: number) else { throw .unknownKind(number) }
        return kind
    }

    mutating func identifier() throws(DecodingFailure) -> Identifier {
        Identifier(high: try fixed64(), low: try fixed64())
    }

    mutating func key() throws(DecodingFailure) -> EntryKey {
        EntryKey(DocumentCollection(rawValue: try byte()), try identifier())
    }

    mutating func replica() throws(DecodingFailure) -> ReplicaID {
        ReplicaID(rawValue: try fixed64())
    }

    mutating func dot() throws(DecodingFailure) -> Dot { Dot(try replica(), try varint()) }

    mutating func entries() throws(DecodingFailure) -> [EntryKey: Entry] {
        var entries: [EntryKey: Entry] = [:]
        for _ in 0..<(try count()) { entries[try key()] = try Entry(decoding: try bytes()) }
        return entries
    }

    mutating func operation() throws(DecodingFailure) -> PendingOperation {
        PendingOperation(
            sequence: Int64(bitPattern: try varint()), dot: try dot(), key: try key(),
            intent: try Intent(decoding: try bytes()), delta: try Delta(decoding: try bytes()),
            stampTime: try varint(), atMilliseconds: try varint())
    }
}

extension ByteWriter {
    mutating func flag(_ truth: Bool) { byte(truth ? 1 : 0) }

    /// Nil stands for a request that was not understood.
    mutating func json(_ answer: JSON?) throws(DecodingFailure) {
        guard let answer else { throw .malformed(.shape) }
        bytes(answer.written().bytes.withBuffer { Array($0) })
    }

    mutating func key(_ key: EntryKey) {
        byte(key.collection.rawValue)
        raw(key.id.bytes)
    }

    mutating func dot(_ dot: Dot) {
        fixed64(dot.replica.rawValue)
        varint(dot.counter)
    }

    mutating func fields(_ fields: Fields) {
        varint(UInt64(fields.registers.count))
        for slot in fields.registers {
            varint(UInt64(slot.field.rawValue))
            slot.content.value.write(to: &self)
            varint(slot.content.stamp.time)
        }
        let counters = fields.counters.filter { $0.field != .edits }
        varint(UInt64(counters.count))
        for slot in counters {
            varint(UInt64(slot.field.rawValue))
            signed(slot.content.target)
            signed(slot.content.acquired)
            varint(slot.content.epoch.time)
        }
    }

    /// `context: bytes · n × view`
    mutating func views(of document: Document) {
        bytes(document.context.encoded())
        varint(UInt64(document.entries.count + document.hidden.count))
        for (key, entry) in document.entries { view(key, entry, isListed: true) }
        for (key, entry) in document.hidden { view(key, entry, isListed: false) }
    }

    private mutating func view(_ key: EntryKey, _ entry: Entry, isListed: Bool) {
        self.key(key)
        bytes(entry.encoded())
        flag(entry.hasMoved)
        flag(entry.hasMoved && entry.needsCarrying)
        varint(isListed ? UInt64(entry.versions.count) : 0)
        guard isListed else { return }
        fixed64(entry.latest?.dot.replica.rawValue ?? 0)
        fields(entry.shown)
        guard entry.versions.count > 1 else { return }
        let comparable = Fields.withComparableAmounts(entry.versions.map { $0.fields })
        for index in comparable.indices {
            dot(entry.versions[index].dot)
            fields(comparable[index])
        }
    }

    mutating func operation(_ operation: PendingOperation) {
        varint(UInt64(bitPattern: operation.sequence))
        dot(operation.dot)
        key(operation.key)
        bytes(operation.intent.encoded())
        bytes(operation.delta.encoded())
        varint(operation.stampTime)
        varint(operation.atMilliseconds)
    }
}
