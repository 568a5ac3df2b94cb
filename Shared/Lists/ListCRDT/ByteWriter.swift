/// Appends numbers and bytes in the forms that `ByteReader` reads. It manages its own memory,
/// because an array would check at every byte whether its storage is shared.
package struct ByteWriter: ~Copyable {
    private var memory: UnsafeMutablePointer<UInt8>
    private var capacity: Int
    private var count = 0

    package init(reservingCapacity capacity: Int = 32) {
        self.capacity = max(capacity, 1)
        memory = .allocate(capacity: self.capacity)
    }

    deinit {
        memory.deallocate()
    }

    /// Everything written so far.
    package var bytes: [UInt8] { Array(UnsafeBufferPointer(start: memory, count: count)) }

    private mutating func reserve(_ more: Int) {
        if capacity - count < more { grow(by: more) }
    }

    private mutating func grow(by more: Int) {
        let larger = max(count + more, capacity * 2)
        let copy = UnsafeMutablePointer<UInt8>.allocate(capacity: larger)
        copy.update(from: memory, count: count)
        memory.deallocate()
        (memory, capacity) = (copy, larger)
    }

    /// Not inlined, and neither are longer numbers: inlining would make the WebAssembly module 4 KB
    /// larger (gzipped) and nothing faster.
    @inline(never)
    package mutating func byte(_ byte: UInt8) {
        reserve(1)
        memory[count] = byte
        count += 1
    }

    /// Writes LEB128: seven bits a byte, the least significant first, in 1 to 10 bytes.
    package mutating func varint(_ number: UInt64) {
        if number < 0x80 { byte(UInt8(truncatingIfNeeded: number)) } else { longVarint(number) }
    }

    @inline(never)
    private mutating func longVarint(_ number: UInt64) {
        reserve(10)
        var (rest, end) = (number, memory + count)
        while rest >= 0x80 {
            end.pointee = UInt8(truncatingIfNeeded: rest) | 0x80
            end += 1
            rest >>= 7
        }
        end.pointee = UInt8(truncatingIfNeeded: rest)
        count = end + 1 - memory
    }

    /// Writes a zigzag number: small numbers of either sign take few bytes.
    package mutating func signed(_ number: Int64) {
        varint(UInt64(bitPattern: (number << 1) ^ (number >> 63)))
    }

    /// Writes eight bytes, the most significant first.
    package mutating func fixed64(_ number: UInt64) {
        reserve(8)
        UnsafeMutableRawPointer(memory + count).storeBytes(of: number.bigEndian, as: UInt64.self)
        count += 8
    }

    package mutating func raw(_ more: UnsafeBufferPointer<UInt8>) {
        guard let start = more.baseAddress else { return }
        reserve(more.count)
        (memory + count).update(from: start, count: more.count)
        count += more.count
    }

    package mutating func raw(_ more: [UInt8]) {
        more.withUnsafeBufferPointer { raw($0) }
    }

    /// Writes the length, then the bytes.
    package mutating func bytes(_ more: [UInt8]) {
        varint(UInt64(more.count))
        raw(more)
    }

    /// Writes the length in bytes, then the UTF-8.
    package mutating func string(_ text: String) {
        text.withBytes { utf8 in
            varint(UInt64(utf8.count))
            raw(utf8)
        }
    }
}
