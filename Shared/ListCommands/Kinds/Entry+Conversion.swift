internal import ItemRules
package import ListCRDT

/// A conversion is the edit that a change of the list's kind makes to an item.
extension Entry {
    /// The kind of list, one with sections, for which its category was written. Nil if the item has been
    /// converted since, or has got a category on another kind of list.
    var unconvertedKind: ListKind? {
        let fields = shown
        guard let mark = fields.register(.writtenFor), !fields.isCategoryGuessed else { return nil }
        let isCurrent = mark.stamp.time >= fields.register(.category)?.stamp.time ?? 0
        return isCurrent ? ListKind(named: mark.value.text) : nil
    }

    /// Whether a merge that has changed it makes its list's `ItemAddress.head` a candidate for `repair`.
    package var mayNeedConversion: Bool { unconvertedKind != nil }

    /// Whether conversions have made all of its versions.
    var isOnlyConverted: Bool { versions.allSatisfy { $0.convertedDots != nil } }

    /// The dots of its versions, as they were before any conversions.
    var editedDots: Context {
        versions.reduce(Context()) { $0.union($1.convertedDots ?? Context($1.dot)) }
    }

    /// Whether it differs from `earlier` only by conversions.
    func isConversion(of earlier: Entry) -> Bool {
        isOnlyConverted && editedDots == earlier.editedDots
    }

    /// Whether `other` has all that people have written into it.
    func hasNoEdits(beyond other: Entry) -> Bool {
        let known = other.shown
        var merged = known
        merged.merge(shown)
        let hasSameRegisters = merged.registers.allSatisfy { slot in
            let isOfConversion =
                slot.field == .converted || KindConversion.fields.contains(slot.field)
            return isOfConversion || slot.content.stamp == known.register(slot.field)?.stamp
        }
        return hasSameRegisters && merged.counters == known.counters
    }
}

extension Version {
    /// The dots of the versions that it has converted. Nil if another kind of edit has made it.
    fileprivate var convertedDots: Context? {
        guard let mark = fields.register(.converted), mark.stamp == fields.latestStamp,
            let bytes = mark.value.data, let dots = try? Context(decoding: bytes),
            dots.contains(dot)
        else { return nil }
        return dots.subtracting(Context(dot))
    }
}
