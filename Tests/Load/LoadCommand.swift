internal import ArgumentParser
internal import TestSupport
internal import Foundation

/// `larder-bench`: measures the services, the document library and their peers in one run.
/// `scripts/bench` builds and runs it.
@main
struct LoadCommand: AsyncParsableCommand {
    /// The order matters: some sections compare with figures of earlier ones.
    static var sections: [any Section.Type] {
        [
            ThroughputSection.self, CouchSection.self, APISection.self, LiveSection.self,
            BroadcastSection.self,
            FollowingSection.self, AccountsSection.self, GrowthSection.self,
            ShardsSection.self, ClusterSection.self, CostSection.self, ReleaseSection.self,
            BulkSection.self, IsolationSection.self, LagSection.self, FootprintSection.self,
            IdleSection.self, DistanceSection.self,
            HealingSection.self, StudioSection.self, AbuseSection.self,
            JobsSection.self,
            DocumentSection.self,
        ]
    }

    static let configuration = CommandConfiguration(
        commandName: "larder-bench", abstract: "Measure everything, beside its peers, in one run.")

    @Flag(help: "Short loads: to see that everything works.")
    var quick = false

    @Option(help: ArgumentHelp("Run this section only; may be repeated.", valueName: "section"))
    var only: [String] = []

    @Option(help: ArgumentHelp("Where to write all figures as JSON.", valueName: "file"))
    var json: String?

    @Option(help: ArgumentHelp("Where to write the plots.", valueName: "file"))
    var svg: String?

    @Option(help: ArgumentHelp("Where to write the plot with both peers.", valueName: "file"))
    var peersSvg: String?

    @Option(help: ArgumentHelp("Where to write the tables, as Markdown.", valueName: "file"))
    var markdown: String?

    @Option(help: ArgumentHelp("Compare with the programs of a release.", valueName: "folder"))
    var release: String?

    @Option(help: ArgumentHelp("What to import: a list of names on each line.", valueName: "file"))
    var baskets: String?

    @Option(
        help: ArgumentHelp("Where CouchDB is installed, with bin and etc.", valueName: "folder"))
    var couchdb = "/opt/couchdb"

    func validate() throws {
        let names = LoadCommand.sections.map { $0.name }
        for name in only where !names.contains(name) {
            throw ValidationError(
                "There is no section \(name); there are \(names.joined(separator: ", ")).")
        }
    }

    func run() async throws {
        let bench = Bench(
            quick: quick, python: ProcessInfo.processInfo.environment["LARDER_BENCH_PYTHON"],
            folder: Checkout.file("Tests/Load"), release: release,
            baskets: baskets, couchdb: couchdb)
        var report = Report()
        var failed: [String] = []
        for section in LoadCommand.sections where only.isEmpty || only.contains(section.name) {
            bench.progress("── \(section.name)")
            do { try await section.run(bench, &report) } catch {
                failed.append(section.name)
                report.note(section: section.name, "**Stopped by an error: \(error)**")
            }
        }
        print(report.markdown)
        if let json { try report.json.write(to: URL(filePath: json)) }
        if let svg { try report.svg.write(toFile: svg, atomically: true, encoding: .utf8) }
        if let markdown {
            try report.markdown.write(toFile: markdown, atomically: true, encoding: .utf8)
        }
        if let peersSvg {
            guard let plot = report.svg(of: CouchSection.title) else {
                throw ValidationError("--peers-svg needs the section \(CouchSection.name).")
            }
            try plot.write(toFile: peersSvg, atomically: true, encoding: .utf8)
        }
        if !failed.isEmpty { throw ExitCode.failure }
    }
}
