/// The product of two 128-bit numbers, by which the compiler checks 64-bit products for overflow.
/// It belongs to the compiler's runtime library, which the toolchain lacks for WebAssembly.
@_cdecl("__multi3")
func multiply(
    _ product: UnsafeMutablePointer<UInt64>, _ leftLow: UInt64, _ leftHigh: UInt64,
    _ rightLow: UInt64, _ rightHigh: UInt64
) {
    let mask: UInt64 = 0xFFFF_FFFF
    let (left, right) = ((leftLow & mask, leftLow >> 32), (rightLow & mask, rightLow >> 32))
    let middle = left.1 &* right.0 &+ (left.0 &* right.0) >> 32
    let carry = (left.0 &* right.1 &+ middle & mask) >> 32
    product[0] = leftLow &* rightLow
    product[1] =
        left.1 &* right.1 &+ middle >> 32 &+ carry &+ leftHigh &* rightLow &+ leftLow &* rightHigh
}
