/// What a sync-batcher announces to bridges. Those of 0.2.0 announce nothing.
extension Instance {
    private static let keyWord = "curve="

    /// - Parameter key: the public key with which it connects to bridges, if it can encrypt.
    /// - Parameter lost: how many changes it could not send. Bridges only notice that it differs.
    package static func batcherAddress(key: String?, lost: Int) -> String {
        (key.map { "\(keyWord)\($0) " } ?? "") + "lost=\(lost)"
    }

    /// Whether it is a sync-batcher that works on the queue `bulk`.
    package var takesBulk: Bool { role == "sync-batcher" && !address.isEmpty }

    /// The public key of a sync-batcher. Nil for other programs, and if it cannot encrypt.
    package var batcherKey: String? {
        guard role == "sync-batcher", address.hasPrefix(Self.keyWord) else { return nil }
        return String(address.dropFirst(Self.keyWord.count).prefix { $0 != " " })
    }
}
