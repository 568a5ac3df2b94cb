internal import ItemRules
internal import ListCRDT
package import PlainText

/// Reads the outlines of Org mode. A headline with something below it is a category, and any other an item.
extension Outline {
    private static let openKeywords: [Text] = ["TODO ", "NEXT ", "WAITING ", "STARTED "]
    private static let doneKeywords: [Text] = ["DONE ", "CANCELLED ", "CANCELED "]
    /// Whatever is no headline counts as indented below all of them.
    private static let bodyMargin = 100

    package static func isOrg(_ text: Text, named name: Text) -> Bool {
        name.hasSuffix(".org")
            || Text(bytes: text.bytes.prefix(1 << 14)).lines.contains {
                $0.folded.hasPrefix("#+title:")
                    || headline($0)?.text.after(any: ["TODO ", "DONE "]) != nil
            }
    }

    private static func headline(_ line: Text) -> (level: Int, text: Text)? {
        var rest = line
        let stars = rest.pop { $0 == "*" }
        return stars.isEmpty || rest.first != " " ? nil : (stars.count, rest.trimmed)
    }

    mutating func readOrg() {
        let given = lines
        var isInDrawer = false
        lines = []
        for each in given {
            var line = TextLine(Self.markdown(each.raw), row: each.row)
            let words = each.raw.trimmed
            line.margin += Self.bodyMargin
            if let (level, text) = Self.headline(line.raw) {
                (line, isInDrawer) = (Self.item(text, row: line.row), false)
                line.margin = 2 * level
            } else if isInDrawer || words == ":PROPERTIES:" || words == ":LOGBOOK:" {
                (line.role, isInDrawer) = (.leftOut, words != ":END:")
            } else if words.after(any: ["DEADLINE:", "SCHEDULED:", "CLOSED:"]) != nil,
                !lines.isEmpty
            {
                lines[lines.count - 1].readPlanning(words, row: line.row)
                continue
            } else if words.folded.hasPrefix("#+title:") {
                line = TextLine("# " + words.dropFirst(8), row: line.row)
            } else if words.first == "#" || words.first == "|" {
                line.role = words.first == "#" ? .leftOut : .table
            }
            if line.role == .item, let struck = line.text.after("+")?.before("+")?.nonEmpty {
                (line.text, line.isChecked) = (struck, true)
            }
            lines.append(line)
        }
        findOrgParents()
    }

    private mutating func findOrgParents() {
        var next: TextLine?
        for index in lines.indices.reversed() where lines[index].role != .leftOut {
            let line = lines[index]
            // Text below a task is its note.
            if line.role == .item, line.margin < Self.bodyMargin, let next,
                next.isIndented(below: line),
                !line.isBoxed || next.isBoxed
            {
                (lines[index].role, lines[index].isMarked) = (.parent, false)
            }
            next = line
        }
    }

    /// Tags and the priority go into the note.
    private static func item(_ headline: Text, row: Int) -> TextLine {
        var (name, notes): ([Text], [Text]) = ([], [])
        let boxed =
            headline.after(any: doneKeywords).map { "[x] " + $0 }
            ?? headline.after(any: openKeywords).map { "[ ] " + $0 }
        for word in (boxed ?? headline).words {
            let isAside =
                word.hasPrefix("[#") || word.count > 2 && word.first == ":" && word.last == ":"
            if isAside { notes.append(word) } else { name.append(word) }
        }
        var line = TextLine("- " + name.phrase, row: row)
        line.notes = notes
        return line
    }

    /// With its first link as Markdown has it, and without the counts of progress, such as “[1/3]”.
    /// What is partly done is open.
    private static func markdown(_ line: Text) -> Text {
        let text = line.replacing(" [-] ", with: " [ ] ").split(" ").filter { word in
            let signs = word.mapped { $0.digit == nil ? $0 : nil }
            return signs != "[/]" && signs != "[%]"
        }.joined(" ")
        guard let (head, rest) = text.cut(at: "[["), let (link, tail) = rest.cut(at: "]]"),
            let (address, label) = link.cut(at: "][")
        else { return text }
        return [head, "[", label, "](", address, ")", tail].joined("")
    }
}

extension TextLine {
    /// “DEADLINE: <2027-01-04 Mon>”. With a time or a repetition it also goes into the note.
    fileprivate mutating func readPlanning(_ line: Text, row: Int) {
        guard
            let stamp = (line.cut(at: "DEADLINE: <") ?? line.cut(at: "SCHEDULED: <"))?.tail.cut(
                at: ">")?.head
        else { return }
        due = CivilDate((stamp.words.first ?? "").string)
        if due == nil || stamp.words.count > 2 { notes.append(line) }
        detailRows.append(row)
    }
}
