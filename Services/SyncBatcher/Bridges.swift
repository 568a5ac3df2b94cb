package import Bus
package import Logging
import ListCRDT
import Ring
import Synchronization
package import ZeroMQ

/// Sends changes to the bridges. One that announces a key gets them encrypted, under the topics of
/// their documents. One that is set to `plain` gets them in the clear, under those of their
/// partitions.
package final class Bridges: Sendable {
    package let encrypted: ZeroMQPublisher
    package let plain: ZeroMQPublisher
    /// Made anew at each start. Nil if libzmq was built without CURVE.
    private let keys: CurveKeyPair?
    private let isAnyPlain = Atomic(false)

    package init(logger: Logger) throws(ZeroMQError) {
        keys = CurveKeyPair.isCurveSupported ? try CurveKeyPair.generate() : nil
        encrypted = try ZeroMQPublisher(logger: logger, keys: keys)
        plain = try ZeroMQPublisher(logger: logger)
    }

    /// What this sync-batcher announces.
    package var address: String {
        Instance.batcherAddress(
            key: keys?.publicKey,
            lost: [encrypted, plain].reduce(0) { $0 + $1.droppedCount + $1.skippedCount })
    }

    /// - Parameter addresses: where the bridges listen, as they announce it.
    package func connect(to addresses: [String]) {
        let keyless = addresses.filter { ZeroMQAddress($0).key == nil }
        encrypted.setEndpoints(addresses.filter { !keyless.contains($0) })
        plain.setEndpoints(keyless)
        isAnyPlain.store(!keyless.isEmpty, ordering: .relaxed)
    }

    /// Returns how many changes were dropped, because too many wait already.
    package func publish(_ job: SyncJob) -> Int {
        let (changes, messages) = (job.changes, job.frames)
        var taken = encrypted.publish(
            all: zip(changes, messages).map { change, frames in
                LiveChange.frames(frames, under: LiveChange.topic(of: change.document))
            })
        if isAnyPlain.load(ordering: .relaxed) { taken = min(taken, plain.publish(all: messages)) }
        return changes.count - taken
    }
}
