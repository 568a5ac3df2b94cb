import Bus
import Foundation
import JobQueue
import ReplicaStore

extension Studio {
    private static let jobsMax = 25

    struct JobPage: Encodable {
        let jobs: [JobReport]
        let next: Int?
    }

    private func queue(_ query: StudioQuery) throws -> PartedQueue {
        let name = try query.value("queue", "one of \(JobsCommand.queues.listed)") {
            JobsCommand.queues.contains($0) ? $0 : nil
        }
        return try JobsCommand.queue(name, redis)
    }

    func jobs(_ query: StudioQuery) async throws -> JobPage {
        let states = JobState.allCases.map(\.rawValue).listed
        let state = try query.value("state", "one of \(states)", JobState.init(rawValue:))
        let offset = try query.offset
        let jobs = try await queue(query).jobs(state, limit: Self.jobsMax + 1, offset: offset)
        return JobPage(
            jobs: jobs.prefix(Self.jobsMax).map { JobReport($0, state).withoutBody },
            next: jobs.count > Self.jobsMax ? offset + Self.jobsMax : nil)
    }

    func job(_ query: StudioQuery) async throws -> JobReport {
        try await JobReport(try query.value("job", "an id") { $0 }, in: queue(query)).withoutBody
    }

    func changeJobs(_ query: StudioQuery) async throws -> [String] {
        let queue = try queue(query)
        let action = query["action"]
        if action == "pause" || action == "resume" {
            try await action == "pause" ? queue.pause() : queue.resume()
            return []
        }
        let change = try query.value(
            "action", "retry, promote, remove, pause or resume", JobChange.init(rawValue:))
        let ids = [try query.value("job", "an id") { $0 }]
        try change.require(ids, changed: try await change.apply(to: ids, in: queue))
        return ids
    }
}

extension JobReport {
    /// The field `body` of Larder's jobs has encoded documents, which may be those of accounts.
    fileprivate var withoutBody: JobReport {
        var report = self
        guard
            var fields = (try? JSONSerialization.jsonObject(with: Data(data.utf8)))
                as? [String: Any],
            let body = fields["body"] as? String
        else { return self }
        fields["body"] = "(\(body.utf8.count) characters)"
        let json = try? JSONSerialization.data(
            withJSONObject: fields, options: [.sortedKeys, .withoutEscapingSlashes])
        report.data = json.map { String(decoding: $0, as: UTF8.self) } ?? "{}"
        return report
    }
}
