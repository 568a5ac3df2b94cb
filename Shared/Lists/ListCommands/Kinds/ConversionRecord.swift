package import ListCRDT

/// The value of `Field.converted`: which versions of an item differ only by conversions. A conversion is
/// the edit that a change of the list's kind makes to an item.
package struct ConversionRecord {
    private static let conversionsMax = 16

    /// The dots of the versions that people have last written.
    private(set) var edits = Context()
    /// The dots of the conversions of exactly those.
    private var conversions = Context()

    /// For the next conversion of this entry.
    package init(of entry: Entry) {
        for version in entry.versions {
            edits.formUnion(Self(version)?.edits ?? Context(version.dot))
        }
        for record in entry.versions.compactMap({ Self($0) }) where record.edits == edits {
            conversions.formUnion(record.conversions)
        }
        if conversions.rangeCount > Self.conversionsMax { conversions = Context() }
    }

    /// Nil unless a conversion has made the version. Later edits and moves keep the field.
    package init?(_ version: Version) {
        guard let mark = version.fields.register(.converted),
            mark.stamp == version.fields.latestStamp
        else { return nil }
        var reader = ByteReader(mark.value.data ?? [])
        guard let edits = try? Context(decoding: reader.bytes()),
            let conversions = try? Context(decoding: reader.bytes()),
            conversions.contains(version.dot)
        else { return nil }
        self.edits = edits
        self.conversions = conversions
    }

    /// What the conversion with this dot writes.
    package func change(with dot: Dot) -> FieldChange {
        var writer = ByteWriter()
        writer.bytes(edits.encoded())
        writer.bytes(conversions.union(Context(dot)).encoded())
        return .set(.converted, .bytes(writer.bytes))
    }

    /// Whether somebody who has seen these versions has seen all that people have written.
    func isKnown(from seen: Context) -> Bool {
        edits.isSubset(of: seen) || !conversions.isDisjoint(with: seen)
    }
}
