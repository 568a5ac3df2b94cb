/// What a delta tells of one entry, for people and programs.
package struct EntryNews: Sendable {
    /// The whole entry, as its author saw it afterwards.
    package let fields: Fields
    /// The registers that the operations may have set. It lacks none that they did set.
    package let registers: [Fields.Slot<Register>]

    /// Nil if the entry was removed, or is an item that is not listed.
    ///
    /// A version does not say which operation has set a field. But each has one stamp, so n
    /// operations have made at most the n latest.
    package init?(_ change: EntryDelta) {
        let entry = Entry(versions: change.versions)
        let fields = entry.shown
        guard entry.isListed, !fields.isDeparture else { return nil }
        self.fields = fields
        let all =
            fields.registers.map { $0.content.stamp } + fields.counters.map { $0.content.epoch }
        var fresh: [Stamp] = []
        for stamp in all.sorted(by: >) where stamp != fresh.last {
            let made = change.covered.dots(of: stamp.replica).dotCount
            if fresh.isEmpty || fresh.count(where: { $0.replica == stamp.replica }) < made {
                fresh.append(stamp)
            }
        }
        // What replaces nothing is new, or was returned without saying what it has replaced.
        let isAll =
            change.replaced.isEmpty
            || [Field.adopted, .removed, .withdrawn].contains { field in
                fields.register(field).map { fresh.contains($0.stamp) } == true
            }
        registers = fields.registers.filter {
            (isAll || fresh.contains($0.content.stamp)) && !$0.field.isBookkeeping
        }
    }
}
