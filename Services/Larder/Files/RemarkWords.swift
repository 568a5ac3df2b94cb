import ListFiles

extension Remark {
    fileprivate var place: String { row.map { "Row \($0)" } ?? "The file" }
    fileprivate var quoted: String { value.map { "“\($0)”" } ?? "something" }
}

extension Remark<FileProblem> {
    var words: String {
        let part = value.map { " (\($0))" } ?? ""
        return switch code {
        case .noItems: "The file is empty, or has no items."
        case .tooLarge: "The file is larger than \(value ?? "") MiB, or is when it is unpacked."
        case .tooComplex:
            "The file is nested too deeply, or has too many lines, cells or values. The limits are 32 levels, 2 million lines or cells, 100,000 headings and 4 million values."
        case .tooLong: "\(place) has a text that is too long for an item: \(quoted)"
        case .tooMany: "A list holds at most \(value ?? "") items, and the file has a longer one."
        case .notText: "The file is not text, and no workbook (xlsx) or archive with lists\(part)."
        case .otherSpreadsheet:
            "This kind of spreadsheet cannot be read. Save it as xlsx or CSV, without a password."
        case .badEncoding:
            "\(place) has characters that cannot be read\(part). Name its --encoding, or save it as UTF-8."
        case .damaged: "The archive or workbook is damaged, or has a password\(part)."
        case .badJSON: "Line \(row ?? 1) is not valid JSON\(part)."
        case .cutOff: "The file is incomplete: its JSON or its calendar is cut off\(part)."
        case .unknownJSON: "The JSON has no lists in a known form."
        case .openQuote: "\(place) has a quote that is not closed\(part)."
        case .extraCells:
            "\(place) has more cells than there are headings\(part). A cell with a separator in it "
                + "needs quotes."
        case .noNameColumn:
            "It is not clear which column has the names. Name them all: --columns name,target,-,note"
        case .ambiguousDate:
            "\(place) has the date \(quoted), which may be two days. Choose --dates dmy or mdy."
        case .ambiguousNumber:
            "\(place) has the amount \(quoted), which may be two numbers. Choose --decimal comma or "
                + "point."
        case .mostlyText:
            "Most lines look like running text, and would be left out. To take each: --as lines"
        case .mealieBackup:
            "This is a backup of a whole Mealie server. Export the recipes under Manage Data instead."
        }
    }
}

extension Remark<FileNotice> {
    var words: String {
        let more = count > 1 ? " The same goes for \(count - 1) more." : ""
        return switch code {
        case .encoding: "Read as \(value ?? ""). If letters are wrong, name the --encoding."
        case .listALine: "Each line is read as a list. Otherwise choose --as lines or table."
        case .columnsGuessed: "Columns are guessed from their cells. Otherwise name them: --columns"
        case .dayFirst: "\(place): \(quoted) is read with the day first. Otherwise: --dates mdy"
        case .columnLeftOut: "The column \(quoted) is left out."
        case .rowLeftOut: "\(place) is no item, and is left out: \(quoted).\(more)"
        case .keptInNote: "\(place): \(quoted) is not understood, and goes into the note.\(more)"
        case .ruleNotRepeated:
            "\(place): Larder does not repeat by the rule \(quoted), which goes into the note.\(more)"
        case .partLeftOut: "\(quoted) is left out.\(more)"
        case .assigneeLeftOut:
            "\(place): \(quoted) is no member of the new list, and is not assigned.\(more)"
        case .recipeLeftOut: "The recipe \(quoted) is damaged or too long, and is left out.\(more)"
        }
    }
}
