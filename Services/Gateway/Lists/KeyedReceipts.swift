internal import Accounts
package import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT

/// Remembers a person's newest keyed requests on the ring as well. Redis is most likely to lose its
/// note of a request at the very moment at which the answer is lost.
package struct KeyedReceipts: Sendable {
    /// Says which operations a request has submitted.
    package struct Receipt: Sendable {
        let fingerprint: String
        package let edit: KeyedRequests.Edit
        let operations: Context
    }

    private static let countMax = 64

    let documents: UnloggedStore
    package let now: @Sendable () -> UInt64

    package init(documents: UnloggedStore, now: @escaping @Sendable () -> UInt64) {
        self.documents = documents
        self.now = now
    }

    /// All receipts of the request's person, as one attempt has read them.
    struct Book: Sendable {
        fileprivate let document: Document
    }

    func book(of request: KeyedRequest) async throws -> Book {
        guard let document = await documents.read(request.document, entries: nil) else {
            throw APIError.notConfirmed
        }
        return Book(document: document)
    }

    func receipts(of request: KeyedRequest) async throws -> [Receipt] {
        try receipts(of: request, in: await book(of: request))
    }

    /// There are several if gateways wrote at the same time.
    func receipts(of request: KeyedRequest, in book: Book) throws -> [Receipt] {
        let versions = book.document.entries[EntryKey(.items, request.id)]?.versions ?? []
        return try versions.map(\.fields).compactMap { fields in
            guard Self.expiry(fields) > now(), let bytes = fields[.receipt]?.data else {
                return nil
            }
            return try Receipt(decoding: bytes)
        }
    }

    /// To be called before the operations are submitted.
    package func keep(_ receipt: Receipt, of request: KeyedRequest) async throws {
        try await keep(receipt, of: request, in: await book(of: request))
    }

    /// Receipts that were written since `book` was read stay beside this one.
    func keep(_ receipt: Receipt, of request: KeyedRequest, in book: Book) async throws {
        let document = book.document
        let key = EntryKey(.items, request.id)
        let others: [(expiry: UInt64, key: EntryKey)] = document.entries.filter { $0.key != key }
            .map { (expiry: Self.expiry($0.value.shown), key: $0.key) }.sorted(by: >)
        let kept = others.prefix(Self.countMax - 1).prefix { $0.expiry > now() }
        // Later than all others, whatever the clock has done, so that the oldest goes first.
        let expiry = max(
            now() + KeyedRequests.lifetimeSeconds * 1_000, (kept.first?.expiry ?? 0) + 1)
        let values: [(field: Field, value: Value)] = [
            (.expiresMilliseconds, .int(Int64(clamping: expiry))),
            (.receipt, .bytes(receipt.bytes)),
        ]
        let contents: [EntryContent] =
            [(key, values)] + others.dropFirst(kept.count).map { ($0.key, []) }
        guard await documents.replace(contents, over: document, in: request.document) else {
            throw APIError.notConfirmed
        }
    }

    private static func expiry(_ fields: Fields) -> UInt64 {
        UInt64(clamping: fields[.expiresMilliseconds]?.integer ?? 0)
    }
}

extension KeyedReceipts.Receipt {
    fileprivate var bytes: [UInt8] {
        var writer = ByteWriter()
        writer.bytes(Array(fingerprint.utf8))
        writer.bytes(edit.list.bytes)
        writer.byte(edit.key.collection.rawValue)
        writer.bytes(edit.key.id.bytes)
        writer.bytes(operations.encoded())
        return writer.bytes
    }

    fileprivate init(decoding bytes: [UInt8]) throws(DecodingFailure) {
        var reader = ByteReader(bytes)
        fingerprint = String(decoding: try reader.bytes(), as: UTF8.self)
        let list = DocumentID(bytes: try reader.bytes())
        let collection = DocumentCollection(rawValue: try reader.byte())
        guard let list, let entry = EntryID(bytes: try reader.bytes()) else {
            throw .malformed(.shape)
        }
        edit = KeyedRequests.Edit(list: list, key: EntryKey(collection, entry))
        operations = try Context(decoding: try reader.bytes())
    }
}
