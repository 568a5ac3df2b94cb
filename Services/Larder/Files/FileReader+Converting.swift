package import ItemRules
package import ListFiles
package import PlainText

extension FileReader {
    /// Reads a file, and converts it first if it proves not to be UTF-8.
    ///
    /// - Parameter language: the person's.
    package static func converting(
        _ bytes: [UInt8], named name: String, options: FileOptions, from chosen: Text?,
        language: Language?
    ) -> FileReader {
        let first = FileReader(file: bytes, named: name, options: options)
        guard first.needsConversion else { return first }
        let encoding = Self.encoding(of: bytes, chosen: chosen, language: language)
        guard let converted = utf8(from: bytes, encoding: encoding.name.string) else {
            return first
        }
        var again = options
        again.assumedEncoding = encoding.isAssumed ? encoding.name : nil
        return FileReader(file: converted, named: name, options: again)
    }
}
