import Bus
import Logging
import Postgres
import Ring
import ShardStore

/// Answers what concerns all documents of a shard: the questions of surveys, and steps of upkeep.
struct ShardChores: Sendable {
    let pool: PostgresPool
    let memory: ShardMemory
    /// How long operations stay in the log.
    let historyDays: Int
    let logger: Logger
    let eraser = LogEraser()

    /// Returns nil if there is nothing to answer. Throws only if the shard was lost.
    func survey(_ payload: [UInt8]) async throws(ShardFailure) -> [UInt8]? {
        guard let question = try? SurveyPayload(decoding: payload) else { return nil }
        do throws(ShardFailure) {
            return try await ShardSurvey(pool: pool, memory: memory)
                .answer(question, now: wallClockMilliseconds())?.encoded
        } catch {
            try note(error, "A survey was not answered")
            return SurveyResult.unknown.encoded
        }
    }

    /// The same for a step of upkeep. Its job is tried again if it gets no answer.
    func tend(_ payload: [UInt8]) async throws(ShardFailure) -> [UInt8]? {
        guard var message = try? UpkeepMessage(decoding: payload) else { return nil }
        do throws(ShardFailure) {
            switch message.content {
            case .prune: message.content = try await prune()
            case .findTrash(let list):
                let (lists, last) = try await TrashFinder(pool: pool).trashed(after: list)
                message.content = .trash(lists, last: last)
            case .takeReturns:
                try await ShardSurvey(pool: pool, memory: memory)
                    .takeReturns(since: wallClockMilliseconds())
                message.content = .takesReturns
            case .findUnlisted(let time, let list):
                message.content = .unlisted(
                    try await UnlistedFinder(pool: pool).lists(leftBefore: time, after: list))
            case .pruned, .trash, .takesReturns, .unlisted: return nil
            }
            return message.encoded
        } catch {
            try note(error, "A step of upkeep failed")
            return nil
        }
    }

    /// Old operations go first, then those of deleted lists.
    private func prune() async throws(ShardFailure) -> UpkeepMessage.Content {
        let count = try await LogPruner(pool: pool, memory: memory)
            .prune(keepingDays: historyDays, now: wallClockMilliseconds())
        guard count < LogPruner.operationsMax else { return .pruned(count, isEnd: false) }
        let erased = try await eraser.step(in: pool)
        return .pruned(count + erased.count, isEnd: erased.isEnd)
    }

    private func note(_ failure: ShardFailure, _ words: Logger.Message) throws(ShardFailure) {
        if case .ownershipLost = failure { throw failure }
        if !Task.isCancelled { logger.warning(words, metadata: ["error": "\(failure)"]) }
    }
}
