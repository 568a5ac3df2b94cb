/// A time on the wall clock of whichever zone a device is in. Its text is `16:30`.
package struct TimeOfDay: Hashable, Sendable {
    /// Since midnight.
    package let minutes: Int

    package init?(hour: Int, minute: Int) {
        guard 0..<24 ~= hour, 0..<60 ~= minute else { return nil }
        minutes = 60 * hour + minute
    }

    /// Wraps around at midnight.
    package init(minutes: Int) { self.minutes = (minutes % 1_440 + 1_440) % 1_440 }

    package init?(_ text: String) {
        let characters = Array(text.utf8)
        guard characters.count == 5, characters[2] == 0x3A,
            let hour = CivilDate.number(characters[..<2]),
            let minute = CivilDate.number(characters[3...])
        else { return nil }
        self.init(hour: hour, minute: minute)
    }

    package var text: String {
        let digit = { (number: Int) in 0x30 + UInt8(number % 10) }
        return String(
            decoding: [
                digit(minutes / 600), digit(minutes / 60), 0x3A, digit(minutes % 60 / 10),
                digit(minutes),
            ],
            as: UTF8.self)
    }
}
