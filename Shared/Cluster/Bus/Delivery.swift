package import ListCRDT
package import Redis
package import Ring

/// That a bridge passed a change on to devices. The stream `larder:deliveries` has several in an
/// entry: each field has a word for each.
package struct Delivery: Sendable, Equatable {
    /// In one entry, which then has some 8 kB.
    package static let perEntryMax = 128
    private static let entriesMax = 500

    package let document: DocumentID
    package let trace: UInt64
    /// By Redis' clock.
    package let atMilliseconds: UInt64
    package let followers: Int

    package init(_ change: LiveChange, atMilliseconds: UInt64, followers: Int) {
        self.init(change.document, change.trace, atMilliseconds, followers)
    }

    private init(_ document: DocumentID, _ trace: UInt64, _ at: UInt64, _ followers: Int) {
        (self.document, self.trace) = (document, trace)
        (atMilliseconds, self.followers) = (at, followers)
    }

    package static func command(for all: [Delivery], from bridge: String) -> RedisCommand {
        func words(_ word: (Delivery) -> String) -> RedisArgument {
            .string(all.map(word).joined(separator: " "))
        }
        return .xadd(
            Keys.deliveries,
            [
                ("kind", "delivered"), ("from", .string(bridge)),
                ("document", words(\.document.hex)), ("trace", words { hexDigits($0.trace) }),
                ("at", words { "\($0.atMilliseconds)" }),
                ("followers", words { "\($0.followers)" }),
            ], maxLength: entriesMax)
    }

    /// Empty if `command` has not made this entry.
    package static func all(in entry: StreamEntry) -> [Delivery] {
        let documents = entry.words("document").compactMap(DocumentID.init(hex:))
        let traces = entry.words("trace").compactMap { UInt64($0, radix: 16) }
        let times = entry.words("at").compactMap { UInt64($0) }
        let followers = entry.words("followers").compactMap { Int($0) }
        guard [traces.count, times.count, followers.count].allSatisfy({ $0 == documents.count })
        else { return [] }
        return documents.indices.map {
            Delivery(documents[$0], traces[$0], times[$0], followers[$0])
        }
    }
}

extension StreamEntry {
    /// The parts of a field between its spaces.
    package func words(_ field: String) -> [String] {
        (self[field] ?? []).split(separator: UInt8(ascii: " ")).map {
            String(decoding: $0, as: UTF8.self)
        }
    }
}
