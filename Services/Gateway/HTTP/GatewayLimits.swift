internal import ListCRDT
package import NIOCore
internal import SyncProtocol

/// Every limit of the gateway, with its unit. The limits of documents are in `ListLimits`, those of
/// a sync request in `SyncFormat`.
package enum GatewayLimits {
    package static let bodyBytesMax = SyncFormat.requestBytesMax
    /// A request's address and headers. The address of a removal takes 33 bytes for each of its `wishes`.
    package static let headerBytesMax = 80 * 1024
    package static let headerFieldsMax = 100
    /// Open connections. Beyond this number, those that have been idle the longest are closed.
    package static let connectionsMax = 5_000
    /// Connections beyond `connectionsMax` that are accepted while none can be closed, because all
    /// have a request under way. After that, new ones have to wait.
    package static let connectionsSpare = 500
    /// Of the open connections, those that are passed on to bridges.
    package static let liveConnectionsMax = 4_000
    /// The body of a request that is passed on to a bridge, which takes no more either.
    package static let liveBodyBytesMax = 64 * 1024
    package static let liveConnectTime = TimeAmount.seconds(2)
    /// How long an end of a live connection may take nothing of what waits for it.
    package static let liveStallTime = TimeAmount.seconds(30)
    /// How long a connection may be silent before or between requests.
    package static let idleTime = TimeAmount.seconds(60)
    /// Longest time from a request's first byte to the end of its body.
    package static let requestTime = TimeAmount.seconds(20)
    /// A client that is slow to read a long answer has to take at least `answerBytesMin` of it in
    /// each `answerTime`.
    package static let answerTime = TimeAmount.seconds(20)
    package static let answerBytesMin = 64 << 10

    /// How long the gateway waits for the shards to answer a read.
    package static let readPatienceMilliseconds: UInt64 = 2_000
    /// Reading a heavy document may take longer: a millisecond more for each so many bytes of its
    /// weight.
    package static let readWeightPerMillisecond = 4 << 10
    /// How long the gateway waits for two of three shards to commit a write.
    package static let writePatienceMilliseconds: UInt64 = 3_000
    /// How far the time stamp of an edit may be ahead of the server's clock.
    package static let stampAheadMillisecondsMax: UInt64 = 60_000

    /// How long requests are turned away after Redis refused a write because it was full. Each
    /// instance announces itself in Redis more often than this, which shows whether it is still
    /// full.
    package static let fullTime = Duration.seconds(3)
    package static let fullRetrySeconds = 3
    /// Largest weight, in bytes, of a document's head (the entry with its name). It is part of the
    /// answer whenever someone's access is looked up, so it has to stay small.
    package static let headWeightMax = 64 << 10
    /// Documents of one request that are read at the same time.
    package static let readsAtOnceMax = 32
    /// The same in a sync, for members and for documents within `bulkReadWeightMax`.
    package static let smallReadsAtOnceMax = 256
    /// How long the gateway relies on what it remembers of a document's members and their roles.
    package static let accessMillisecondsMax: UInt64 = 2_000
    package static let accessDocumentsMax = 20_000
    package static let accessBytesMax = 64 << 20
    /// The memory of all lists that `RecentDocuments` keeps, in bytes. Half of it holds the heaviest list.
    package static let recentBytesMax = 42 << 20
    /// What a list may weigh after a removal, which makes an entry a little heavier.
    package static let removalWeightMax = ListLimits.weight + ListLimits.weightSpare + (2 << 20)
    /// An edit of a list that is nearer to its limit than this leaves out what it can do without.
    package static let optionalWeightMargin = 2 << 20
    /// Documents lighter than `lightWeightMax` bytes are read without waiting. Heavier ones share
    /// `readWeightMax` bytes, and at most `readsWaitingMax` reads wait for room.
    package static let readWeightMax = 16 << 20
    package static let lightWeightMax = 1 << 20
    package static let readsWaitingMax = 64
    /// Waiting reads of the same document. Someone who requests it again and again must not fill
    /// the whole queue.
    package static let readsWaitingOfOneMax = 1
    /// The same for reads of a part of it, such as one item or the news.
    package static let partsWaitingOfOneMax = 16
    /// An answer to a sync takes no further document once its content weighs this many bytes. The
    /// device asks again for the rest.
    package static let answerWeightMax = 16 << 20
    /// People whose request rates are remembered.
    package static let ratedPeopleMax = 20_000
    /// A sync or an answer counts as one more request for each so many bytes, and a sync also for
    /// each so many documents.
    package static let bytesPerRequest = 8 << 10
    package static let documentsPerRequest = 8
    /// What one person may write in a day through each gateway, so that no account fills the disks.
    /// A whole day's worth may come at once.
    package static let writtenBytesPerDay = 256 << 20
    /// How long someone who asks too often waits for the refusal.
    package static let refusalDelay = Duration.milliseconds(250)
    /// How many such refusals wait at once. The others are sent immediately.
    package static let refusalsWaitingMax = 500
    /// Pushes that may wait to be sent to the ring, and their bytes.
    package static let pushesWaitingMax = 10_000
    package static let pushBytesWaitingMax = 16 << 20
    /// Payloads of large syncs that may wait for sync-batchers. More go to the ring directly.
    package static let bulkBytesWaitingMax = 32 << 20
    package static let bulkJobsAtOnceMax = 32
    /// Heavier documents are read directly, so that their answers take no memory in sync-batchers.
    package static let bulkReadWeightMax = 64 << 10
    /// Edits of one entry through the JSON API that may wait for one another.
    package static let editsWaitingMax = 64

    /// Former members whose removal a list remembers.
    package static let departuresMax = 200
    /// How long an invitation is valid unless its creator says otherwise.
    package static let invitationMilliseconds: UInt64 = 7 * 24 * 3_600 * 1_000
    /// The validity that an invitation's creator may choose, in seconds.
    package static let invitationSeconds: ClosedRange<Int64> = 60...(31 * 24 * 3_600)
    /// The same for a link, if it is to end at all.
    package static let linkSeconds: ClosedRange<Int64> = 1...(3_650 * 24 * 3_600)
    package static let linksMax = 20
    /// Guests whom a list names among its members. Any number may use it.
    package static let guestsMax = 100
    /// How many of a member's earlier identities as a guest are remembered, one for each device.
    package static let formerGuestsMax = 10
    /// Guests cannot lengthen a list's context beyond this many ranges. Every sync carries them.
    package static let guestRangesMax = ListLimits.contextRanges / 10
    /// Largest quantity of an item, and the largest change of one, up or down.
    package static let quantityMax: Int64 = 1_000_000_000
    /// The field `text` of a request.
    package static let textLinesMax = 300
    package static let textBytesMax = 64 << 10
    /// The items that one request changes, removes or moves.
    package static let wishesMax = 2_000
    /// Heavier lists learn no products when a request changes or removes one item.
    package static let learningWeightMax = 4 << 20
    /// Shops that a request names for an item.
    package static let shopsMax = 100
    package static let historyDefault = 100
    /// By how much the counters that a device returns may exceed those that the servers know.
    package static let returnedOperationsMax: UInt64 = 1_000_000

    package static let syncLimits =
        "One sync has at most \(SyncFormat.requestBytesMax) bytes, \(SyncFormat.documentsMax) documents and "
        + "\(SyncFormat.operationsMax) operations."
}
