import Testing

/// Stands for the suites that Package.swift leaves out of a plain `swift test`.
@Suite("Left out of a plain swift test")
struct SkippedTests {
    @Test(
        "Accounts, Bus, Gateway, JobQueue, Postgres, Redis, ShardStore, StorageReplica, SyncBatcher",
        .disabled("they start Redis or Postgres: run scripts/test --quick"))
    func withServers() {}

    @Test(
        "Bridge, Observability, ReplicaStore, SocketServer, Support, ZeroMQ",
        .disabled("they have deadlines, and need a process each: run scripts/test --quick"))
    func withDeadlines() {}

    @Test(
        "Rows, Simulation, TimeZones",
        .disabled("they need an optimised build: run scripts/test --quick"))
    func optimised() {}

    @Test("WebApp, WebAssembly", .disabled("they run in Node.js: run scripts/test --quick"))
    func inNode() {}

    @Test(
        "Access, Browser, CalDAV, Compatibility, HomeAssistant, Integration, Manual, Scripts",
        .disabled("they need all services: run scripts/test"))
    func system() {}
}
