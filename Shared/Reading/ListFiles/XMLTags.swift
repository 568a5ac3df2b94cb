internal import PlainText

/// The tags of an XML text, one after the other. It keeps no tree and knows no document types, so
/// neither nesting nor entities can make it large.
struct XMLTags: Sequence, IteratorProtocol {
    struct Tag {
        /// Without its namespace. That of an end tag begins with a slash.
        let name: Text
        fileprivate let attributes, following: Text

        var isEmpty: Bool { attributes.bytes.last == 0x2F }
        /// Up to the next tag.
        var text: Text { isEmpty ? "" : following.decodingEntities }

        /// The attribute's namespace does not count.
        subscript(name: Text) -> Text? {
            var rest = attributes
            while let (head, tail) = rest.cut(at: "=") {
                let quoted = tail.trimmed
                guard
                    let (value, after) = quoted.dropFirst().cut(
                        at: Text(bytes: quoted.bytes.prefix(1)))
                else { return nil }
                if XMLTags.local(head.trimmed) == name { return value.decodingEntities }
                rest = after
            }
            return nil
        }
    }

    private var rest: Bytes

    init(_ bytes: Bytes) { rest = bytes }

    mutating func next() -> Tag? {
        rest = rest.drop { $0 != 0x3C }.dropFirst()
        var quote: UInt8?
        let inside = rest.prefix { byte in
            if byte == quote { quote = nil } else if quote == nil, byte == 0x22 { quote = byte }
            return quote != nil || byte != 0x3E
        }
        guard inside.count < rest.count else { return nil }
        rest = rest.dropFirst(inside.count + 1)
        let isEnd = inside.first == 0x2F
        let name = inside.dropFirst(isEnd ? 1 : 0).prefix { $0 > 32 && $0 != 0x2F }
        let local = Self.local(Text(bytes: name))
        return Tag(
            name: isEnd ? "/" + local : local, attributes: Text(bytes: inside[name.endIndex...]),
            following: Text(bytes: rest.prefix { $0 != 0x3C }))
    }

    private static func local(_ name: Text) -> Text { name.cut(at: ":")?.tail ?? name }
}
