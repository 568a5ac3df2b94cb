/// What a sync-batcher announces to bridges.
extension Instance {
    private static let keyWord = "curve="

    /// - Parameter key: the public key with which it connects to bridges, if it can encrypt.
    /// - Parameter lost: how many changes it could not send. Bridges only notice that it differs.
    package static func batcherAddress(key: String?, lost: Int) -> String {
        (key.map { "\(keyWord)\($0) " } ?? "") + "lost=\(lost)"
    }

    /// The public key of a sync-batcher. Nil for other programs, and if it cannot encrypt.
    package var batcherKey: String? {
        guard role == "sync-batcher", address.hasPrefix(Self.keyWord) else { return nil }
        return String(address.dropFirst(Self.keyWord.count).prefix { $0 != " " })
    }
}
