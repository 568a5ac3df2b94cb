import Bus
import ReplicaStore
import Ring

/// A backup reads one shard after the other, so no partition may move meanwhile.
extension BackupOptions {
    private static let attemptsMax = 4
    /// Long enough for a coordinator to see the hold, and to finish what it is deciding.
    private static let settling = Duration.seconds(2)
    private static let renewal = Duration.milliseconds(ChangeBoard.milliseconds / 4)

    /// Runs `body` with the placement table, until that is still the same afterwards. A change of the
    /// ring is held up meanwhile.
    func withSteadyPlacement<Result: Sendable>(
        _ body: @escaping @Sendable (PlacementTable) async throws -> Result
    ) async throws -> Result {
        let attempt = { @Sendable () async throws -> Result? in
            let table = try await postgres.storedPlacement()
            let result = try await body(table)
            return try await postgres.storedPlacement().epoch == table.epoch ? result : nil
        }
        for number in 0..<Self.attemptsMax {
            let isChanging = try await postgres.storedPlacement().change?.isPaused == false
            let result = try await number > 0 || isChanging ? holding(attempt) : attempt()
            if let result { return result }
        }
        throw DeviceError.tryAgain(
            "changing",
            "No backup was made, since the ring changed meanwhile. Pause that first: larder ring pause"
        )
    }

    private func holding<Result: Sendable>(_ body: @escaping @Sendable () async throws -> Result)
        async throws -> Result
    {
        try await redis.withRedis { client in
            try await withThrowingTaskGroup { group in
                group.addTask {
                    // Without Redis no change goes on. If one does, the table shows it afterwards.
                    while true {
                        try? await ChangeBoard(redis: client).hold()
                        try await Task.sleep(for: Self.renewal)
                    }
                }
                defer { group.cancelAll() }
                try await Task.sleep(for: Self.settling)
                return try await body()
            }
        }
    }
}
