internal import Accounts
internal import Bus
internal import GatewayAccounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import Redis

/// `POST /v1/admin/checks`: what `larder doctor` and the administrator's page show.
/// `POST /v1/admin/rollback`: the remedy for one of its faults.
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
    let machine: String?
    let address: PublicAddress
    let takeReturns: @Sendable () async throws -> Void

    var routes: [Route] {
        [
            .signedIn(.post, AdministrationRoutes.path + "/checks") { call, caller in
                try await administration.admit(caller, .checks)
                let instances = try await Instances(redis: redis).live()
                let probed = try await probe.checks(
                    bridges: instances.filter { $0.isBridge(for: machine) }, trace: call.trace)
                let servers = ServerChecks(
                    instances, try await InstanceFacts.read(of: instances, redis), now: probe.now())
                let failover = try await redis.failoverReadiness().map { [Check.failover($0)] }
                let accounts = administration.accounts
                let rollback = await accounts.rollbacks.check(accounts.directory).map { [$0] }
                let rare = (failover ?? []) + (rollback ?? [])
                return .json(
                    Report(
                        address: address.of(call), nowMilliseconds: probe.now(),
                        checks: [servers.services] + probed + servers.settings + rare))
            },
            .signedIn(.post, AdministrationRoutes.path + "/rollback") { _, caller in
                try await administration.admit(caller, .settingsChanges)
                try await takeReturns()
                try await administration.accounts.rollbacks.clear()
                return .noContent
            },
        ]
    }
}
