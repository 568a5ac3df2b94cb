/// An edit of a merged item replaces all its versions. So `Field.concurrentTicks` keeps the ticks that the merge has
/// passed over, in case the one that stands is taken back. Each is a line: its stamp, and the values of `fieldsOfOccurrence`.
extension Fields {
    static var fieldsOfOccurrence: [Field] { [.due, .series, .progress, .scheduleMark] }
    static let concurrentTicksMax = 3

    /// The item as each of those ticks has left it.
    ///
    /// - Parameter field: one that the step which stands has written last.
    func concurrentTicks(behind field: Field) -> [Fields] {
        guard let stored = register(.concurrentTicks), stored.stamp == stamp(of: field) else {
            return []
        }
        // Servers refuse stamps from the future, but do not see those within a text.
        let latestTime = latestStamp?.time ?? 0
        let lines = (stored.value.text ?? "").fields(between: "\n")
        return lines.prefix(Self.concurrentTicksMax).compactMap { line in
            let texts = line.fields(between: "|")
            guard texts.count == 2 + Self.fieldsOfOccurrence.count,
                let time = ReplicaID(hex: texts[0])?.rawValue, time <= latestTime,
                let replica = ReplicaID(hex: texts[1])
            else { return nil }
            var version = self
            version.setOccurrence(
                Array(texts.dropFirst(2)), stamp: Stamp(time: time, replica: replica))
            return version
        }
    }

    mutating func keepConcurrentTicks(_ ticks: [(stamp: Stamp, texts: [String])]) {
        let lines = ticks.map { stamp, texts in
            ([ReplicaID(rawValue: stamp.time).hex, stamp.replica.hex] + texts).joined(by: "|")
        }
        let stored = Register(stamp: stamp(of: .due), value: .string(lines.joined(by: "\n")))
        overwrite(.concurrentTicks, with: lines.isEmpty ? nil : stored)
    }

    mutating func setOccurrence(_ texts: [String], stamp: Stamp) {
        for (field, text) in zip(Self.fieldsOfOccurrence, texts) {
            let register = Register(stamp: stamp, value: .string(text))
            overwrite(field, with: text.isEmpty ? nil : register)
        }
    }
}
