package import Accounts
package import ArgumentParser
import Bus
import Foundation
package import Logging
import Observability
import Redis
import ServiceLifecycle
import ZeroMQ

/// The service `bridge`: passes committed changes on to the devices that follow the changed
/// documents, over WebSockets and Socket.IO.
package struct BridgeCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "bridge", abstract: "Live updates: ZeroMQ in, WebSockets and Socket.IO out.",
        version: Release.description)

    @OptionGroup var common: CommonOptions

    @Option(
        variable: "LARDER_LIVE_LISTEN", help: "Where WebSockets connect; port 0 takes a free one.",
        valueName: "host:port")
    var listen = HostPort(host: "127.0.0.1", port: 0)

    @Option(
        variable: "LARDER_LIVE_URL",
        help: "The address that devices are told; if empty the gateway's, which passes them on.",
        valueName: "url")
    var publicURL = ""

    @Option(
        variable: "LARDER_LIVE_ORIGINS",
        help:
            "Sites whose pages may use Socket.IO's HTTP polling, such as https://example.org; * for all.",
        valueName: "origins")
    var origins = CommaList<String>([])

    @Option(
        variable: "LARDER_CHANGES_BIND",
        help: "Where sync-batchers publish: a ZeroMQ endpoint; * takes a free port.",
        valueName: "endpoint")
    var changesBind = "tcp://127.0.0.1:*"

    @Option(
        variable: "LARDER_CHANGES_ADDRESS",
        help: "The ZeroMQ endpoint that sync-batchers are told; if empty the one that is bound.",
        valueName: "endpoint")
    var changesAddress = ""

    @Option(
        variable: "LARDER_CHANGES_SECURITY",
        help:
            "curve: only sync-batchers may publish, encrypted; plain: anybody may, in the clear.",
        valueName: "mode")
    var changesSecurity = ChangeInlet.Security.curve

    @Option(
        variable: "LARDER_VERIFYING_KEY",
        help: "File with the public key of access tokens; if empty the signing key's file is read.",
        valueName: "file")
    var verifyingKey = ""

    @Option(
        variable: "LARDER_SIGNING_KEY", help: "File with the gateway's signing key.",
        valueName: "file")
    var signingKey = ""

    /// How long the bridge waits for the key's file. A gateway that is started at the same time may
    /// still have to make it.
    private static let keyPatience = Duration.seconds(20)

    package init() {}

    package func run() async throws {
        try await ServiceRuntime.run(role: "bridge", options: common) { context in
            let key = try await loadKey(within: Self.keyPatience, logger: context.logger)
            let bus = try BusServices(context)
            let requestClient = RequestClient(
                redis: bus.redis, sender: bus.sender, logger: context.logger)
            let subscriber = try ZeroMQSubscriber(
                bind: changesBind, keys: try changesKeys(), logger: context.logger)
            let presence = PresenceExchange(
                redis: bus.redis, instance: context.identity.instance, logger: context.logger)
            let access = LiveAccess(requestClient: requestClient)
            let deliveries = DeliveryLog(
                redis: bus.redis, instance: context.identity.instance, logger: context.logger)
            let hub = LiveHub(
                subscriber: subscriber, access: access, presence: presence, logger: context.logger,
                isClockSet: { BusClock.isSet }, onDelivery: deliveries.note)
            let verifier = await AccessTokenVerifier(
                key, sessions: AccountDocuments(ring: requestClient))
            let endings = FollowedStream(
                EndedSessions.stream, from: .after("0"),
                take: { entries in
                    entries.compactMap(verifier.ended.take).forEach(hub.connected.end)
                })
            requestClient.follow([endings, presence.otherBridges])
            let server = try await LiveServer.bind(
                listen, origins: origins.values, name: context.identity.instance, hub: hub,
                verifier: verifier,
                logger: context.logger)
            let changes = changesAddress.isEmpty ? subscriber.endpoint : changesAddress
            let changesWithKey = ZeroMQAddress(endpoint: changes, key: subscriber.publicKey).text
            let inlet = ChangeInlet(subscriber: subscriber, hub: hub, logger: context.logger) {
                try await Instances(redis: bus.redis).live()
            }
            let live =
                publicURL.isEmpty
                ? "ws://\(HostPort(host: listen.host, port: server.port))/v1/live" : publicURL
            let announcer = bus.presence(door: door(port: server.port, changes: changes)) {
                Instance.bridgeAddress(live: live, changes: changesWithKey)
            }
            return bus.named(announcer) + [
                NamedService("request-client", requestClient),
                NamedService("subscriber", subscriber),
                NamedService("open", presence), NamedService("hub", hub),
                NamedService("deliveries", deliveries), NamedService("inlet", inlet),
                NamedService("server", server),
            ]
        }
    }

    /// Each start has keys of its own. So the bridge's address differs from all earlier ones, and
    /// sync-batchers replace sockets that libzmq has given up.
    private func changesKeys() throws -> CurveKeyPair? {
        guard changesSecurity == .curve else { return nil }
        guard CurveKeyPair.isCurveSupported else {
            throw ValidationError(
                "This libzmq cannot encrypt changes. Install one with CURVE, or set LARDER_CHANGES_SECURITY=plain."
            )
        }
        return try CurveKeyPair.generate()
    }

    /// A bridge that listens on all addresses is reached at the host that sync-batchers are told.
    private func door(port: Int, changes: String) -> Instance.Door {
        let told = HostPort(argument: String(changes.trimmingPrefix("tcp://")))?.host
        let host = listen.isEverywhere ? told ?? ServiceIdentity.host : listen.host
        return Instance.Door(HostPort(host: host, port: port), isUsual: publicURL.isEmpty)
    }

    /// Reads the key that access tokens are checked with. The bridge never makes one: with a key of
    /// its own it would refuse every token.
    package func loadKey(within patience: Duration, logger: Logger) async throws -> VerifyingKey {
        let path = verifyingKey.isEmpty ? signingKey : verifyingKey
        guard !path.isEmpty else {
            throw ValidationError(
                "Name the key that access tokens are checked with: --verifying-key or --signing-key."
            )
        }
        if !FileManager.default.fileExists(atPath: path) {
            logger.notice(
                "Waiting for this key: start a gateway to make it, or name another file",
                metadata: ["file": "\(path)", "limit": "\(patience)"])
        }
        let deadline = ContinuousClock.now + patience
        while !FileManager.default.fileExists(atPath: path), .now < deadline {
            try await Task.sleep(for: .milliseconds(50))
        }
        return try verifyingKey.isEmpty
            ? SigningKey.load(path: path).verifyingKey : VerifyingKey.load(path: path)
    }
}
