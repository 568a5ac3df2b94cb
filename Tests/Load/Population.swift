internal import Accounts
internal import ListCRDT
internal import TestSupport

/// The documents of many accounts, each with a list, and their directory. Registering them would
/// hash passwords for hours.
struct Population {
    struct Member {
        let name: String
        let list: DocumentID
    }

    static let items = ["milk", "bread"]
    private static let replica = ReplicaID(rawValue: 1 << 63)
    private static let syllables = "an be cla da el fi go ha is jo ka li ma no pe ro sa ti ul vi"
        .split(separator: " ")

    let rows: StoredRows
    private(set) var members: [Member] = []
    /// Those that several accounts may share.
    private var directory: [DocumentID: Document] = [:]
    private var rootWeight = 0
    private var namesInNodes: [String: Int] = [:]

    /// - Parameter verifier: of the password that all have.
    init(_ count: Int, verifier: PasswordVerifier) throws {
        rows = try StoredRows()
        var random = SeededRandom(seed: 1)
        for number in 0..<count {
            let syllables = (0..<3).compactMap { _ in Self.syllables.randomElement(using: &random) }
            let name = try Username(syllables.joined() + "\(number)")
            let user = UserID(high: random.next(), low: random.next())
            let account = AccountRecord(
                username: name, user: user, verifier: verifier, createdMilliseconds: 1)
            // No computed id ends in these bits.
            let list = DocumentID(high: random.next(), low: random.next() << 3 | 2)
            members.append(Member(name: name.text, list: list))
            try add(.accountDocument(name), .account, [(.head, account.changes)])
            try add(list, of: account)
            enter(account)
        }
        for (id, document) in directory { try rows.add(document, as: id) }
        directory = [:]
    }

    private func add(_ list: DocumentID, of account: AccountRecord) throws {
        let name = FieldChange.set(.name, .string("Groceries"))
        let role = FieldChange.set(.role, .int(Role.owner.rawValue))
        let owner = [role, .set(.memberName, .string(account.username))]
        let items = Self.items.enumerated().map { number, item in
            (
                EntryKey(.items, EntryID(high: 1, low: UInt64(number))),
                [FieldChange.set(.name, .string(item))]
            )
        }
        try add(list, .list, [(.head, [name]), (EntryKey(.members, account.user), owner)] + items)
        try add(.shelfDocument(account.user), .shelf, [(EntryKey(.items, list), [name, role])])
    }

    private func add(
        _ id: DocumentID, _ kind: DocumentKind, _ entries: [(EntryKey, [FieldChange])]
    ) throws {
        var document = Document(kind: kind)
        for (key, changes) in entries { Self.edit(&document, key, changes) }
        try rows.add(document, as: id)
    }

    private mutating func enter(_ account: AccountRecord) {
        let key = DirectoryLayout.key(of: account.user)
        guard rootWeight >= DirectoryLayout.rootWeightMax else {
            return rootWeight += edit(.directory, key, account.listing).weight
        }
        edit(.directoryEntries(of: account.user), key, account.listing)
        var prefix = ""
        for character in account.username.utf8 {
            if namesInNodes[prefix, default: 0] < DirectoryLayout.namesInNode { break }
            let child = String(account.username.prefix(prefix.count + 1))
            if namesInNodes[child] == nil {
                edit(
                    .directoryNames(prefix), DirectoryLayout.key(ofChild: character),
                    [.set(.name, .string(child))])
            }
            prefix = child
        }
        namesInNodes[prefix, default: 0] += 1
        edit(.directoryNames(prefix), key, [.set(.username, .string(account.username))])
    }

    @discardableResult
    private mutating func edit(_ id: DocumentID, _ key: EntryKey, _ changes: [FieldChange]) -> Delta
    {
        Self.edit(&directory[id, default: Document(kind: .account)], key, changes)
    }

    @discardableResult
    private static func edit(_ document: inout Document, _ key: EntryKey, _ changes: [FieldChange])
        -> Delta
    {
        let counter = document.context.dotCount + 1
        return document.edit(
            key, changes, dot: Dot(replica, counter),
            stamp: Stamp(time: counter << 16, replica: replica))
    }
}
