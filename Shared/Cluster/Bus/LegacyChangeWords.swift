import ListCRDT

/// The phrases of version 0.1.0 in `larder:changes`. They follow the current ones of an entry.
enum LegacyChangeWords {
    static func phrases(_ news: EntryNews) -> [String] {
        let renamed = news.registers.compactMap { slot -> String? in
            guard let word = word(for: slot.field) else { return nil }
            return "\(word) \(ChangeWords.text(of: slot.content.value))"
        }
        let amounts: [String] = news.fields.toldCounters.map {
            "\($0.content.remaining) of \($0.content.target) to get"
        }
        return renamed + amounts
    }

    private static func word(for field: Field) -> String? {
        switch field {
        case .memberName: "called"
        case .pinned, .archived, .template, .invitationRole, .expiresMilliseconds:
            "field \(field.rawValue)"
        default: nil
        }
    }
}
