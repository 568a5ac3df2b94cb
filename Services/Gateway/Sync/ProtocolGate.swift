internal import GatewayHTTP
internal import HTTPTypes
internal import SyncProtocol

/// Turns away the syncs of clients that speak an older protocol. They would edit lists by rules
/// that no longer hold, and nobody would notice.
///
/// A higher number passes: during a rolling upgrade, an updated client can meet this gateway.
enum ProtocolGate {
    private static let header = HTTPField.Name(SyncFormat.protocolHeader)
    /// The protocol of a client that names none.
    private static let firstProtocol = 1

    static func check(_ fields: HTTPFields) throws(APIError) {
        let spoken = try spokenProtocol(fields)
        guard spoken < SyncFormat.protocolNumber else { return }
        throw APIError(
            .updateRequired,
            """
            This program is too old for the server: it speaks \(SyncFormat.protocolHeader) \
            \(spoken), and the server needs \(SyncFormat.protocolNumber). Update it to the \
            server's version of Larder. Your unsent edits are kept on this device, and are sent \
            after the update.
            """)
    }

    private static func spokenProtocol(_ fields: HTTPFields) throws(APIError) -> Int {
        guard let header, let text = fields[header] else { return firstProtocol }
        guard let number = Int(text), number >= firstProtocol else {
            throw APIError(
                .malformed,
                "The header \(SyncFormat.protocolHeader) must be a whole number from 1 on.")
        }
        return number
    }
}
