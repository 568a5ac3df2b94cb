internal import Foundation
internal import TestSupport

extension Stack {
    /// Throws if a server has logged a fault that its clients may never notice. Tests in Python and
    /// `compose/test` read the same list of texts, `alarming-lines.txt`.
    func checkLogs() throws {
        let list = Checkout.file("Tests/Stack/alarming-lines.txt")
        let texts = try String(contentsOf: list, encoding: .utf8).split(separator: "\n")
        let servers = redisGroup.map { $0.nodes.map($0.log) } ?? [redis.log]
        for (name, log) in servers.map({ ("redis", $0) })
            + layout.services.map({ ($0, log(of: $0)) })
        {
            for text in texts {
                guard let found = log.range(of: text, options: .literal) else { continue }
                throw TestSupportError("\(name) has logged: \(log[log.lineRange(for: found)])")
            }
        }
    }
}
