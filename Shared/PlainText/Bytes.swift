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

    /// Nil for a literal.
    private var buffer: Buffer?
    private var base: UnsafePointer<UInt8>
    package private(set) var startIndex, endIndex: Int

    /// - Parameter literal: written as a string, so that it has an address.
    init(_ literal: StaticString) {
        (base, startIndex, endIndex) = (literal.utf8Start, 0, literal.utf8CodeUnitCount)
    }

    package init() { self.init("") }

    @inline(never) package init(_ array: [UInt8]) {
        self.init()
        array.withUnsafeBufferPointer { append($0) }
    }

    package subscript(index: Int) -> UInt8 {
        precondition(startIndex <= index && index < endIndex)
        return withExtendedLifetime(buffer) { base[index] }
    }

    package subscript(range: Range<Int>) -> Bytes {
        precondition(startIndex <= range.lowerBound && range.upperBound <= endIndex)
        var part = self
        (part.startIndex, part.endIndex) = (range.lowerBound, range.upperBound)
        return part
    }

    package func withBuffer<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
        defer { withExtendedLifetime(buffer) {} }
        return body(UnsafeBufferPointer(start: base + startIndex, count: count))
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

    package mutating func popFirst() -> UInt8? {
        guard startIndex < endIndex else { return nil }
        defer { startIndex += 1 }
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
        if !isKnownUniquelyReferenced(&buffer) || endIndex + more > buffer?.capacity ?? 0 {
            let larger = Buffer(capacity: Swift.max(32, count + Swift.max(count, more)))
            larger.start.update(from: base + startIndex, count: count)
            (base, startIndex, endIndex) = (UnsafePointer(larger.start), 0, count)
            buffer = larger
        }
        endIndex += more
        return UnsafeMutablePointer(mutating: base + endIndex - more)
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
