import Foundation
import LarderKit
import ListCRDT
import ReplicaCore
import ReplicaStore
import SyncProtocol

/// This device's lists as one command uses them: pulled from the server first, or known to be stale.
final class LocalCopy {
    /// The lists that a command is about to use.
    enum Lists {
        case all
        case named([String])
    }

    let store: ReplicaStore
    let device: DeviceOptions
    let offline: Bool
    let exact: Bool
    /// How long a command waits for news before it goes on with what the device has.
    private let pullLimit: Duration
    /// How long it may wait for the server after that, altogether.
    private var syncLimit: Duration { pullLimit * 2 }
    /// The lists that the command's names have meant, or nil if it uses all.
    private var used: Set<DocumentID>? = []
    private var pulled: Set<DocumentID> = []
    private var lastPull = SyncOutcome.complete
    /// Why the last pull did not complete.
    private var failure: String? { lastPull.words }
    private lazy var deadline = ContinuousClock.now + syncLimit

    var kit: LarderStore { LarderStore(replica: store) }

    /// What is left of `syncLimit`, which counts from the first use of this.
    var timeLeft: Duration { max(.zero, deadline - .now) }

    init(_ device: DeviceOptions, offline: Bool = false, exact: Bool = false, pulling lists: Lists)
        async throws
    {
        pullLimit = try Self.readPullLimit(from: ProcessInfo.processInfo.environment)
        store = try await device.open()
        (self.device, self.offline, self.exact) = (device, offline, exact)
        guard !offline else { return }
        switch lists {
        case .all:
            used = nil
            try await pull(.everything, within: pullLimit)
        case .named(let names): try await pull(names, until: .now + pullLimit)
        }
    }

    private static func readPullLimit(from environment: [String: String]) throws -> Duration {
        let name = "LARDER_SYNC_WAIT_SECONDS"
        guard let seconds = Int(environment[name] ?? "1"), (1...3_600).contains(seconds) else {
            throw DeviceError(.usage, "bad_wait", "\(name) is a whole number from 1 to 3600.")
        }
        return .seconds(seconds)
    }

    // MARK: Pulling

    /// News may change what a name means, so this goes on until all that fit the names are fresh.
    private func pull(_ names: [String], until deadline: ContinuousClock.Instant) async throws {
        let shelf = names.isEmpty ? [] : [Shelf.document(of: store.user)]
        repeat {
            let wanted = try await (shelf + fitting(names).sorted()).filter { !pulled.contains($0) }
            if wanted.isEmpty { return }
            try await pull(.only(wanted), within: max(.zero, deadline - .now))
            if failure == nil { pulled.formUnion(wanted) }
        } while failure == nil
    }

    private func pull(_ scope: SyncScope, within limit: Duration?) async throws {
        lastPull = try await store.sync(scope, isPull: true, patience: .zero, limit: limit).outcome
    }

    /// Waits for the lists of which the device has nothing, for as long as the server goes on answering.
    ///
    /// - Parameter name: nil for all lists.
    func awaitArrival(of name: String?) async throws {
        var lists: [DocumentID]?
        if let name { lists = try await store.lists(fitting: name) }
        guard try await !store.notArrived(among: lists).isEmpty || lists == [] else { return }
        if !offline {
            try await pull(
                lists.flatMap { $0.isEmpty ? nil : .only($0) } ?? .everything, within: nil)
        }
        guard name == nil, try await !store.notArrived(among: nil).isEmpty else { return }
        try lastPull.checkIsCurrent()
        throw DeviceError.tryAgain(
            "not_here",
            "Not all lists have reached this device yet. \(failure ?? "Run: larder sync")")
    }

    /// Fetches what the command has had the server change.
    func pullAgain(_ lists: [DocumentID]) async throws {
        try await pull(.only(lists), within: syncLimit)
    }

