/// Numbers replicas in the order in which they are first mentioned. For each it keeps the counter
/// of the last entry id, because the next id is written as the difference.
struct ReplicaTable {
    private struct Mention {
        let replica: ReplicaID
        var latestID: UInt64 = 0
    }

    private static let scannedCount = 8

    /// The first replica is kept apart, because most documents have no other and then need no
    /// array.
    private var first: Mention?
    private var others: [Mention] = []
    /// The numbers of replicas beyond the first eight, which are searched one by one.
    private var indices: [ReplicaID: Int] = [:]
    private var latest = 0

    var count: Int { first == nil ? 0 : others.count + 1 }

    subscript(index: Int) -> ReplicaID { mention(index).replica }

    private func mention(_ index: Int) -> Mention {
        if index == 0, let first { first } else { others[index - 1] }
    }

    /// The number of `replica`, or `count` if it is new.
    mutating func index(of replica: ReplicaID) -> Int {
        if latest < count, self[latest] == replica { return latest }
        let scanned = (0..<min(count, ReplicaTable.scannedCount)).first { self[$0] == replica }
        latest = scanned ?? indices[replica] ?? count
        return latest
    }

    mutating func append(_ replica: ReplicaID) {
        if count >= ReplicaTable.scannedCount { indices[replica] = count }
        if first == nil {
            first = Mention(replica: replica)
        } else {
            others.append(Mention(replica: replica))
        }
    }

    func latestID(_ index: Int) -> UInt64 { mention(index).latestID }

    mutating func setLatestID(_ index: Int, _ counter: UInt64) {
        if index == 0 { first?.latestID = counter } else { others[index - 1].latestID = counter }
    }
}

/// Remembers the two stamps used last, which are written as tokens, and the milliseconds of the
/// first stamp, to which all others are relative.
struct StampMemory {
    /// How many tokens there are: 0 for the latest stamp, 1 for the one before it, 2 for the zero
    /// stamp.
    static let tokens: UInt64 = 3

    private(set) var base: UInt64 = 0
    private var latest: Stamp?
    private var previous: Stamp?

    mutating func token(for stamp: Stamp) -> UInt8? {
        if stamp == .zero { return 2 }
        if stamp == latest { return 0 }
        guard stamp == previous else { return nil }
        remember(stamp)
        return 1
    }

    mutating func stamp(for token: UInt64) -> Stamp? {
        switch token {
        case 0: return latest
        case 1:
            guard let previous else { return nil }
            remember(previous)
            return previous
        default: return .zero
        }
    }

    mutating func remember(_ stamp: Stamp) {
        if latest == nil { base = stamp.milliseconds }
        (latest, previous) = (stamp, latest)
    }
}

enum BytesForm {
    /// The most bytes that a value shares with the one before it. Bounded, so that few bytes cannot
    /// decode to many.
    static let sharedMax = 31

    /// How a position key ends if the operation that created the entry made it.
    static func ending(by creator: Dot?) -> PositionNumber? {
        creator.map { PositionNumber(Int64(clamping: $0.counter), right: true) }
    }
}

enum IDForm {
    /// The dot that an id is made of, or nil. A random id rarely looks like a dot, and if it does,
    /// only the length of its encoding changes.
    static func creator(of id: EntryID) -> Dot? {
        1..<(1 << 48) ~= id.low ? Dot(ReplicaID(rawValue: id.high), id.low) : nil
    }
}
