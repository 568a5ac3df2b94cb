internal import TestStack
internal import TestSupport

extension Stack.Layout {
    /// The layout that is measured unless a section says otherwise. It keeps three copies on three
    /// Postgres servers, as the peer does, and runs Redis as `scripts/up` and `compose` do.
    static var measured: Stack.Layout {
        var layout = Stack.Layout()
        (layout.shards, layout.zones) = (3, 3)
        layout.redis = .init(appendOnly: true, fsync: "everysec", memoryMegabytes: 512)
        // Switches the limit of requests for each person off, since a few people push as much as
        // the services can take.
        layout.environment["LARDER_USER_REQUESTS"] = "0"
        layout.postgres = [
            "max_connections": "100", "shared_buffers": "128MB", "max_wal_size": "4GB",
        ]
        return layout
    }

    /// The same with the programs of a release.
    static func measured(release folder: String) -> Stack.Layout {
        var layout = measured
        layout.release = folder
        return layout
    }
}

extension Stack {
    /// Runs `body` with a deployment of its own and devices that can push to it.
    static func loaded(
        _ layout: Layout = .measured, _ body: (Stack, Fleet) async throws -> Void
    ) async throws {
        try await run(layout) { stack in
            let fleet = try await Fleet(at: stack)
            do { try await body(stack, fleet) } catch {
                try await fleet.stop()
                throw error
            }
            try await fleet.stop()
        }
    }
}
