import ListCRDT

/// What the exported functions keep between calls: open documents, sync machines, and
/// the bytes of the last result.
struct Memory {
    private struct Slot {
        /// Counts the documents that have been in this slot, so that the handle of a freed document
        /// does not find the next one. After `generationsMax` it begins with 1 again: with 0, the
        /// first slot would give out the handle 0, which is always refused.
        var generation: Int32 = 0
        var document: Document?
    }

    private static let slotsMax: Int32 = 1 << 10
    private static let generationsMax: Int32 = (1 << 20) - 1

    private var slots: [Slot] = []
    var syncs: [Sync] = []
    private(set) var result = UnsafeMutableRawBufferPointer(start: nil, count: 0)

    /// Keeps a document and returns its handle. Handles are only used again after a long time.
    mutating func keep(_ document: Document) throws(CallFailure) -> Int32 {
        let index = slots.firstIndex { $0.document == nil } ?? slots.count
        guard index < Memory.slotsMax else { throw .decoding(.tooLarge) }
        if index == slots.count { slots.append(Slot()) }
        slots[index].generation = slots[index].generation % Memory.generationsMax + 1
        slots[index].document = document
        return slots[index].generation * Memory.slotsMax + Int32(index)
    }

    mutating func forget(_ handle: Int32) {
        if let index = index(of: handle) { slots[index].document = nil }
    }

    /// Calls `body` with the document, which it may change in place.
    mutating func document<Result>(
        _ handle: Int32, _ body: (inout Document) throws(CallFailure) -> Result
    ) throws(CallFailure) -> Result {
        guard let index = index(of: handle), var document = slots[index].document else {
            throw .unknownHandle
        }
        slots[index].document = nil
        defer { slots[index].document = document }
        return try body(&document)
    }

    private func index(of handle: Int32) -> Int? {
        let index = Int(handle % Memory.slotsMax)
        let isKnown =
            handle > 0 && index < slots.count && slots[index].generation == handle / Memory.slotsMax
        return isKnown ? index : nil
    }

    /// Keeps the bytes for the caller until the next result, and returns how many there are.
    mutating func giveBack(_ bytes: [UInt8]) -> Int32 {
        result.deallocate()
        result = UnsafeMutableRawBufferPointer.allocate(
            byteCount: max(bytes.count, 1), alignment: 1)
        result.copyBytes(from: bytes)
        return Int32(bytes.count)
    }
}

/// Why a call did nothing. The caller gets `code`.
enum CallFailure: Error {
    case decoding(DecodingFailure)
    case unknownHandle
    /// The dot of the operation is not new, or the operation would leave an item without a name.
    case refused

    var code: Int32 {
        switch self {
        case .decoding(.truncated): -1
        case .decoding(.malformed): -2
        case .decoding(.tooLarge): -3
        case .decoding(.trailingBytes): -4
        case .decoding(.unsupportedVersion): -5
        case .decoding(.unknownKind): -6
        case .decoding(.notCanonical): -7
        case .unknownHandle: -8
        case .refused: -9
        }
    }
}

nonisolated(unsafe) var memory = Memory()  // guard: there is one thread

/// Turns a decoding failure into a failure of the call.
func decoding<Decoded>(_ body: () throws(DecodingFailure) -> Decoded) throws(CallFailure) -> Decoded
{
    do {
        return try body()
    } catch {
        throw .decoding(error)
    }
}

/// Answers a call with a number, or with the code of its failure.
func number(_ body: () throws(CallFailure) -> Int32) -> Int32 {
    do throws(CallFailure) {
        return try body()
    } catch {
        return error.code
    }
}

/// Answers a call with bytes.
func answer(_ body: () throws(CallFailure) -> [UInt8]) -> Int32 {
    number { () throws(CallFailure) in
        let bytes = try body()
        return memory.giveBack(bytes)
    }
}

/// Answers a call with bytes about an open document.
func answer(about handle: Int32, _ body: (inout Document) throws(CallFailure) -> [UInt8]) -> Int32 {
    answer { () throws(CallFailure) in try memory.document(handle, body) }
}
