import Bus
import ListCRDT
import Logging
import Ring
import ShardStore

extension ShardHandler {
    private struct Read {
        var part: MessagePart
        var from: String
        var epoch: UInt64
        var request: FetchRequest
    }

    /// Heavier reads are passed on to `heavyReads`.
    func read(_ items: [ShardInbox.Item], weightMax: Int) async throws {
        let now = BusClock.now
        var asked: [Read] = []
        for (from, epoch, _, part) in items.flatMap(\.parts) where !part.isLate(now: now) {
            let admission = admission(of: part, epoch)
            if admission != .admitted {
                let status: ReadResult.Status = admission == .stale ? .staleEpoch : .unreachable
                reply(.fetched, ReadResult(status).encoded, to: part, from)
            } else if let question = try? ReadPayload(decoding: part.payload) {
                asked.append(
                    Read(
                        part: part, from: from, epoch: epoch,
                        request: .init(document: part.document, question: question)))
            } else {
                reply(.fetched, ReadResult(.refused).encoded, to: part, from)
            }
        }
        if !asked.isEmpty { try await answer(asked, weightMax) }
    }

    /// Answers reads. If that fails, the batch is split in halves, which are tried again: a single
    /// unreadable document must not make the others fail, and some batches are only too large.
    private func answer(_ all: [Read], _ weightMax: Int) async throws {
        let now = BusClock.now
        let asked = all.filter { !$0.part.isLate(now: now) }
        if asked.isEmpty { return }
        // This is asked before reading: a survey may make the shard whole while it reads.
        let areBehind = asked.map { memory.isBehind($0.part.document) }
        do throws(ShardFailure) {
            let results = try await reader.fetch(asked.map(\.request), weightMax: weightMax)
            guard lease.isValid else { throw ShardFailure.ownershipLost }
            for ((ask, isBehind), result) in zip(zip(asked, areBehind), results) {
                guard var result else { continue }
                if isBehind, result.status == .found { result.status = .behind }
                // The partition may have left, and have been deleted, while it was read.
                if ask.epoch < keeper.epoch { result = ReadResult(.staleEpoch) }
                reply(.fetched, result.encoded, to: ask.part, ask.from)
            }
            for (ask, result) in zip(asked, results) where result == nil { postpone(ask) }
        } catch {
            if case .ownershipLost = error { throw error }
            let isTriedAgain = asked.count > 1 && error.isOfOneDocument
            logger.log(
                level: isTriedAgain ? .debug : .warning, "Reads failed",
                metadata: ["error": "\(error)", "parts": "\(asked.count)"])
            guard isTriedAgain else {
                for ask in asked {
                    reply(.fetched, ReadResult(.unreachable).encoded, to: ask.part, ask.from)
                }
                return
            }
            try await answer(Array(asked[..<(asked.count / 2)]), weightMax)
            try await answer(Array(asked[(asked.count / 2)...]), weightMax)
        }
    }

    private func postpone(_ read: Read) {
        let envelope = Envelope(
            kind: .fetch, from: read.from, epoch: read.epoch, parts: [read.part])
        heavyReads.put(.init(envelope: envelope), now: BusClock.now).forEach(turnAway)
    }
}
