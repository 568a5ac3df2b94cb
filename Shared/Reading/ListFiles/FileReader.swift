package import ItemRules
package import ListCRDT
package import PlainText
package import TextReading

/// What a person says about a file. What they leave open is found out, or asked.
package struct FileOptions: Sendable {
    package enum Layout: String, CaseIterable, Sendable { case lines, table, lists }
    package enum DateOrder: String, CaseIterable, Sendable { case dmy, mdy }

    package var layout: Layout?
    /// Of all its lists, whatever the file says.
    package var kind: ListKind?
    /// Nil among them leaves a column out.
    package var columns: [FileColumn?]?
    package var headings: Bool?
    package var dates: DateOrder?
    package var decimal: DecimalMark?
    /// The character set from which the host has converted the file, if the person has not chosen it.
    package var assumedEncoding: Text?
    package var corrections: [LineCorrection] = []
    package var language: Language?
    package var today: CivilDate
    package var localClock: ClockTime.Conversion = { seconds, zone in zone == "UTC" ? seconds : nil
    }

    package init(today: CivilDate) { self.today = today }
}

/// Reads the lists of a file, whose kind it tells by the content, and where that is not enough by
/// the name. The readers of the kinds are its extensions.
package struct FileReader: Sendable {
    /// For a file, and for all that is unpacked from it.
    package static let bytesMax = 64 << 20
    /// The cells of a table, or the lines of a text.
    static let partsMax = 2_000_000
    private static let noticesMax = 40

    /// None if there is a problem.
    package internal(set) var lists: [FileList] = []
    package internal(set) var notices: [Remark<FileNotice>] = []
    package private(set) var problem: Unreadable?
    /// The lines of a text or the rows of a table, also with a problem. None for a file that needs no guess.
    package internal(set) var source = SourceLines()
    /// How the file was read, if another layout is possible.
    package internal(set) var layout: FileOptions.Layout?
    /// The first rows of a single table, and how they were taken.
    package internal(set) var table: (rows: [[String]], columns: [FileColumn?], headings: Bool)?

    /// Those in which its parts were read. A browser that lacks one downloads it, and reads again.
    package internal(set) var languages: [Language] = []

    let options: FileOptions
    private(set) var isArchive = false

    /// - Parameter inflated: the parts that `Archive.packed` and then `Archive.gzipped` have named, in their order.
    package init(
        _ bytes: [UInt8], named name: String, inflated: [[UInt8]] = [], options: FileOptions
    ) {
        self.options = options
        do throws(Unreadable) {
            guard bytes.count <= Self.bytesMax else { throw Self.tooLarge }
            let content = Bytes(bytes)
            if let archive = try Archive(content) {
                isArchive = true
                try read(archive.files(inflated), others: archive.others)
                layout = nil
            } else {
                try read(content, named: Text(name))
            }
            if lists.isEmpty { throw Remark(.noItems) }
            for index in lists.indices {
                lists[index].markGuessedAisles()
                if let kind = options.kind {
                    lists[index].changeKind(to: kind, fileName: Text(name))
                }
                _ = try wish(ItemDraft(name: "", note: lists[index].settings.note), row: nil)
            }
            if lists.contains(where: { $0.wishes.count > ListLimits.items }) {
                throw Self.tooMany
            }
            noticeLeftOutLines()
        } catch {
            (lists, problem) = ([], error)
            if error.code == .tooMany { source = SourceLines() }
        }
    }

    static var tooLarge: Unreadable { Remark(.tooLarge, Text(number: Int64(bytesMax >> 20))) }

    private mutating func read(_ files: [Archive.File], others: [Text]) throws(Unreadable) {
        if files.contains(where: { $0.name == Workbook.index }) {
            let sheets = try Workbook(files).sheets
            let rows = sheets.first?.grid?.lines.prefix(50).map { $0.cells.phrase } ?? []
            return try withLanguage(of: rows.joined("\n")) { reader throws(Unreadable) in
                try reader.read(sheets: sheets)
            }
        }
        let office: [Text] = ["content.xml", "Index/Document.iwa", "xl/workbook.bin"]
        guard !others.contains(where: office.contains) else { throw Remark(.otherSpreadsheet) }
        if Self.isCollection(files) { return read(collection: files, others: others) }
        let texts = files.filter { !$0.isPicture }
        guard !texts.isEmpty else { throw Remark(.notText) }
        for other in others + files.filter({ $0.isPicture }).map({ $0.name }) {
            notice(.partLeftOut, other)
        }
        for file in texts {
            let (first, name) = (lists.count, file.name.split("/").last ?? "")
            do throws(Unreadable) {
                try read(file.bytes, named: name)
            } catch {
                source = SourceLines()
                guard error.code == .noItems || error.code == .unknownJSON else {
                    throw Remark(error.code, row: error.row, error.value.map { Text($0) } ?? name)
                }
            }
            forgetSource()
            if lists.count == first { notice(.partLeftOut, file.name) }
            for index in first..<lists.count where lists[index].name == nil {
                // Todoist adds the project's number in brackets.
                let title = name.cut(atLast: ".")?.head ?? name
                let numbered = title.before("]")?.cut(atLast: " [")
                lists[index].name =
                    (numbered.flatMap { $0.tail.integer == nil ? nil : $0.head } ?? title).string
            }
        }
        table = nil
    }

    private mutating func read(_ bytes: Bytes, named name: Text) throws(Unreadable) {
        // A calendar may fold a line within a character.
        let raw = Text(bytes: bytes)
        let whole = raw.hasPrefix("BEGIN:VCALENDAR") ? raw.replacing("\r\n ", with: "") : raw
        // Some sites pad their pages with zeros.
        let clean = whole.contains("application/ld+json") ? whole.replacing("\0", with: "") : whole
        let decoded = try Self.text(in: clean)
        // Chats put what they write between fences.
        var fenced = decoded.trimmed.after("```")?.before("```")
        _ = fenced?.popLine()
        let text = fenced ?? decoded
        if let assumed = options.assumedEncoding { notice(.encoding, assumed) }
        guard text.bytes.count(where: { $0 == 10 || $0 == 13 }) <= Self.partsMax else {
            throw Remark(.tooComplex)
        }
        try withLanguage(of: text) { reader throws(Unreadable) in
            try reader.read(text: text, named: name)
        }
    }

    private mutating func read(text: Text, named name: Text) throws(Unreadable) {
        let (start, ending) = (text.trimmed, name.folded.cut(atLast: ".")?.tail)
        let opening = Text(bytes: start.bytes.prefix(20)).folded
        guard !start.isEmpty else { throw Remark(.noItems) }
        if options.layout == nil {
            if opening.hasPrefix("begin:vcalendar") { return try read(calendar: text) }
            if start.after(any: ["{", "[", "<"]) != nil, try read(linkedData: text) { return }
            if ending == "json" || Self.isJSON(start) {
                try read(json: text)
                return forgetSource()
            }
            if let list = HomeAssistantYAML.json(text) { return try read(json: list.written()) }
            if ending == "org" || ending == "taskpaper" {
                layout = .lines
                return try read(lines: text, named: name.folded)
            }
            guard opening.after(any: ["<?xml", "<!doctype", "<html", "{\\rtf", "%pdf"]) == nil
            else {
                throw Remark(ending == "xls" ? .otherSpreadsheet : .notText)
            }
        }
        let isTable = ending == "csv" || ending == "tsv"
        if start.hasPrefix("# "), text.contains("\n<!-- kind: ") || text.contains("\nKind: recipe")
        {
            return try read(lines: text, named: name.folded)
        }
        let mayBeRecipe = options.layout == nil && !isTable
        if mayBeRecipe, try read(recipeText: text) { return }
        try read(plain: text, named: name.folded, isTable: isTable)
    }

    private static func isJSON(_ text: Text) -> Bool {
        let next = text.after(any: ["{", "["])?.trimmed.first
        return next == "\"" || next == "{" || next == "[" && text.first == "["
    }

    mutating func notice(_ code: FileNotice, row: Int? = nil, _ value: Text? = nil) {
        let remark = Remark(code, row: row, value)
        let namesEach = code == .columnLeftOut || code == .recipeLeftOut
        let known = notices.lastIndex {
            $0.code == code
                && (!namesEach || Text($0.value ?? "") == Text(remark.value ?? "")
                    || notices.count >= Self.noticesMax)
        }
        if let known { notices[known].count += 1 } else { notices.append(remark) }
    }

    /// For a part of a larger file, whose lines no preview shows.
    private mutating func forgetSource() {
        noticeLeftOutLines()
        source = SourceLines()
    }

    /// A recipe loses none, since it keeps its text.
    private mutating func noticeLeftOutLines() {
        guard lists.last?.settings.original == nil else { return }
        for number in source.leftOut { notice(.rowLeftOut, row: number, source[number]) }
    }

    /// Words that were not understood are not lost.
    mutating func keep(_ words: Text, under heading: Text, in draft: inout ItemDraft, row: Int?) {
        draft.add(note: heading.isEmpty ? words : heading + ": " + words)
        notice(.keptInNote, row: row, words)
    }

    /// Throws if a list would refuse the item.
    func wish(_ draft: ItemDraft, row: Int?) throws(Unreadable) -> Wish {
        let limits: [(String?, Int)] = [
            (draft.name, ListLimits.nameCharacters), (draft.note, ListLimits.noteCharacters),
            (draft.category, ListLimits.categoryCharacters),
            (draft.unit, ListLimits.unitCharacters), (draft.recipe, ListLimits.nameCharacters),
            (draft.section, ListLimits.categoryCharacters),
            (draft.aisle, ListLimits.categoryCharacters),
            (draft.calendarProperties, ListLimits.noteCharacters),
        ]
        for case (let text?, let limit) in limits where text.utf8.count > limit {
            guard text.utf8.count <= ListLimits.valueBytes, text.count <= limit else {
                throw Remark(.tooLong, row: row, Text(text))
            }
        }
        return Wish(draft)
    }
}
