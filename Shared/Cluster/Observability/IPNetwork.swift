import ArgumentParser
import Foundation

/// An IP address. An IPv4 address equals the same address written in IPv6 form (`::ffff:…`).
package struct IPAddress: Hashable, Sendable, CustomStringConvertible {
    /// Always sixteen bytes, as in IPv6.
    fileprivate let bytes: [UInt8]
    private static let prefixOfIPv4: [UInt8] = Array(repeating: 0, count: 10) + [0xFF, 0xFF]

    package init?(_ text: some StringProtocol) {
        var found = [UInt8](repeating: 0, count: 16)
        if inet_pton(AF_INET, String(text), &found) == 1 {
            bytes = Self.prefixOfIPv4 + found.prefix(4)
        } else if inet_pton(AF_INET6, String(text), &found) == 1 {
            bytes = found
        } else {
            return nil
        }
    }

    fileprivate var isIPv4: Bool { bytes.starts(with: Self.prefixOfIPv4) }

    package var description: String {
        if isIPv4 { return bytes.suffix(4).map(String.init).joined(separator: ".") }
        let groups = stride(from: 0, to: 16, by: 2).map {
            UInt16(bytes[$0]) << 8 | UInt16(bytes[$0 + 1])
        }
        return groups.map { String($0, radix: 16) }.joined(separator: ":")
    }

    /// Identifies the address' probable owner, for limits on one client. In IPv6 a household or
    /// server usually has a whole /64 network, so only that part counts.
    package var holder: String {
        isIPv4
            ? description
            : description.split(separator: ":").prefix(4).joined(separator: ":") + "::/64"
    }
}

/// An IP network in CIDR form, or a single address.
package struct IPNetwork: Hashable, OptionValue, CustomStringConvertible {
    package static let expected = "an address or a network, such as 10.0.0.0/8 or 2001:db8::/32"

    private let address: IPAddress
    /// Length of the prefix, counted in the sixteen bytes of the IPv6 form.
    private let prefixBits: Int

    package init?(argument: String) {
        let parts = argument.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count <= 2, let address = IPAddress(parts[0]) else { return nil }
        let most = address.isIPv4 && !parts[0].contains(":") ? 32 : 128
        let bits = parts.count == 2 ? UInt8(parts[1]).map(Int.init) : most
        guard let bits, bits <= most else { return nil }
        self.address = address
        prefixBits = 128 - most + bits
    }

    package func contains(_ other: IPAddress) -> Bool {
        zip(address.bytes, other.bytes).enumerated().allSatisfy { index, pair in
            let bits = min(8, max(0, prefixBits - 8 * index))
            return (pair.0 ^ pair.1) >> (8 - bits) == 0
        }
    }

    package var description: String {
        "\(address)/\(address.isIPv4 ? prefixBits - 96 : prefixBits)"
    }
}
