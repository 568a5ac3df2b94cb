import Bus
import Redis
import ReplicaStore
import Ring

/// The ring as the page draws it, and what is wrong with it.
struct RingPicture: Encodable {
    struct Move: Encodable {
        let partition: UInt8
        let from, to: String
        /// Whether it belongs to the group that moves now.
        let isUnderWay: Bool
    }

    /// For each partition its shards, by zone. Empty if no placement table can be read.
    var homes: [[String]] = []
    var moves: [Move] = []
    /// Those of `larder doctor` that need no gateway.
    var checks: [Check] = []
    /// That of `larder ring status`, or else why there is none.
    var status: RingStatus?
    var trouble: String?

    fileprivate mutating func draw(_ table: PlacementTable) {
        let places = Dictionary(table.shards.map { ($0.id, $0.server) }) { $1 }
        homes = Partition.all.map { partition in
            table.home(of: partition).map { (places[$0]?.name ?? "", $0.name) }.sorted(by: <).map(
                \.1)
        }
        let present = table.change?.moves ?? []
        moves = (present + table.plannedMoves).map {
            Move(
                partition: $0.partition.number, from: $0.from.name, to: $0.to.name,
                isUnderWay: present.contains($0))
        }
    }
}

extension Studio {
    func ring() async throws -> RingPicture {
        var picture = RingPicture()
        let table = await placementIfAny()
        if let table { picture.draw(table) }
        do {
            let instances = try await Instances(redis: redis).live()
            let checks = ServerChecks(
                instances, try await InstanceFacts.read(of: instances, redis),
                now: wallClockMilliseconds())
            picture.checks = [checks.services] + checks.settings
            guard let table else {
                picture.trouble = DeviceError.notFounded.description
                return picture
            }
            var facts = try await RingFacts.read(table, redis)
            facts.servers = zones.addresses
            picture.status = RingStatus(facts)
        } catch let error as RedisError { picture.trouble = options.explaining(error).description }
        return picture
    }

    func servers() async -> [ServerReport] {
        await ServerReport.all(zones, await placementIfAny()) { try self.open($0) }
    }

    /// Has a gateway try a real edit, as `larder doctor` does. The way from here to the gateway is
    /// not that of people, and is not judged.
    func probe() async throws -> [CheckAnswer] {
        try await key.administration().checks(ofTheWay: false)
    }
}
