import ListCRDT

/// The phrases of version 0.1.0 in `larder:changes`. They follow the current ones of an entry.
enum LegacyChangeWords {
    static func phrases(_ fields: Fields) -> [String] {
        let latest = fields.latestStamp
        let renamed = fields.registers.compactMap { slot -> String? in
            guard slot.content.stamp == latest, let word = word(for: slot.field) else { return nil }
            return "\(word) \(ChangeWords.text(of: slot.content.value))"
        }
        let amounts: [String] = fields.toldCounters.map {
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
