extension Text {
    private static let entities: [(Text, Unicode.Scalar)] = [
        ("amp", "&"), ("lt", "<"), ("gt", ">"), ("quot", "\""), ("apos", "'"),
        ("nbsp", " "), ("frac12", "½"), ("frac14", "¼"), ("frac34", "¾"), ("deg", "°"),
        ("rsquo", "’"), ("szlig", "ß"), ("ndash", "–"), ("frac13", "⅓"), ("frac23", "⅔"),
        ("frac18", "⅛"), ("oelig", "œ"),
    ]
    /// “&eacute;” is “e” with a combining accent.
    private static let accents: [(Text, Unicode.Scalar)] = [
        ("grave", "\u{300}"), ("acute", "\u{301}"), ("circ", "\u{302}"), ("tilde", "\u{303}"),
        ("uml", "\u{308}"), ("cedil", "\u{327}"), ("ring", "\u{30A}"), ("caron", "\u{30C}"),
    ]

    /// With the characters that XML, or a recipe in HTML, writes as references.
    package var decodingEntities: Text {
        let parts = split("&")
        var plain = parts[0]
        for part in parts.dropFirst() {
            let (name, rest) = part.cut(at: ";") ?? ("", part)
            let number =
                name.after("#x")?.hexadecimal
                ?? name.after("#")?.integer.map { UInt32(clamping: $0) }
            let accent = Self.accents.first { $0.0 == name.dropFirst() }?.1
            if accent != nil, let letter = name.first { plain.append(letter) }
            let scalar =
                accent ?? number.flatMap { Unicode.Scalar($0) }
                ?? Self.entities.first { $0.0 == name }?.1
            plain.append(scalar ?? "&")
            plain += scalar == nil ? part : rest
        }
        return plain
    }
}
