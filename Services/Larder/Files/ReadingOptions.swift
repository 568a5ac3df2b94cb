import ArgumentParser
import Foundation
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore
import TextReading
import TimeZones

extension FileOptions.Layout: ExpressibleByArgument {}
extension FileOptions.DateOrder: ExpressibleByArgument {}
extension DecimalMark: ExpressibleByArgument {}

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
    var decimal: DecimalMark?
    @Option(
        help:
            "The character set of a file that is not Unicode. (default: that of Windows in your language)"
    )
    var encoding: FileEncoding?
    @Option(help: "What the lists are for. --dry-run proposes it.") var kind: ListKind?
    @OptionGroup var language: LanguageOption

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

    /// As chosen, or else that of the locale: “pl” for `pl_PL.UTF-8`.
    private var personsLanguage: Language? {
        let environment = ProcessInfo.processInfo.environment
        let locale = ["LC_ALL", "LC_CTYPE", "LANG"].compactMap { environment[$0] }.first {
            !$0.isEmpty
        }
        return language.chosen ?? .named(locale.map { Text(String($0.prefix(while: \.isLetter))) })
    }

    /// Throws if the file cannot be imported.
    func read(_ path: String) throws -> (
        lists: [FileList], notices: [Remark<FileNotice>], source: SourceLines
    ) {
        var options = FileOptions(today: .today)
        (options.layout, options.columns, options.headings) = (layout, try named(), headings)
        (options.dates, options.decimal) = (dates, decimal)
        (options.kind, options.language) = (kind, language.chosen)
        let zone = SystemTimeZone.current
        options.localClock = { zone.wallClock(whenZone: $1.string, shows: $0) }
        let url = URL(fileURLWithPath: path)
        let file = try Self.orRefuse(path) { try FileHandle(forReadingFrom: url) }
        var (window, lists, notices): ([UInt8], [FileList], [Remark<FileNotice>]) = ([], [], [])
        while true {
            // Stops just beyond the limit, whatever the path leads to.
            while window.count <= FileReader.bytesMax,
                let more = try Self.orRefuse(path, { try file.read(upToCount: 1 << 20) }),
                !more.isEmpty
            {
                window += more
            }
            let end = ExportPart.end(in: window)
            let part = end.map { Array(window[..<$0]) + ExportPart.closing.utf8 } ?? window
            let reader = FileReader.converting(
                part, named: url.lastPathComponent, options: options,
                from: encoding.map { Text($0.rawValue) }, language: personsLanguage)
            if let problem = reader.problem {
                let isOfLimit = [.tooLarge, .tooLong, .tooMany].contains(problem.code)
                throw DeviceError.refused(
                    isOfLimit ? "limit_exceeded" : problem.code.rawValue,
                    "Nothing was imported. \(problem.words)")
            }
            (lists, notices) = (lists + reader.lists, notices + reader.notices)
            guard let end else { return (lists, notices, reader.source) }
            window.replaceSubrange(...end, with: ExportPart.opening.utf8)
        }
    }

    private static func orRefuse<Found>(_ path: String, _ read: () throws -> Found) throws -> Found
    {
        do { return try read() } catch {
            throw DeviceError.refused("no_file", "\(path) cannot be read.")
        }
    }
}
