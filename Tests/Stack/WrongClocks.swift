internal import Foundation
internal import TestSupport

/// Clocks that are wrong, by libfaketime.
extension Stack {
    /// Sets the clock of a running service that `Layout.clocks` names.
    package func setClock(of name: String, secondsAhead: Int) throws {
        try "\(secondsAhead < 0 ? "" : "+")\(secondsAhead)".write(
            to: clockFile(of: name), atomically: true, encoding: .utf8)
    }

    func clockVariables(of name: String) throws -> [String: String] {
        guard let ahead = layout.clocks[name] else { return [:] }
        try setClock(of: name, secondsAhead: ahead)
        return [
            // The loader expands $LIB.
            "LD_PRELOAD": "/usr/$LIB/faketime/libfaketimeMT.so.1",
            "FAKETIME_TIMESTAMP_FILE": clockFile(of: name).path, "FAKETIME_CACHE_DURATION": "1",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        ]
    }

    private func clockFile(of name: String) -> URL { directory.file("\(name).clock") }
}
