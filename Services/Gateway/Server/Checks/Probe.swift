internal import Accounts
internal import Bus
internal import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import Ring

/// A real write, read and live update, on the way that people's edits take. It uses the shelf of the
/// operators, which no account has.
struct Probe: Sendable {
    private static let shelf = DocumentID.shelfDocument(.operators)
    private static let ringAdvice = "See the other checks, then: larder ring status"

    let library: Library
    let issuer: AccessTokenIssuer
    let now: @Sendable () -> UInt64

    /// - Parameter machine: that of the bridges, if there are several machines.
    func checks(bridges: [Instance], on machine: String?, trace: UInt64) async throws -> [Check] {
        let token = try await issuer.issue(
            user: .operators, username: "doctor", family: .zero, now: now())
        let followers = await each(bridges) { bridge in
            try await ProbeFollower(following: Self.shelf, at: bridge, token: token)
        }
        let (write, written) = await write(trace: trace)
        let read = await read(expecting: written, trace: trace)
        let isWritten = written != nil
        let arrivals = await each(followers) { follower in
            try await follower.get().end(afterChange: isWritten)
        }
        guard isWritten else {
            return [
                write, read, .fault("live", "Nothing was written to tell of.", Self.ringAdvice),
            ]
        }
        return [write, read, live(Array(zip(bridges, arrivals)), on: machine)]
    }

    private func write(trace: UInt64) async -> (Check, Context?) {
        let began = ContinuousClock.now
        do {
            let reading = try await library.edit(
                Self.shelf, .shelf, at: .head, reading: .access,
                by: Caller(user: .operators, username: "doctor", trace: trace)
            ) { $0.change(.head, [.set(.name, .string("check"))]) }
            return (.ok("write", "An edit was saved in \(began.passed)."), reading.context)
        } catch {
            let finding = "An edit could not be saved (\(APIError(error).code.rawValue))."
            return (.fault("write", finding, Self.ringAdvice), nil)
        }
    }

    private func read(expecting written: Context?, trace: UInt64) async -> Check {
        let began = ContinuousClock.now
        do {
            let context = try await library.whole(Self.shelf, .shelf, trace: trace).context
            guard written?.isSubset(of: context) ?? true else {
                return .fault("read", "What was saved is not there.", Self.ringAdvice)
            }
            return .ok("read", "A document was read in \(began.passed).")
        } catch {
            let finding = "Nothing could be read (\(APIError(error).code.rawValue))."
            return .fault("read", finding, Self.ringAdvice)
        }
    }

    private func live(_ arrivals: [(Instance, Result<Void, any Error>)], on machine: String?)
        -> Check
    {
        if arrivals.isEmpty {
            return .fault("live", "No bridge runs for this gateway.", Instance.programAdvice)
        }
        for case (let bridge, .failure(let error)) in arrivals {
            let failure = error as? ProbeFollower.Failure ?? .unreachable("\(error)")
            return .fault("live", "\(bridge.name) \(failure.finding)", failure.advice)
        }
        let bridges = machine.map { "Every bridge on \($0)" } ?? "Every bridge"
        return .ok("live", "\(bridges) has told of the edit.")
    }

    /// Does the same for all at once. The results are in their order.
    private func each<Item: Sendable, Output: Sendable>(
        _ items: [Item], _ body: @escaping @Sendable (Item) async throws -> Output
    ) async -> [Result<Output, any Error>] {
        var results: [Result<Output, any Error>] = []
        for task in items.map({ item in Task { try await body(item) } }) {
            results.append(await task.result)
        }
        return results
    }
}

extension ContinuousClock.Instant {
    fileprivate var passed: String { "\(Int(duration(to: .now) / .milliseconds(1))) ms" }
}
