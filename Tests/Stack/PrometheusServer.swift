internal import Foundation
internal import TestSupport

/// A private Prometheus that looks at all services of a stack, and at its alerts, every second.
package final class PrometheusServer: Sendable {
    /// One series of an answer.
    package struct Sample: Decodable, Sendable {
        package let value: Double

        private enum Key: String, CodingKey { case value }

        package init(from decoder: any Decoder) throws {
            // The time, and the number as text.
            var pair = try decoder.container(keyedBy: Key.self).nestedUnkeyedContainer(
                forKey: .value)
            _ = try pair.decode(Double.self)
            value = Double(try pair.decode(String.self)) ?? .nan
        }
    }

    package struct Alert: Decodable, Sendable {
        package let name: String
        /// `inactive`, `pending` while its reason has not lasted long enough, or `firing`.
        package let state: String
        /// `ok`, or `err` if its query failed.
        package let health: String
    }

    private struct Answer<Content: Decodable>: Decodable { let data: Content }
    private struct Series: Decodable { let result: [Sample] }
    private struct Rules: Decodable {
        struct Group: Decodable { let rules: [Alert] }
        let groups: [Group]
    }

    private let address: String
    private let directory: TemporaryDirectory
    private let process: ChildProcess

    /// Prepares the configuration, and starts the server.
    ///
    /// - Parameter alerts: the path of a file with alerts.
    private init(_ stack: Stack, alerts: String) throws {
        directory = try TemporaryDirectory("prometheus")
        address = "127.0.0.1:\(try LoopbackPort.free())"
        let jobs = stack.layout.services.map { name in
            """
              - job_name: \(name)
                static_configs:
                  - {targets: ["\(stack.healthAddress(of: name))"], labels: {machine: local}}

            """
        }
        let configuration = """
            global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s}
            rule_files: ["\(alerts)"]
            scrape_configs:
            \(jobs.joined(separator: ""))
            """
        let file = directory.file("prometheus.yaml")
        try configuration.write(to: file, atomically: true, encoding: .utf8)
        process = try ChildProcess(
            [
                "/usr/bin/prometheus", "--config.file=\(file.path)",
                "--storage.tsdb.path=\(directory.file("data").path)",
                "--web.listen-address=\(address)",
            ], log: directory.file("log"))
    }

    /// Returns when it answers questions. Call `stop()` at the end.
    package static func started(watching stack: Stack, alerts: String) async throws
        -> PrometheusServer
    {
        let server = try PrometheusServer(stack, alerts: alerts)
        try await eventually(within: .seconds(30), every: .milliseconds(100), "Prometheus is ready")
        {
            guard server.process.isRunning else {
                let log = try? String(contentsOf: server.directory.file("log"), encoding: .utf8)
                throw TestSupportError("Prometheus ended: \(log ?? "")")
            }
            return await HTTP.get("http://\(server.address)/-/ready")?.status == 200
        }
        return server
    }

    package func stop() async throws { try await process.end(SIGTERM) }

    /// The values of a query now, one for each series.
    package func values(of query: String) async throws -> [Double] {
        let text = query.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
        let series: Series = try await ask("query?query=\(text)")
        return series.result.map(\.value)
    }

    package func alerts() async throws -> [Alert] {
        let rules: Rules = try await ask("rules")
        return rules.groups.flatMap(\.rules)
    }

    private func ask<Content: Decodable>(_ path: String) async throws -> Content {
        let answer = try await HTTP.send("GET", "http://\(address)/api/v1/\(path)")
        guard answer.status == 200 else {
            throw TestSupportError("\(path): \(String(decoding: answer.body, as: UTF8.self))")
        }
        return try JSONDecoder().decode(Answer<Content>.self, from: answer.body).data
    }
}
