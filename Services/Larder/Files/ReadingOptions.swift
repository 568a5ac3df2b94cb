import ArgumentParser
import Foundation
import ListCRDT
import ListFiles
import ReplicaStore

extension FileOptions.Layout: ExpressibleByArgument {}
extension FileOptions.DateOrder: ExpressibleByArgument {}
extension FileOptions.DecimalMark: ExpressibleByArgument {}
extension FileEncoding: ExpressibleByArgument {}

/// The options that say what a file leaves open.
struct ReadingOptions: ParsableArguments {
    @Option(name: .customLong("as"), help: "An item on each line, a table, or a list on each line.")
    var layout: FileOptions.Layout?
    @Option(
        help: """
            What a table's columns hold, in their order: name,target,-,note. A dash leaves one out. There are \
            \(FileColumn.allCases.map(\.rawValue).joined(separator: ", ")).
            """)
    var columns: String?
    @Flag(inversion: .prefixedNo, help: "Whether a table has headings.") var headings: Bool?
    @Option(help: "Whether 03/04/2027 begins with the day or the month.")
    var dates: FileOptions.DateOrder?
    @Option(help: "The decimal mark, which decides what 1.500 is.")
    var decimal: FileOptions.DecimalMark?
    @Option(help: "The character set, unless it is UTF-16.") var encoding: FileEncoding?

    func validate() throws {
        let all = try named()?.compactMap(\.self) ?? []
        guard Set(all).count == all.count else {
            throw ValidationError("--columns names one twice.")
        }
    }

    private func named() throws -> [FileColumn?]? {
        try columns?.split(separator: ",", omittingEmptySubsequences: false).map { part in
            let word = part.trimmingCharacters(in: .whitespaces)
            guard word != "-", !word.isEmpty else { return nil }
            guard let column = word == Field.quantity.word ? .target : FileColumn(rawValue: word)
            else {
                throw ValidationError("--columns: there is no column “\(word)”.")
            }
            return column
        }
    }

    /// Throws if the file cannot be imported.
    func read(_ path: String) throws -> FileReader {
        var options = FileOptions(today: .today)
        (options.layout, options.columns, options.headings) = (layout, try named(), headings)
        (options.dates, options.decimal, options.encoding) = (dates, decimal, encoding)
        options.clocksAheadSeconds = TimeZone.current.secondsFromGMT()
        let name = URL(fileURLWithPath: path).lastPathComponent
        let reader = FileReader(file: try Self.bytes(path), named: name, options: options)
        guard let problem = reader.problem else { return reader }
        let isOfLimit = [.tooLarge, .tooLong, .tooMany].contains(problem.code)
        throw DeviceError.refused(
            isOfLimit ? "limit_exceeded" : problem.code.rawValue,
            "Nothing was imported. \(problem.words)")
    }

    /// Stops just beyond the limit, whatever the path leads to.
    private static func bytes(_ path: String) throws -> [UInt8] {
        do {
            let handle = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
            var bytes: [UInt8] = []
            while bytes.count <= FileReader.bytesMax,
                let part = try handle.read(upToCount: 1 << 20), !part.isEmpty
            {
                bytes += part
            }
            return bytes
        } catch {
            throw DeviceError.refused("no_file", "\(path) cannot be read.")
        }
    }
}
