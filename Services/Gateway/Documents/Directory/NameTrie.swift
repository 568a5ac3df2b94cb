internal import Accounts
package import GatewayHTTP
package import ListCRDT
internal import Ring

/// Names in alphabetical order, in a trie of documents. A name goes into the first node with room
/// on the way that its characters spell, and never moves. So gateways need no lock.
package struct NameTrie: Sendable {
    package struct Name: Hashable, Sendable {
        package let text: String
        package let user: UserID
    }

    private struct Node: Sendable {
        var names: [Name] = []
        var children: [String] = []

        init(_ document: Document) {
            for (key, entry) in document.entries {
                let shown = entry.shown
                if let text = shown[.username]?.text {
                    names.append(Name(text: text, user: key.id))
                } else if let child = shown[.name]?.text {
                    children.append(child)
                }
            }
        }
    }

    package let library: Library

    package func add(_ name: Name, by caller: Caller) async throws {
        let key = DirectoryLayout.key(of: name.user)
        var prefix = ""
        for next in name.text.utf8.map(Optional.some) + [nil] {
            var child: String?
            try await edit(prefix, at: key, by: caller) { edit in
                let node = Node(edit.document)
                if node.names.contains(name) { return }
                // An entry with this key has the person's former name, and stays until that goes.
                let hasRoom =
                    node.names.count < DirectoryLayout.namesInNode
                    && edit.document.entries[key] == nil
                guard let next, !hasRoom else {
                    return edit.change(key, [.set(.username, .string(name.text))])
                }
                let longer = String(name.text.prefix(prefix.count + 1))
                if !node.children.contains(longer) {
                    edit.change(DirectoryLayout.key(ofChild: next), [.set(.name, .string(longer))])
                }
                child = longer
            }
            guard let child else { return }
            prefix = child
        }
    }

    /// Looks at the whole way, because a name that was added twice may be in two nodes.
    package func remove(_ name: Name, by caller: Caller) async throws {
        let key = DirectoryLayout.key(of: name.user)
        var prefix: String? = ""
        while let present = prefix {
            try await edit(present, at: key, by: caller) { edit in
                let node = Node(edit.document)
                if node.names.contains(name) { edit.remove(key) }
                prefix = node.children.first(where: name.text.hasPrefix)
            }
        }
    }

    private func edit(
        _ prefix: String, at key: EntryKey, by caller: Caller,
        _ change: (inout DocumentEdit) -> Void
    ) async throws {
        _ = try await library.edit(
            .directoryNames(prefix), .account, at: key, reading: .whole, by: caller, change)
    }

    /// Goes through the names after one, and reads the nodes as their turn comes.
    struct Cursor {
        private static let nodesAtOnce = 8

        private let library: Library
        private let after: String
        /// Both are in descending order.
        private var names: [Name]
        private var unread: [String]
        /// Nodes that were read before their turn.
        private var ahead: [String: Node] = [:]

        /// - Parameter others: names from elsewhere, which are sorted in.
        init(_ trie: NameTrie, after: String, among others: some Sequence<Name>) {
            (library, self.after, unread) = (trie.library, after, [""])
            names = others.filter { $0.text > after }.sorted { $0.text > $1.text }
        }

        mutating func next(trace: UInt64) async throws -> Name? {
            // No name in or below a node comes before the node's prefix.
            while let prefix = unread.last, names.last.map({ prefix <= $0.text }) ?? true {
                guard let node = ahead.removeValue(forKey: prefix) else {
                    try await read(from: prefix, trace: trace)
                    continue
                }
                unread.removeLast()
                unread += node.children.filter { $0 > after || after.hasPrefix($0) }.sorted(by: >)
                names += node.names.filter { $0.text > after }
                names.sort { $0.text > $1.text }
            }
            return names.popLast()
        }

        /// Reads a node together with those that are likely to follow, because reads at the same
        /// time cost little more than one: the way down to `after`, or else the node's siblings.
        private mutating func read(from prefix: String, trace: UInt64) async throws {
            let likely =
                after.hasPrefix(prefix)
                ? (1..<Self.nodesAtOnce).map { String(after.prefix(prefix.count + $0)) }
                : unread.suffix(Self.nodesAtOnce).filter { $0.count == prefix.count }
            let prefixes = Set(likely + [prefix]).filter { ahead[$0] == nil }.sorted()
            let nodes = try await prefixes.concurrentTryMap(atOnce: Self.nodesAtOnce) { [library] in
                Node(try await library.whole(.directoryNames($0), .account, trace: trace).document)
            }
            for (prefix, node) in zip(prefixes, nodes) { ahead[prefix] = node }
        }
    }
}
