internal import Foundation
package import ListCRDT
package import Ring

/// A job on the queue `sync`: committed changes that a gateway lets a sync-batcher announce.
///
/// The job is JSON, so that dashboards for the queue can show users and documents. The changes
/// themselves are in `body`, as the frames that bridges get.
package struct SyncJob: Sendable, Equatable {
    package static let queue = "sync"
    package static let name = "announce"
    /// Most changes in one job.
    package static let changesMax = 256

    package let changes: [LiveChange]
    /// Those of each change, so that they are encoded only once on their way to the bridges.
    package let frames: [[[UInt8]]]
    /// Whether none of them is an edit of a list that took the short path. Bulk yields to those.
    package var isBackground: Bool

    package init(changes: [LiveChange], isBackground: Bool = false) {
        self.changes = changes
        frames = changes.map(\.frames)
        self.isBackground = isBackground
    }

    private struct Wire: Codable {
        var by, documents, traces: String
        var background: Bool?
        var body: Data
    }

    package func json() throws(DecodingFailure) -> String {
        var writer = ByteWriter()
        writer.varint(UInt64(changes.count))
        for frame in frames.joined() { writer.bytes(frame) }
        let wire = Wire(
            by: Words.distinct(changes.map(\.username)),
            documents: Words.hex(changes.map(\.document)),
            traces: Words.hex(changes.map(\.trace)), background: isBackground ? true : nil,
            body: Data(writer.bytes))
        return try JobData.json(wire)
    }

    package init(json: String) throws(DecodingFailure) {
        let wire = try JobData.decode(Wire.self, json)
        isBackground = wire.background ?? false
        var reader = ByteReader([UInt8](wire.body))
        let count = try reader.varint()
        guard count <= UInt64(Self.changesMax) else { throw .tooLarge }
        frames = try (0..<count).map { _ throws(DecodingFailure) in
            try (0..<LiveChange.frameCount).map { _ throws(DecodingFailure) in try reader.bytes() }
        }
        changes = try frames.map(LiveChange.init(frames:))
        guard reader.atEnd else { throw .trailingBytes }
    }
}
