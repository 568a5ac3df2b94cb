/// The settings that our statements need on the server, such as `search_path`.
///
/// A pooler may give each transaction to another session. So behind one, every transaction sets them
/// for itself. They are no parameters of the connection, which poolers refuse or drop.
struct SessionSettings: Sendable {
    private let calls: [String]
    /// The same as SQL text to put before other statements.
    let local: String

    init(_ settings: [(name: String, value: String)]) {
        let quoted = settings.map { ($0, "'\($1.replacing("'", with: "''"))'") }
        calls = quoted.map { "set_config('\($0)', \($1), " }
        local = quoted.map { "SET LOCAL \($0) = \($1); " }.joined()
    }

    /// Sets them for the transaction.
    var forTransaction: Statement { Statement("settings", select(isLocal: "true")) }

    /// Sets them for the session, unless a pooler stands before it, and first tells whether one does.
    /// A pooler gives its clients made-up process ids.
    func forSession(toldProcess: Int32) -> String {
        let isPooled = "pg_backend_pid() <> \(toldProcess)"
        return select(first: "(\(isPooled))::text, ", isLocal: isPooled)
    }

    private func select(first: String = "", isLocal: String) -> String {
        "SELECT \(first)\(calls.map { "\($0)\(isLocal))" }.joined(separator: ", "))"
    }
}
