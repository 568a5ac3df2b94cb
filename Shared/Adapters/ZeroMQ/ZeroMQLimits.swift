/// The limits of this module, each with its unit.
package enum ZeroMQLimits {
    /// Messages that may wait for the publisher's thread.
    package static let queueMessages = 10_000
    package static let queueBytes = 64 << 20
    /// Messages that a socket may hold for one slow or absent peer.
    package static let highWaterMarkMessages = 10_000
    /// Messages that were received and that the program has not read yet.
    package static let bufferMessages = 10_000
    package static let frameBytes = 4 << 20
    package static let framesInMessage = 16
    package static let endpoints = 256

    /// How long a closed socket still tries to send what it holds.
    static let lingerMilliseconds: Int32 = 300
    /// After this a new attempt is made. The system would wait two minutes for an answer.
    static let connectMilliseconds: Int32 = 3_000
    static let reconnectMilliseconds: Int32 = 50
    static let reconnectMillisecondsMax: Int32 = 1_000
    /// A peer that is silent for three times as long counts as dead.
    static let heartbeatMilliseconds: Int32 = 2_000
    /// Messages read from a socket before other work of its thread has its turn.
    static let receivedInTurn = 256
}
