internal import ListCRDT
package import Ring

/// The writes, or the reads, that wait at a sync-batcher. Accounts take turns, and what concerns the
/// same document leaves together. Pure: the caller keeps the time.
package struct BulkLine: Sendable {
    /// What a request costs the ring beside its payload, in bytes of payload.
    package static let requestBytes = 256
    /// Joined writes stay below this, unless the first alone has more.
    private static let joinedBytesMax = 128 << 10

    package struct Request: Sendable {
        package let account: String
        package let part: MessagePart
        package let patienceMilliseconds: UInt64
        /// Whether it has to go by itself, because it was refused together with others.
        package var isAlone = false
        /// To be called once: with the ring's answer, or with nil if nobody waits for one any more.
        package let answer: @Sendable ([UInt8]?) -> Void

        package init(
            account: String, part: MessagePart, patienceMilliseconds: UInt64,
            answer: @escaping @Sendable ([UInt8]?) -> Void
        ) {
            self.account = account
            self.part = part
            self.patienceMilliseconds = patienceMilliseconds
            self.answer = answer
        }
    }

    /// One message to the ring, whose answer holds for all these requests.
    package struct Question: Sendable {
        package let payload: [UInt8]
        package let first: Request
        package let joined: [Request]

        package var requests: [Request] { [first] + joined }
    }

    private let kind: MessageKind
    /// Requests are numbered in the order of their arrival.
    private var requests: [Int: Request] = [:]
    private var nextNumber = 0
    private var turns: ArraySlice<String> = []
    /// May still have the numbers of requests that left together with another account's.
    private var byAccount: [String: ArraySlice<Int>] = [:]
    private var byDocument: [DocumentID: [Int]] = [:]

    /// - Parameter kind: `write` or `read`.
    package init(_ kind: MessageKind) { self.kind = kind }

    /// About how many accounts have requests waiting; at least 1 if any has.
    package var accountCount: Int { byAccount.count }

    /// The earliest deadline of a request whose turn is next in its account. Nil if none waits.
    package var earliestDeadline: UInt64? {
        byAccount.values.lazy.compactMap { numbers in
            numbers.lazy.compactMap { requests[$0]?.part.deadlineMilliseconds }.first
        }.min()
    }

    package mutating func add(_ more: [Request]) {
        for request in more {
            if byAccount[request.account] == nil { turns.append(request.account) }
            byAccount[request.account, default: []].append(nextNumber)
            byDocument[request.part.document, default: []].append(nextNumber)
            requests[nextNumber] = request
            nextNumber += 1
        }
    }

    /// Takes questions until they cost `bytesMax`, and the requests it passes that are too late.
    package mutating func take(bytesMax: Int, now: UInt64) -> (slice: [Question], late: [Request]) {
        var (slice, late, bytes) = ([Question](), [Request](), 0)
        while bytes < bytesMax, let request = nextInTurn() {
            guard !request.part.isLate(now: now) else {
                late.append(request)
                continue
            }
            let question = question(beginningWith: request, now: now)
            slice.append(question)
            bytes += question.payload.count + Self.requestBytes
        }
        return (slice, late)
    }

    private mutating func nextInTurn() -> Request? {
        while let account = turns.popFirst() {
            var numbers = byAccount.removeValue(forKey: account) ?? []
            numbers = numbers.drop { requests[$0] == nil }
            guard let number = numbers.popFirst() else { continue }
            if !numbers.isEmpty {
                byAccount[account] = numbers
                turns.append(account)
            }
            return remove(number)
        }
        return nil
    }

    private mutating func remove(_ number: Int) -> Request? {
        guard let request = requests.removeValue(forKey: number) else { return nil }
        let document = request.part.document
        byDocument[document]?.removeAll { $0 == number }
        if byDocument[document]?.isEmpty == true { byDocument[document] = nil }
        return request
    }

    private mutating func question(beginningWith first: Request, now: UInt64) -> Question {
        let others = (byDocument[first.part.document] ?? []).compactMap { number in
            requests[number].flatMap {
                $0.isAlone || $0.part.isLate(now: now)
                    ? nil : (number: number, payload: $0.part.payload)
            }
        }
        var (payload, numbers) = (first.part.payload, [Int]())
        if kind == .read {
            numbers = others.filter { $0.payload == payload }.map(\.number)
        } else if !first.isAlone, !others.isEmpty, var joined = Self.operations(payload) {
            var bytes = payload.count
            for other in others where bytes + other.payload.count <= Self.joinedBytesMax {
                guard let more = Self.operations(other.payload), more.kind == joined.kind else {
                    continue
                }
                joined.operations += more.operations
                bytes += other.payload.count
                numbers.append(other.number)
            }
            if !numbers.isEmpty { payload = joined.encoded }
        }
        return Question(payload: payload, first: first, joined: numbers.compactMap { remove($0) })
    }

    /// Nil unless the write has operations and nothing else.
    private static func operations(_ payload: [UInt8]) -> WritePayload? {
        guard let write = try? WritePayload(decoding: payload), write.state == nil else {
            return nil
        }
        return write
    }
}
