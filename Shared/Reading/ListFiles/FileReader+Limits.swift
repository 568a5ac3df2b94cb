internal import ListCRDT
internal import PlainText

/// Refuses text that is far past the limits of a list, before anything is made of its lines.
extension FileReader {
    /// Of one list, with its headings and whatever is left out, but with only the last run of indented lines.
    static let rowsMax = 5 * ListLimits.items
    private static let lineBytesMax = 1 << 20

    static var tooMany: Unreadable { Remark(.tooMany, Text(number: Int64(ListLimits.items))) }

    /// - Parameter areItems: whether each line is an item, and “# ” begins another list.
    static func check(linesOf text: Text, areItems: Bool) throws(Unreadable) {
        var (rest, row, rows, indented, lists) = (text, 0, 0, 0, 0)
        while let line = rest.popLine() {
            row += 1
            guard line.count <= lineBytesMax else {
                throw Remark(.tooLong, row: row, Text(bytes: line.bytes.prefix(400)))
            }
            guard areItems, let first = line.bytes.first else { continue }
            if first > 32 { (rows, indented) = (rows + 1, 0) } else { indented += 1 }
            if line.hasPrefix("# ") { (rows, lists) = (0, lists + 1) }
            guard rows + indented <= rowsMax else { throw tooMany }
            guard lists <= rowsMax else { throw Remark(.tooComplex) }
        }
    }
}
