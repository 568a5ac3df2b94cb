import Foundation
import Synchronization

/// The current time in the form of the `Date` header (RFC 9110), formatted once a second.
package final class HTTPDate: Sendable {
    private let latest = Mutex((second: 0, text: ""))

    package init() {}

    package var now: String {
        let second = Int(Date().timeIntervalSince1970)
        return latest.withLock { latest in
            if latest.second != second { latest = (second, Self.text(second)) }
            return latest.text
        }
    }

    private static func text(_ second: Int) -> String {
        var (time, parts) = (time_t(second), tm())
        gmtime_r(&time, &parts)
        return String(unsafeUninitializedCapacity: 40) { buffer in
            buffer.withMemoryRebound(to: CChar.self) {
                guard let start = $0.baseAddress else { return 0 }
                return strftime(start, $0.count, "%a, %d %b %Y %H:%M:%S GMT", &parts)
            }
        }
    }
}
