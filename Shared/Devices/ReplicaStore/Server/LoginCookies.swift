internal import Foundation

/// Cookies that servers set at login and want back at the next one. They mark this device as known,
/// so that other people's wrong guesses at a name do not lock its person out. They do not log
/// anybody in.
extension DataFolder {
    private var cookiesPath: URL { URL(filePath: "\(path)/cookies.json") }

    /// Cookies by server, then by name.
    private var cookies: [String: [String: String]] {
        guard let data = try? Data(contentsOf: cookiesPath) else { return [:] }
        return (try? JSONDecoder().decode([String: [String: String]].self, from: data)) ?? [:]
    }

    /// The value of the `Cookie` header, or nil if the server has set none.
    func cookie(for server: String) -> String? {
        cookies[server].map { $0.sorted { $0 < $1 }.map { "\($0)=\($1)" }.joined(separator: "; ") }
    }

    /// - Parameter fields: the values of the `Set-Cookie` headers. Only names and values are used.
    func keep(_ fields: [String], of server: String) throws {
        guard !fields.isEmpty else { return }
        var all = cookies
        for field in fields {
            let pair = field.prefix { $0 != ";" }.split(separator: "=", maxSplits: 1)
            if pair.count == 2 { all[server, default: [:]][String(pair[0])] = String(pair[1]) }
        }
        try JSONEncoder().encode(all).write(to: cookiesPath, options: .atomic)
    }
}
