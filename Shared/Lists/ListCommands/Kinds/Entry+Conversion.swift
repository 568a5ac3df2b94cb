package import ItemRules
package import ListCRDT

extension Fields {
    /// The kind of list, one with sections, for which an item's category was written. Nil if the item has
    /// been converted since, or has got a category on another kind of list.
    package var unconvertedKind: ListKind? {
        guard let mark = register(.writtenFor), !isCategoryGuessed,
            mark.stamp.time >= register(.category)?.stamp.time ?? 0
        else { return nil }
        let kind = ListKind(named: mark.value.text)
        // An ingredient that was moved here is not for a recipe with this list's name.
        return kind == .recipe && register(.arrived) != nil ? .packing : kind
    }
}

extension Entry {
    /// Whether a merge that has changed it makes its list's `ItemAddress.head` a candidate for `repair`.
    package var mayNeedConversion: Bool { shown.unconvertedKind != nil }

    /// Whether conversions have made all of its versions.
    var isOnlyConverted: Bool { versions.allSatisfy { ConversionRecord($0) != nil } }

    /// Whether it differs from `earlier` only by conversions.
    func isConversion(of earlier: Entry) -> Bool {
        isOnlyConverted && ConversionRecord(of: self).edits == ConversionRecord(of: earlier).edits
    }

    /// Whether `other` has all that people have written into it.
    func hasNoEdits(beyond other: Entry) -> Bool {
        let known = other.shown
        let hasSameRegisters = shown.registers.allSatisfy { slot in
            let isOfConversion =
                slot.field == .converted || KindConversion.fields.contains(slot.field)
            return isOfConversion || slot.content.stamp == known.register(slot.field)?.stamp
        }
        return hasSameRegisters && shown.counters == known.counters
    }
}
