import Bus
import ListCRDT
import Testing

@Suite("The words for an item that leaves its list, or comes back")
struct LeavingWordsTests {
    private static let (list, other) = (DocumentID(high: 1, low: 1), DocumentID(high: 2, low: 2))
    private static let key = EntryKey(.items, EntryID(high: 3, low: 3))
    private static let whole = "milk: name milk, note fresh"
    private static let note = FieldChange.set(.note, .string("fresh"))
    private static let tick = FieldChange.set(.checked, .bool(true))

    private var document = Document(kind: .list)
    private var time: UInt64 = 0
    private var added = Delta(kind: .list)

    init() { added = edit([.set(.name, .string("milk")), Self.note]) }

    private mutating func edit(_ changes: [FieldChange], by number: UInt64 = 5) -> Delta {
        time += 1
        let replica = ReplicaID(rawValue: number)
        return document.editCounting(
            Self.key, changes, dot: Dot(replica, time),
            stamp: Stamp(time: time << 16, replica: replica))
    }

    private mutating func words(_ changes: FieldChange..., by number: UInt64 = 5) -> String {
        ChangeWords.describe(edit(changes, by: number))
    }

    /// The last step of a move: the entry learns which list has its item.
    private mutating func moveAway() throws -> String {
        let entry = try #require(document.entry(Self.key))
        var target = Document(kind: .list)
        time += 1
        let replica = ReplicaID(rawValue: 5)
        let copy = entry.translated(from: Self.list, to: Self.other)
        _ = target.editCounting(
            Self.key, [FieldChange(adopting: copy, but: []), .set(.list, .null)],
            dot: Dot(replica, 1), stamp: Stamp(time: time << 16, replica: replica))
        let there = try #require(target.entry(Self.key)).translated(from: Self.other, to: Self.list)
        return words(
            FieldChange(tellingListOf: there, to: entry), .set(.carried, entry.editDigest),
            .countsNoEdit)
    }

    @Test(
        "A removal is told by name, and a later write that leaves it removed is not",
        arguments: [FieldChange.removal, .replacement], [5, 6] as [UInt64])
    mutating func removal(change: FieldChange, writer: UInt64) {
        #expect(words(change) == "milk: removed")
        #expect(words(.set(.category, .string("Dairy")), .countsNoEdit, by: writer) == "")
    }

    @Test("A removal is told when it is sent together with other writes")
    mutating func joined() {
        var sent = edit([Self.tick])
        sent.merge(edit([.removal]))
        sent.merge(edit([.set(.category, .string("Dairy")), .countsNoEdit]))
        #expect(ChangeWords.describe(sent) == "milk: removed")
    }

    @Test("An item that is added and removed in one push is not told")
    mutating func shortLived() {
        added.merge(edit([.removal]))
        #expect(ChangeWords.describe(added) == "")
    }

    @Test("A deletion is told, since it may be an unsent removal of an earlier release")
    mutating func deletion() {
        let delta = document.remove(Self.key, dot: Dot(ReplicaID(rawValue: 6), 1))
        #expect(ChangeWords.describe(delta) == "item \(Self.key.id.hex): removed")
    }

    @Test("A move is told as a removal, and the mark that a late edit was carried is not")
    mutating func move() throws {
        #expect(try moveAway() == "milk: removed")
        #expect(words(.set(.carried, .int(7)), .countsNoEdit) == "")
        #expect(words(.set(.carried, .int(8)), .countsNoEdit, by: 6) == "")
    }

    @Test("A removal that is carried from another list is told")
    mutating func carriedRemoval() throws {
        var elsewhere = self
        _ = elsewhere.edit([.removal], by: 6)
        time = elsewhere.time
        let removed = try #require(elsewhere.document.entry(Self.key))
        #expect(words(FieldChange(adopting: removed, but: []), .countsNoEdit) == "milk: removed")
    }

    @Test("An item is removed with its recipe, or when what had kept it goes")
    mutating func withdrawal() {
        let withdrawal = FieldChange.set(.withdrawn, .bool(true))
        var plain = self
        #expect(plain.words(withdrawal, .countsNoEdit) == "milk: removed")
        _ = edit([.set(.kept, .int(1))])
        #expect(words(withdrawal, .countsNoEdit) == Self.whole)
        #expect(words(.set(.note, .null)) == "milk: removed")
    }

    @Test("An undo tells the whole item")
    mutating func undo() {
        _ = edit([.removal])
        #expect(words(.restoration) == Self.whole)
        #expect(words(Self.tick) == "milk: checked")
    }

    @Test(
        "The edit that lists an item again tells all of it, and the next one does not",
        arguments: [[FieldChange.removal], [.set(.withdrawn, .bool(true)), .countsNoEdit]])
    mutating func editOfUnlisted(leaving: [FieldChange]) {
        _ = edit(leaving)
        #expect(words(Self.tick, by: 6) == Self.whole + ", checked")
        #expect(words(.set(.note, .string("cold")), by: 6) == "milk: note cold")
    }

    @Test("An item whose late edit nobody can carry is told whole when it is listed again")
    mutating func stranded() throws {
        _ = try moveAway()
        #expect(words(.set(.list, .null), .countsNoEdit, by: 6) == Self.whole)
    }
}
