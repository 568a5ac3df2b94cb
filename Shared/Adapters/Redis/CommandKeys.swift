/// Which arguments of a command are keys, and the slot of a cluster that they fall into.
extension RedisCommand {
    /// A command that is not listed here has one key, its first argument.
    var keyPlaces: Range<Int> {
        let places: Range<Int>
        switch name {
        case "PING", "ECHO", "TIME", "INFO", "ROLE", "SCAN", "SCRIPT", "CLIENT", "CLUSTER":
            places = 0..<0
        case "MGET", "DEL", "UNLINK", "EXISTS": places = arguments.indices
        case "BZPOPMIN", "BLPOP", "BRPOP": places = arguments.indices.dropLast()
        case "RENAME", "LMOVE", "SMOVE": places = 0..<2
        case "XGROUP", "XINFO", "MEMORY": places = 1..<2
        case "EVAL", "EVALSHA":
            guard arguments.count > 1, case .int(let count) = arguments[1] else { return 0..<0 }
            places = 2..<2 + Int(max(count, 0))
        case "XREAD", "XREADGROUP":
            let options = arguments.dropFirst(name == "XREAD" ? 0 : 3)
            guard let word = options.firstIndex(of: "STREAMS") else { return 0..<0 }
            places = word + 1..<word + 1 + (arguments.count - word - 1) / 2
        default: places = 0..<1
        }
        return places.clamped(to: arguments.indices)
    }

    /// Nil if it has no key.
    var slot: Int? { keyPlaces.first.map { RedisSlot.of(arguments[$0].bytes) } }

    func renamingKeys(_ rename: (String) -> String) -> RedisCommand {
        var arguments = arguments
        for place in keyPlaces {
            if case .string(let key) = arguments[place] { arguments[place] = .string(rename(key)) }
        }
        return RedisCommand(name, arguments: arguments)
    }
}

extension RedisArgument {
    var bytes: [UInt8] {
        switch self {
        case .string(let text): Array(text.utf8)
        case .int(let number): Array(String(number).utf8)
        case .bytes(let bytes): bytes
        }
    }
}

/// A cluster divides its keys among slots, and its slots among nodes.
package enum RedisSlot {
    package static let count = 16_384

    /// By the checksum CRC-16/XMODEM of the key's hash tag, which is what stands within its first
    /// braces, or else of the whole key.
    package static func of(_ key: [UInt8]) -> Int {
        var hashed = key[...]
        if let open = key.firstIndex(of: UInt8(ascii: "{")),
            let close = key[open...].firstIndex(of: UInt8(ascii: "}")), close > open + 1
        {
            hashed = key[open + 1..<close]
        }
        let sum = hashed.reduce(UInt16(0)) { $0 << 8 ^ table[Int(UInt8($0 >> 8) ^ $1)] }
        return Int(sum) % count
    }

    private static let table = (0..<256 as Range<UInt16>).map { byte in
        (0..<8).reduce(byte << 8) { sum, _ in sum & 0x8000 == 0 ? sum << 1 : sum << 1 ^ 0x1021 }
    }
}
