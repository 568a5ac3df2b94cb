package import ListCRDT

/// What a device does after a sync about an entry that a late edit has reached. An edit outlives a
/// removal, so it brings back an item that was only replaced or moved. The list remembers those for
/// a while, and the two are merged again. Devices that do so at once agree.
package enum Mending: Sendable {
    /// Ask again, with what that list has under this id at the end of the trail.
    case look(DocumentID, EntryID)
    case edit([EntryEdit])
    /// The wish follows its move to that list, by `Transfer.following`.
    case follow(DocumentID)
    /// The wish was taken off with its recipe, and leaves again.
    case takeOff(Wish, TakeOffRecord)

    /// What a list has under one id. It is empty if the person cannot edit that list.
    package struct Trace: Sendable {
        package let list: DocumentID
        package var wish, retired: Wish?
        var takenOff: TakeOffRecord?
        package var movedTo: DocumentID?
        /// The time of that note's stamp. A wish that has arrived later has come back, and stays.
        package var moved: UInt64 = 0

        package init(on list: DocumentID) { self.list = list }

        package init<Failure>(
            of id: EntryID, on list: DocumentID, reading entry: (EntryKey) throws(Failure) -> Entry?
        ) throws(Failure) {
            self.list = list
            wish = try entry(EntryKey(.items, id)).map { Wish(ItemView(id, $0)) }
            let remembered = try entry(EntryKey(.retired, id))
            takenOff = TakeOffRecord(remembered)
            if takenOff == nil { retired = remembered.map { Wish(ItemView(id, $0)) } }
            let note = try entry(EntryKey(.moved, id))?.shown.register(.movedTo)
            (movedTo, moved) = (
                note?.value.text.flatMap { DocumentID(hex: $0) }, note?.stamp.time ?? 0
            )
        }
    }

    /// How many retired items a list remembers, and how many moved ones.
    package static let rememberedMax = 200
    private static let movesMax = 8
    private static let noteBytesMax = 1_000

    /// Nil if all is well. That is so unless an id is in two collections.
    ///
    /// - Parameter trail: begins with the list that is mended.
    package init?(_ trail: [Trace]) {
        guard let here = trail.first, let last = trail.last, let own = here.wish ?? here.retired
        else { return nil }
        let there = trail.count > 1 ? last.wish ?? last.retired : nil
        let arrived = there?.arrived ?? 0
        // Of two that point to each other, the later arrival stays. One that has come back and was
        // removed may be there by a late edit, which knows of no arrival.
        let hasMoved =
            arrived > 0
            ? arrived > last.moved || (arrived, last.list) > (own.arrived, here.list)
            : there != nil && last.movedTo == nil
        if here.retired != nil, here.wish != nil || hasMoved {
            self = .edit(Self.restoring(own.id))
        } else if hasMoved {
            self = .follow(last.list)
        } else if let next = last.movedTo, last.moved >= own.arrived, trail.count <= Self.movesMax,
            !trail.contains(where: { $0.list == next })
        {
            self = .look(next, own.id.moved(from: here.list, to: next))
        } else if let record = last.takenOff, let wish = here.wish, wish.isOpenForRecipe,
            wish.arrived < record.stamp.time
        {
            self = .takeOff(wish, record)
        } else if here.takenOff != nil, here.wish != nil {
            self = .edit([TakeOffRecord.removing(own.id)])
        } else {
            return nil
        }
    }

    /// Removes the oldest entries of `retired` or `moved`, which are given with the newest last.
    package static func forgetting(_ ids: [EntryID], in collection: DocumentCollection)
        -> [EntryEdit]
    {
        ids.dropLast(rememberedMax).map { EntryEdit(id: $0, in: collection, changes: nil) }
    }

    /// A late edit brings a wish back, and must find its tick. One with a long note is forgotten at
    /// once, so that removing it makes room on a full list.
    package static func removing(_ wishes: [Wish]) -> [EntryEdit] {
        var room = rememberedMax
        return wishes.flatMap {
            guard $0.draft.checked, room > 0, $0.draft.note?.utf8.count ?? 0 <= noteBytesMax else {
                return [EntryEdit(id: $0.id, changes: nil)]
            }
            room -= 1
            return retiring([$0])
        }
    }

    static func retiring(_ wishes: [Wish]) -> [EntryEdit] {
        wishes.flatMap {
            [
                EntryEdit(EntryKey(.retired, $0.id), adopting: EntryKey(.items, $0.id)),
                EntryEdit(id: $0.id, changes: nil),
            ]
        }
    }

    /// Merges a retired item into the list again.
    package static func restoring(_ id: EntryID) -> [EntryEdit] {
        [
            EntryEdit(EntryKey(.items, id), adopting: EntryKey(.retired, id)),
            EntryEdit(id: id, in: .retired, changes: nil),
        ]
    }
}
