internal import Crypto
package import GatewayHTTP
package import ListCRDT

/// A file with the segments of a JPEG (ITU-T T.81, annex B). Its pixels are not decoded.
package struct JPEG: Sendable {
    /// Each phone of the list has to decode it.
    static let edgeMax = 4_096

    package let bytes: [UInt8]
    /// Where each lies, with its marker. A scan includes its data.
    private var segments: [(marker: UInt8, range: Range<Int>)] = []

    /// The first 16 bytes of its SHA-256.
    package var id: Identifier { Self.id(of: bytes) }

    package static func id(of bytes: [UInt8]) -> Identifier {
        Identifier(bytes: Array(SHA256.hash(data: bytes).prefix(16))) ?? .zero
    }

    package init(_ bytes: [UInt8]) throws(APIError) {
        self.bytes = bytes
        let unreadable = APIError(.malformed, "This is no JPEG, or it is cut off.")
        guard bytes.starts(with: [0xFF, 0xD8]) else { throw unreadable }
        var start = 2
        while true {
            while number(at: start) == 0xFFFF { start += 1 }
            guard let marker = number(at: start), marker > 0xFF00 else { throw unreadable }
            if marker == 0xFFD9 { break }
            guard let length = number(at: start + 2), length >= 2, start + length + 2 <= bytes.count
            else { throw unreadable }
            let end = marker == 0xFFDA ? endOfScan(from: start + length + 2) : start + length + 2
            segments.append((UInt8(marker & 0xFF), start..<end))
            start = end
        }
        // Browsers decode these three kinds.
        let frames = segments.filter { 0xC0...0xC2 ~= $0.marker && $0.range.count >= 10 }
        guard !frames.isEmpty, segments.contains(where: { $0.marker == 0xDA }) else {
            throw unreadable
        }
        for edge in frames.flatMap({ frame in
            [5, 7].map { number(at: frame.range.lowerBound + $0) }
        })
        where !(1...Self.edgeMax ~= edge ?? 0) {
            throw APIError(.tooLarge, "A photo is 1 to \(Self.edgeMax) pixels wide and high.")
        }
    }

    /// Without what tells where and by whom it was taken. Its colours and its orientation stay.
    package var anonymous: JPEG {
        get throws(APIError) {
            var kept: [UInt8] = [0xFF, 0xD8]
            for (marker, range) in segments {
                if marker == 0xE1, let orientation = orientation(in: range) {
                    kept += Self.exif(orientation: orientation)
                }
                let name = bytes[range].dropFirst(4)
                let isOfColours =
                    marker == 0xE0 && name.starts(with: "JFIF".utf8) || marker == 0xEE
                    || marker == 0xE2 && name.starts(with: "ICC_PROFILE".utf8)
                if marker < 0xE0 || isOfColours { kept += bytes[range] }
            }
            return try JPEG(kept + [0xFF, 0xD9])
        }
    }

    private func number(at index: Int) -> Int? {
        index + 1 < bytes.count ? Int(bytes[index]) << 8 | Int(bytes[index + 1]) : nil
    }

    private func endOfScan(from start: Int) -> Int {
        var index = start
        while let next = number(at: index), next <= 0xFF00 || 0xFFD0...0xFFD7 ~= next { index += 1 }
        return index
    }

    /// Tag 0x112 of the first directory, unless it says “upright”.
    private func orientation(in range: Range<Int>) -> UInt8? {
        guard bytes[range].dropFirst(4).starts(with: "Exif\0\0".utf8) else { return nil }
        let tiff = Array(bytes[range].dropFirst(10))
        func value(_ offset: Int, _ count: Int) -> Int? {
            guard offset + count <= tiff.count else { return nil }
            let digits = Array(tiff[offset..<offset + count])
            return (tiff[0] == 0x49 ? digits.reversed() : digits).reduce(0) { $0 << 8 | Int($1) }
        }
        guard let directory = value(4, 4), let count = value(directory, 2),
            let tag = (0..<count).first(where: { value(directory + 2 + 12 * $0, 2) == 0x112 }),
            let orientation = value(directory + 10 + 12 * tag, 2), 2...8 ~= orientation
        else { return nil }
        return UInt8(orientation)
    }

    private static func exif(orientation: UInt8) -> [UInt8] {
        let head: [UInt8] = [0xFF, 0xE1, 0, 34] + "Exif\0\0MM".utf8 + [0, 42, 0, 0, 0, 8]
        return head + [0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0, 0, 0, 0, 0]
    }
}
