internal import ListCRDT
internal import PlainText

/// Refuses text that is far past the limits of a list, before anything is made of its lines.
extension FileReader {
    /// Of one list, with its headings and whatever is left out, but without indented notes.
    static let rowsMax = 5 * ListLimits.items
    private static let lineBytesMax = 1 << 20

    static var tooMany: Unreadable { Remark(.tooMany, Text(number: Int64(ListLimits.items))) }

    /// - Parameter areItems: whether each line is an item, and “# ” begins another list.
    static func check(linesOf text: Text, areItems: Bool) throws(Unreadable) {
        var (rest, row, rows) = (text, 0, 0)
        while let line = rest.popLine() {
            row += 1
            guard line.count <= lineBytesMax else {
                throw Remark(.tooLong, row: row, Text(bytes: line.bytes.prefix(400)))
            }
            guard areItems, line.bytes.first ?? 0 > 32 else { continue }
            rows = line.hasPrefix("# ") ? 0 : rows + 1
            guard rows <= rowsMax else { throw tooMany }
        }
    }
}
