// What each of the modules needs of the page, and how bytes get into its memory.

@_expose(wasm, "larder_alloc") @_cdecl("larder_alloc")
func alloc(_ count: Int32) -> UnsafeMutableRawPointer {
    UnsafeMutableRawPointer.allocate(byteCount: max(Int(count), 1), alignment: 1)
}

@_expose(wasm, "larder_free") @_cdecl("larder_free")
func free(_ pointer: UnsafeMutableRawPointer) {
    pointer.deallocate()
}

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

/// Copies the bytes that the caller has put into the module's memory.
func array(_ start: UnsafeRawPointer, _ count: Int32) -> [UInt8] {
    Array(UnsafeRawBufferPointer(start: start, count: max(Int(count), 0)))
}
