internal import Crypto
internal import Foundation

/// The hashes of the scripts and styles that the page contains, as a content security policy names
/// them. Each begins with a space, so that they can follow the other sources.
///
/// Only elements without attributes count: the others name a file, or are not the build's.
struct InlineHashes: Sendable {
    let scripts: String
    let styles: String

    init(of page: String) {
        scripts = Self.hashes(of: "script", in: page)
        styles = Self.hashes(of: "style", in: page)
    }

    private static func hashes(of element: String, in page: String) -> String {
        page.components(separatedBy: "<\(element)>").dropFirst().map { rest in
            let text = rest.components(separatedBy: "</\(element)>")[0]
            let hash = Data(SHA256.hash(data: Data(text.utf8))).base64EncodedString()
            return " 'sha256-\(hash)'"
        }.joined()
    }
}
