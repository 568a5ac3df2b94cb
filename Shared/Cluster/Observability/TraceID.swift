package import HTTPTypes
package import Logging
internal import Synchronization

/// Identifies one request in all services. It is passed on in requests, jobs and stream entries,
/// and shown in logs.
package struct TraceID: Hashable, Sendable, CustomStringConvertible {
    /// The HTTP header that carries it. Optional in requests, and present in every response.
    package static let headerName = HTTPField.Name("x-trace-id")
    package static let metadataKey = "trace"

    private static let parentName = HTTPField.Name("traceparent")

    /// Of a W3C trace id, the second half. Only this is passed on to other services.
    package let rawValue: UInt64
    /// The first half of a W3C trace id.
    private var high: UInt64?
    /// Whether the caller records this trace, and so will look for it in the log.
    package private(set) var isSampled = false

    package init(rawValue: UInt64) {
        self.rawValue = rawValue
    }

    /// The position in a sequence of numbers with a random start. Asking the system for each random
    /// number would cost a system call.
    private static let latest = Atomic<UInt64>(.random(in: .min ... .max))

    /// Returns a new id. It is unique in practice, but predictable, so it must not serve as a
    /// secret. The algorithm is splitmix64.
    package static func random() -> TraceID {
        var mixed = latest.wrappingAdd(0x9E37_79B9_7F4A_7C15, ordering: .relaxed).newValue
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return TraceID(rawValue: max(1, mixed ^ (mixed >> 31)))
    }

    /// Accepts exactly 16 hex digits that are not all zero.
    package init?(hex: some StringProtocol) {
        guard hex.utf8.count == 16, hex.utf8.allSatisfy({ UInt8(ascii: "+") != $0 }),
            let value = UInt64(hex, radix: 16), value != 0
        else { return nil }
        rawValue = value
    }

    /// Accepts our own ids, W3C trace ids of 32 digits, and the value of a `traceparent` header.
    package init?(argument: String) {
        guard
            let trace = TraceID(hex: argument) ?? TraceID(parent: argument)
                ?? TraceID(w3c: argument[...])
        else { return nil }
        self = trace
    }

    private init?(w3c id: Substring) {
        guard id.utf8.count == 32, id.allSatisfy(\.isHexDigit),
            let high = UInt64(id.prefix(16), radix: 16),
            let passed = TraceID(hex: id.suffix(16))
        else { return nil }
        rawValue = passed.rawValue
        self.high = high
    }

    /// Reads `version-trace-parent-flags`. Later versions than 00 may have more fields.
    private init?(parent: String) {
        let fields = parent.split(separator: "-", maxSplits: 4, omittingEmptySubsequences: false)
        guard fields.prefix(4).map(\.utf8.count) == [2, 32, 16, 2],
            fields.prefix(4).joined().allSatisfy({ $0.isHexDigit && !$0.isUppercase }),
            fields[0] != "ff", fields[0] != "00" || fields.count == 4,
            TraceID(hex: fields[2]) != nil, let flags = UInt8(fields[3], radix: 16)
        else { return nil }
        self.init(w3c: fields[1])
        isSampled = flags & 1 == 1
    }

    /// The id in the request's `x-trace-id`, else in its `traceparent`, else a new one.
    package init(from headers: HTTPFields) {
        let own = Self.headerName.flatMap { headers[$0] }.flatMap { TraceID(hex: $0) }
        let parent = Self.parentName.flatMap { headers[$0] }.flatMap { TraceID(parent: $0) }
        self = own ?? parent ?? .random()
    }

    /// 16 lowercase hex digits.
    package var hex: String { Self.digits(rawValue) }

    /// All 32 digits, if it came as a W3C trace id.
    package var w3c: String? { high.map { Self.digits($0) + hex } }

    private static func digits(_ value: UInt64) -> String {
        let digits = String(value, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }

    package var description: String { hex }
}

extension Logger {
    /// Returns this logger with the trace id in each of its lines.
    package func tracing(_ trace: TraceID) -> Logger {
        var logger = self
        logger[metadataKey: TraceID.metadataKey] = .string(trace.hex)
        if let id = trace.w3c { logger[metadataKey: "trace_id"] = .string(id) }
        return logger
    }
}