    private func fitting(_ names: [String]) async throws -> Set<DocumentID> {
        var lists: Set<DocumentID> = []
        for name in names { lists.formUnion(try await store.lists(fitting: name)) }
        return lists
    }

    // MARK: Finding

    /// Runs `body`, which looks up names in these lists. If this device lacks what they name, there
    /// is nothing to fall back on. So the server gets more time, and `body` runs once more.
    func find<Found>(in names: [String], _ body: () async throws -> Found) async throws -> Found {
        do { return try await body() } catch let lack as DeviceError where lack.isOfLack {
            if offline {
                throw lack.adding(
                    "The server was not asked.", as: lack.code == "not_here" ? .tryAgain : nil)
            }
            // Any list may have been given the name.
            if lack.code == "unknown_list" {
                try await pull(.everything, within: timeLeft)
            } else {
                try await pull(names, until: .now + timeLeft)
            }
            do { return try await body() } catch let lack as DeviceError where lack.isOfLack {
                try lastPull.checkIsCurrent()
                guard let failure else { throw lack }
                let mayPass = if case .unfinished = lastPull { true } else { false }
                throw lack.adding(
                    "The server could not be asked: \(failure)", as: mayPass ? .tryAgain : nil)
            }
        }
    }

    func list(named name: String, to purpose: NameChoice.Purpose = .use) async throws -> DocumentID
    {
        let list = try await find(in: [name]) {
            let list = try await store.list(named: name, to: purpose, exactly: exact)
            guard try await store.notArrived(among: [list]).isEmpty else {
                throw DeviceError.refused("not_here", "“\(name)” has not reached this device yet.")
            }
            return list
        }
        used?.insert(list)
        if !CommandLine.arguments.contains("--json") { try await warnOfWaitingEdits(in: list) }
        return list
    }

    /// - Parameter list: nil for any.
    func warnOfWaitingEdits(in list: DocumentID?) async throws {
        guard try await store.listsWaitingForRoom().contains(where: { $0 == list ?? $0 }) else {
            return
        }
        Terminal.err("larder: edits that wait for room are not included. See: larder status")
    }

    /// Edits a list in one transaction.
    func edit<Result: Sendable>(
        _ name: String, to purpose: NameChoice.Purpose = .use,
        _ body: @escaping @Sendable (inout ReplicaWriter, DocumentID) throws -> Result
    ) async throws -> (list: DocumentID, result: Result) {
        let edited = try await find(in: [name]) {
            try await kit.edit(.name(name, to: purpose, exactly: exact), body)
        }
        used?.insert(edited.list)
        return edited
    }

    // MARK: Reporting

    /// Nil if the lists are fresh, or if the server was not to be asked.
    func staleness() async throws -> Staleness? {
        guard !offline else { return nil }
        let refused = try await store.status().troubles.first {
            used?.contains($0.list) == true && [.forbidden, .gone].contains($0.status)
        }
        guard let reason = failure ?? refused.map(TroubleWords.whole) else { return nil }
        return Staleness(
            syncedAt: try await store.syncedAt(used), reason: reason,
            updateRequired: lastPull.isUpdateRequired ? true : nil)
    }

    /// Writes the result of a command that reads.
    func write(_ json: some Encodable, _ text: @autoclosure () -> TerminalText) async throws {
        try write(json, text(), stale: await staleness())
    }

    func write(_ json: some Encodable, _ text: @autoclosure () -> TerminalText, stale: Staleness?)
        throws
    {
        try device.write(Staleness.Marked(result: json, stale: stale), text())
        if !device.json { stale?.warn() }
    }
}

extension DeviceError {
    /// Whether the command named something that this device does not have.
    fileprivate var isOfLack: Bool { code.hasPrefix("unknown_") || code == "not_here" }

    fileprivate func adding(_ sentence: String, as other: Kind? = nil) -> DeviceError {
        DeviceError(other ?? kind, code, "\(description) \(sentence)")
    }
}
