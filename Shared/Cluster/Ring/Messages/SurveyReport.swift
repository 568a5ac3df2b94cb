/// How far a survey of the ring is, and what it has found. It tells operators whether every
/// document has its three copies.
package struct SurveyReport: Sendable, Equatable {
    /// Partitions whose copies differ and are not compared document by document, or not yet.
    package var partitionsLeft = 0
    /// Documents that some home shard lacks in part, as far as the survey has come.
    package var documentsBehind = 0
    /// Documents whose copies this survey has made equal.
    package var documentsMended = 0
    /// Shards that may lack operations that they once acknowledged.
    package var shardsBehind: [ShardID] = []
    /// Shards that have no owner or did not answer. Nobody knows what they lack.
    package var shardsUnseen: [ShardID] = []
    package var isOver = false
    /// How long the survey has taken so far.
    package var milliseconds: UInt64 = 0

    package init() {}

    /// Whether every document is known to have all its copies.
    package var isWhole: Bool {
        isOver && partitionsLeft == 0 && documentsBehind == 0 && shardsBehind.isEmpty
            && shardsUnseen.isEmpty
    }
}
