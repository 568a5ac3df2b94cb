internal import AsyncHTTPClient
internal import Bus
internal import ListCRDT
internal import NIOCore
internal import NIOHTTP1
internal import Observability

/// Follows a document at one bridge as a device would, by Socket.IO's polling.
struct ProbeFollower: Sendable {
    enum Failure: Error {
        case unreachable(String)
        case refused(String)
        case noChange

        var finding: String {
            switch self {
            case .unreachable(let reason): "cannot be reached from the gateway: \(reason)"
            case .refused(let answer): "lets nobody follow a list: \(answer)"
            case .noChange: "has not told of the edit."
            }
        }

        var advice: String {
            switch self {
            case .unreachable: "Let it listen where gateways reach it: LARDER_LIVE_LISTEN."
            case .refused: "Give it the gateways' key (LARDER_VERIFYING_KEY), and read its log."
            case .noChange:
                "See that a sync-batcher runs and reaches its LARDER_CHANGES_ADDRESS, and that the queue sync is not paused: larder jobs"
            }
        }
    }

    /// For following, and again for the change.
    private static let patience = TimeAmount.seconds(4)

    private var url: String

    init(following document: DocumentID, at bridge: Instance, token: String) async throws {
        guard let door = bridge.door?.address else {
            throw Failure.unreachable("it has announced no address.")
        }
        let deadline = NIODeadline.now() + Self.patience
        url = "http://\(door)/socket.io/?EIO=4&transport=polling"
        let opened = try await ask(until: deadline)
        guard let id = opened.firstMatch(of: /"sid":"([\w.-]+)"/)?.1 else {
            throw Failure.refused(opened)
        }
        url += "&sid=\(id)"
        try await ask(#"40{"token":"\#(token)"}"#, until: deadline)
        try await expect(#"["ready""#, until: deadline)
        try await ask(#"42["follow",[{"list":"\#(document.hex)"}]]"#, until: deadline)
        try await expect(#"["following""#, until: deadline)
    }

    /// Ends the session. Throws if a change was to come, and did not.
    func end(afterChange: Bool) async throws {
        if afterChange {
            // The bridge ends a session whose poll was given up.
            do {
                try await expect(#"["change""#, until: .now() + Self.patience)
            } catch let error as HTTPClientError where error == .deadlineExceeded {
                throw Failure.noChange
            }
        }
        try await ask("1", until: .now() + Self.patience)
    }

    private func expect(_ event: String, until deadline: NIODeadline) async throws {
        while true {
            let packets = try await ask(until: deadline)
            if packets.contains(event) { return }
            if packets.hasPrefix("44") || packets.contains(#"["error""#) {
                throw Failure.refused(packets)
            }
        }
    }

    /// Sends a packet, or without one polls.
    @discardableResult
    private func ask(_ packet: String? = nil, until deadline: NIODeadline) async throws -> String {
        var request = HTTPClientRequest(url: url)
        if let packet {
            (request.method, request.body) = (.POST, .bytes(ByteBuffer(string: packet)))
        }
        let response = try await HTTPClient.shared.execute(request, deadline: deadline)
        let text = String(buffer: try await response.body.collect(upTo: 1 << 16))
        guard response.status == .ok else { throw Failure.refused(text) }
        return text
    }
}
