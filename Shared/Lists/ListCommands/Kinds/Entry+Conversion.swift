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
        return kind == .recipe && register(.list) != nil ? .packing : kind
    }
}

extension Entry {
    /// Whether a merge that has changed it makes its list's `ItemAddress.head` a candidate for `followUp`.
    package var mayNeedConversion: Bool { shown.unconvertedKind != nil && isListed }
}
