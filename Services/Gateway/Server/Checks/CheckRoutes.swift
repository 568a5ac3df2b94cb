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
                let checks = try await checks(for: caller)
                return .json(
                    Report(address: address.of(call), nowMilliseconds: probe.now(), checks: checks))
            },
            .signedIn(.post, AdministrationRoutes.path + "/rollback") { _, caller in
                try await administration.admit(caller, .settingsChanges)
                try await takeReturns()
                try await administration.accounts.rollbacks.clear()
                return .noContent
            },
        ]
    }

    /// Without Redis, only the operator's token can be checked, so only the operator is told why.
    private func checks(for caller: Caller) async throws -> [Check] {
        do {
            try await administration.admit(caller, .checks)
            return try await allChecks(trace: caller.trace)
        } catch RateLimitError.unavailable(let error) where caller.user == .operators {
            return await checksWithoutRedis(error)
        } catch let error as RedisError where caller.user == .operators {
            return await checksWithoutRedis(error)
        }
    }

    private func allChecks(trace: UInt64) async throws -> [Check] {
        let instances = try await Instances(redis: redis).live()
        let probed = try await probe.checks(
            bridges: instances.filter { $0.isBridge(for: machine) }, on: machine, trace: trace)
        let servers = ServerChecks(
            instances, try await InstanceFacts.read(of: instances, redis), now: probe.now())
        let failover = try await redis.failoverReadiness().map {
            [Check.failover($0, isOfMachines: machine != nil)]
        }
        let accounts = administration.accounts
        let rollback = await accounts.rollbacks.check(accounts.directory).map { [$0] }
        let rare = (failover ?? []) + (rollback ?? [])
        return [servers.services] + probed + servers.settings + rare
    }

    private func checksWithoutRedis(_ error: RedisError) async -> [Check] {
        let fault = Check.redisUnusable(redis.trouble ?? "\(error)", from: machine)
        // Sentinels may still answer. If they do not, the reason above says so.
        guard let readiness = try? await redis.failoverReadiness() else { return [fault] }
        let failover = Check.failover(readiness, isOfMachines: machine != nil)
        return failover.state == .ok ? [fault] : [fault, failover]
    }
}
