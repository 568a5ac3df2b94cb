internal import Foundation

/// A part of the benchmark, run by its name.
///
/// It adds each figure as soon as it has it, so that a failure does not hide the earlier ones.
/// `scripts/bench --only NAME` runs it without the others. So it can compare with a figure of
/// another section only if `report.value(section:label:)` finds that.
protocol Section {
    static var name: String { get }

    static func run(_ bench: Bench, _ report: inout Report) async throws
}

/// The options of a run.
struct Bench: Sendable {
    /// Whether to measure for a fifth of the time. The figures then vary more; they only show that
    /// everything works.
    let quick: Bool
    /// The path of a Python that has pycrdt, loro and python-socketio. Without it their figures are
    /// left out.
    let python: String?
    /// The folder that contains `peers`.
    let folder: URL
    /// A folder with the programs of a release, and a file of baskets to import.
    let release, baskets: String?
    /// Where CouchDB is, if it is installed.
    let couchdb: String

    var hasCouchDB: Bool { FileManager.default.isExecutableFile(atPath: "\(couchdb)/bin/couchdb") }

    /// Of how many measurements the median is taken.
    var rounds: Int { quick ? 1 : 3 }

    /// The time for which to keep up a load.
    func duration(seconds: Int) -> Duration {
        quick ? .seconds(max(2, seconds / 5)) : .seconds(seconds)
    }

    func progress(_ text: String) { FileHandle.standardError.write(Data("   \(text)\n".utf8)) }
}
