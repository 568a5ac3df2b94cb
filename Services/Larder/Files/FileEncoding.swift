import ArgumentParser
import Glibc

/// The character sets in which spreadsheets and editors save text without saying so.
enum FileEncoding: String, CaseIterable, ExpressibleByArgument {
    case utf8 = "utf-8"
    case western = "windows-1252"
    case central = "windows-1250"
    case arabic = "windows-1256"
    case macintosh
}

/// Nil if the bytes are no text in that character set.
func utf8(from bytes: [UInt8], encoding: String) -> [UInt8]? {
    guard let converter = iconv_open("utf-8", encoding), Int(bitPattern: converter) != -1 else {
        return nil
    }
    defer { iconv_close(converter) }
    var input = bytes.map { CChar(truncatingIfNeeded: $0) }
    // No byte becomes more than three.
    var output = [CChar](repeating: 0, count: 3 * bytes.count)
    var inputLeft = input.count
    var outputLeft = output.count
    let status = input.withUnsafeMutableBufferPointer { source in
        output.withUnsafeMutableBufferPointer { target in
            var from = source.baseAddress
            var to = target.baseAddress
            return iconv(converter, &from, &inputLeft, &to, &outputLeft)
        }
    }
    return status < 0 ? nil : output.dropLast(outputLeft).map { UInt8(truncatingIfNeeded: $0) }
}
