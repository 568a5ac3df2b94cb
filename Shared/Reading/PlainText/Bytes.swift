/// Bytes with value semantics, like `ArraySlice<UInt8>`, that may also be those of a literal. Rules
/// compare with many literals, and an array for each would take most of their time.
package struct Bytes: RandomAccessCollection, Hashable {
    private final class Buffer {
        let start: UnsafeMutablePointer<UInt8>
        let capacity: Int

        init(capacity: Int) {
            start = .allocate(capacity: capacity)
            self.capacity = capacity
        }

        deinit { start.deallocate() }
    }

    private struct Slice {
        /// Nil for a literal.
        var buffer: Buffer?
        var base: UnsafePointer<UInt8>
        var start, end: Int
    }

    #if hasFeature(Embedded)
        // One pointer is passed and returned in a register. Copying four words through memory would
        // be a tenth of the WebAssembly modules.
        private final class Box {
            var slice: Slice

            init(_ slice: Slice) { self.slice = slice }
        }

        private var box: Box
        private var slice: Slice {
            _read { yield box.slice }
            _modify {
                if !isKnownUniquelyReferenced(&box) { self = Bytes(box.slice) }
                yield &box.slice
            }
        }

        @inline(never) private init(_ slice: Slice) { box = Box(slice) }
    #else
        private var slice: Slice

        private init(_ slice: Slice) { self.slice = slice }
    #endif

    package var startIndex: Int { slice.start }
    package var endIndex: Int { slice.end }

    /// - Parameter literal: written as a string, so that it has an address.
    init(_ literal: StaticString) {
        self.init(Slice(base: literal.utf8Start, start: 0, end: literal.utf8CodeUnitCount))
    }

    package init() { self.init("") }

    @inline(never) package init(_ array: [UInt8]) {
        self.init()
        array.withUnsafeBufferPointer { append($0) }
    }

    package subscript(index: Int) -> UInt8 {
        precondition(startIndex <= index && index < endIndex)
        return withExtendedLifetime(self) { slice.base[index] }
    }

    package subscript(range: Range<Int>) -> Bytes {
        precondition(startIndex <= range.lowerBound && range.upperBound <= endIndex)
        return Bytes(
            Slice(
                buffer: slice.buffer, base: slice.base, start: range.lowerBound,
                end: range.upperBound))
    }

    package func withBuffer<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
        defer { withExtendedLifetime(self) {} }
        return body(UnsafeBufferPointer(start: slice.base + startIndex, count: count))
    }

    // Several times as fast as those of `Collection`, which other modules cannot inline. WebAssembly
    // is compiled as one module.
    #if !hasFeature(Embedded)
        @inline(never) package func prefix(while isTaken: (UInt8) -> Bool) -> Bytes {
            prefix(withBuffer { $0.firstIndex { !isTaken($0) } ?? $0.count })
        }

        @inline(never) package func contains(where isWanted: (UInt8) -> Bool) -> Bool {
            withBuffer { $0.contains(where: isWanted) }
        }

        @inline(never) package func count(where isCounted: (UInt8) -> Bool) -> Int {
            withBuffer { $0.count(where: isCounted) }
        }
    #endif

    /// Drops the bytes before the index.
    mutating func advance(to index: Int) {
        precondition(startIndex <= index && index <= endIndex)
        if index > startIndex { slice.start = index }
    }

    package mutating func popFirst() -> UInt8? {
        guard startIndex < endIndex else { return nil }
        defer { slice.start += 1 }
        return self[startIndex]
    }

    @inline(never) package mutating func append(_ byte: UInt8) {
        extend(by: 1).pointee = byte
    }

    @inline(never) package mutating func append(_ other: Bytes) {
        other.withBuffer { append($0) }
    }

    package mutating func append(_ more: UnsafeBufferPointer<UInt8>) {
        guard let source = more.baseAddress, !more.isEmpty else { return }
        extend(by: more.count).update(from: source, count: more.count)
    }

    /// Returns where the new bytes go.
    private mutating func extend(by more: Int) -> UnsafeMutablePointer<UInt8> {
        if !isKnownUniquelyReferenced(&slice.buffer)
            || endIndex + more > slice.buffer?.capacity ?? 0
        {
            let larger = Buffer(capacity: Swift.max(32, count + Swift.max(count, more)))
            larger.start.update(from: slice.base + startIndex, count: count)
            slice = Slice(buffer: larger, base: larger.start, start: 0, end: count)
        }
        slice.end += more
        return UnsafeMutablePointer(mutating: slice.base + endIndex - more)
    }

    /// Whether `other` stands at the index, which may be any.
    @inline(never) func has(_ other: Bytes, at index: Int) -> Bool {
        guard index >= startIndex, other.count <= endIndex - index else { return false }
        for offset in 0..<other.count where self[index + offset] != other[other.startIndex + offset]
        {
            return false
        }
        return true
    }

    @inline(never) package static func == (left: Bytes, right: Bytes) -> Bool {
        left.count == right.count && left.has(right, at: left.startIndex)
    }

    @inline(never) package func hash(into hasher: inout Hasher) {
        withBuffer { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
        hasher.combine(0xFF as UInt8)
    }
}

extension Bytes: @unchecked Sendable {}  // guard: only the sole owner of a buffer writes to it
