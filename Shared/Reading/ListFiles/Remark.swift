internal import PlainText

/// What a reader has to say about a file. Each program has its own words for the codes.
package struct Remark<Code: Equatable & Sendable>: Sendable {
    package let code: Code
    /// The first row or line that it is about, from 1 on, and the beginning of what stands there.
    package let row: Int?
    package let value: String?
    /// How many places there are.
    package internal(set) var count = 1

    init(_ code: Code, row: Int? = nil, _ value: Text? = nil) {
        var (rest, taken) = (value?.squeezed ?? "", 0)
        let start = rest.pop { _ in
            taken += 1
            return taken <= 60
        }
        (self.code, self.row) = (code, row)
        self.value = value.map { _ in (rest.isEmpty ? start : start + "…").string }
    }
}

/// Why nothing of a file is imported.
package enum FileProblem: String, Sendable {
    case noItems = "no_items"
    case tooLarge = "too_large"
    case tooComplex = "too_complex"
    case tooLong = "too_long"
    case tooMany = "too_many"
    case notText = "not_text"
    case otherSpreadsheet = "other_spreadsheet"
    case badEncoding = "bad_encoding"
    case damaged
    case badJSON = "bad_json"
    case cutOff = "cut_off"
    case unknownJSON = "unknown_json"
    case openQuote = "open_quote"
    case extraCells = "extra_cells"
    case noNameColumn = "no_name_column"
    case ambiguousDate = "ambiguous_date"
    case ambiguousNumber = "ambiguous_number"
    case mostlyText = "mostly_text"
    case mealieBackup = "mealie_backup"
}

/// What is lost, and the guesses that an option can change. Lines have labels instead.
package enum FileNotice: String, Sendable {
    case encoding
    case listALine = "list_a_line"
    case columnsGuessed = "columns_guessed"
    case dayFirst = "day_first"
    case columnLeftOut = "column_left_out"
    case rowLeftOut = "row_left_out"
    case keptInNote = "kept_in_note"
    case ruleNotRepeated = "rule_not_repeated"
    case partLeftOut = "part_left_out"
    case assigneeLeftOut = "assignee_left_out"
    case recipeLeftOut = "recipe_left_out"
}

extension Remark: Error where Code == FileProblem {}

package typealias Unreadable = Remark<FileProblem>
