import ListCRDT

// How the page calls a module. It puts the input into memory from `larder_alloc`, and passes the number
// of the call, a pointer and a length. The answer is the length of the output, which lies at
// `larder_result()` until the next call, or the negative code of a `DecodingFailure`.

@_expose(wasm, "larder_alloc") @_cdecl("larder_alloc")
func alloc(_ count: Int32) -> UnsafeMutableRawPointer {
    UnsafeMutableRawPointer.allocate(byteCount: max(Int(count), 1), alignment: 1)
}

nonisolated(unsafe) private var output: UnsafeMutableRawPointer?  // guard: there is one thread

@_expose(wasm, "larder_result") @_cdecl("larder_result")
func result() -> UnsafeMutableRawPointer? { output }

@_extern(wasm, module: "host", name: "random")
private func hostRandom(_ start: UnsafeMutableRawPointer, _ count: Int32)

/// Provides random bytes from the page, which Swift needs to seed its hashes. The C library's own
/// function would bring in formatted output, a tenth of the module.
@_cdecl("arc4random_buf")
func randomBytes(_ start: UnsafeMutableRawPointer, _ count: Int) {
    hostRandom(start, Int32(count))
}

/// Discards what a trap would print, because a page has no place for it. The C library's own
/// function is large.
@_cdecl("putchar")
func putchar(_ character: Int32) -> Int32 { character }

@_extern(c, "aligned_alloc")
private func alignedAlloc(_ alignment: Int, _ count: Int) -> UnsafeMutableRawPointer?

/// Replaces `posix_memalign`, with which Swift allocates. The C library takes its slow path for every
/// alignment but 16, and `aligned_alloc` only for larger ones.
@_cdecl("__wrap_posix_memalign")
public func allocate(
    _ result: UnsafeMutablePointer<UnsafeMutableRawPointer?>, _ alignment: Int, _ count: Int
) -> Int32 {
    result.pointee = alignedAlloc(alignment, count)
    return result.pointee == nil ? 48 : 0  // ENOMEM
}

/// Copies the bytes that the page has put into the module's memory, and frees that.
func takeInput(_ start: UnsafeRawPointer, _ count: Int32) -> ByteReader {
    defer { start.deallocate() }
    return ByteReader(Array(UnsafeRawBufferPointer(start: start, count: Int(count))))
}

func answer(
    _ start: UnsafeRawPointer, _ count: Int32,
    _ body: (inout ByteReader, inout ByteWriter) throws(DecodingFailure) -> Void
) -> Int32 {
    var reader = takeInput(start, count)
    var writer = ByteWriter()
    do { try body(&reader, &writer) } catch {
        return switch error {
        case .truncated: -1
        case .malformed: -2
        case .tooLarge: -3
        case .trailingBytes: -4
        case .unsupportedVersion: -5
        case .unknownKind: -6
        case .notCanonical: -7
        }
    }
    let bytes = writer.bytes
    output?.deallocate()
    output = alloc(Int32(bytes.count))
    output?.copyMemory(from: bytes, byteCount: bytes.count)
    return Int32(bytes.count)
}
