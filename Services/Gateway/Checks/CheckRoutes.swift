internal import Accounts
internal import Bus
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import Redis

/// `POST /v1/admin/checks`: what `larder doctor` and the administrator's page show.
struct CheckRoutes: Sendable {
    private struct Report: Encodable {
        /// Where the gateway believes the caller to have come, and its time: the caller compares.
        var address: String
        var nowMilliseconds: UInt64
        var checks: [Check]
    }

    let administration: AdministrationHandler
    let probe: Probe
    let redis: RedisClient
    let address: PublicAddress

    var routes: [Route] {
        [
            .signedIn(.post, AdministrationRoutes.path + "/checks") { call, caller in
                try await administration.admit(caller, .checks)
                let instances = try await Instances(redis: redis).live()
                let probed = try await probe.checks(
                    bridges: instances.filter { $0.role == "bridge" }, trace: call.trace)
                let servers = ServerChecks(
                    instances, try await InstanceFacts.read(of: instances, redis), now: probe.now())
                let failover = try await redis.failoverReadiness().map { [Check.failover($0)] }
                return .json(
                    Report(
                        address: address.of(call), nowMilliseconds: probe.now(),
                        checks: [servers.services] + probed + servers.settings + (failover ?? [])))
            }
        ]
    }
}
