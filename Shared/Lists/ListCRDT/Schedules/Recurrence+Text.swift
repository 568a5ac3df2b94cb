extension Recurrence {
    private static let bytesMax = 2_000
    private static let units: [Repetition.Unit] = [.day, .week, .month, .year]
    private static let frequencies = ["DAILY", "WEEKLY", "MONTHLY", "YEARLY"]

    /// In the order in which they are written.
    private enum Part: Int, CaseIterable {
        case frequency, interval, months, monthDays, weekdays, positions, weekStart
        case until, count, excluded, origin

        static let names =
            "FREQ INTERVAL BYMONTH BYMONTHDAY BYDAY BYSETPOS WKST UNTIL COUNT EXDATE FROM".fields()
    }

    /// Nil if any part is unknown, repeated or malformed. Letters must be capitals.
    package init?(_ text: String) {
        guard text.utf8.count <= Self.bytesMax else { return nil }
        self.init(every: 1, .day)
        var seen: [Part] = []
        for assignment in text.fields(between: ";") where !assignment.isEmpty {
            let sides = assignment.fields(between: "=")
            guard sides.count == 2, let part = Part.names.place(of: sides[0]).flatMap(Part.init),
                !seen.contains(part), read(sides[1], as: part)
            else { return nil }
            seen.append(part)
        }
        guard seen.contains(.frequency), isValid else { return nil }
    }

    private mutating func read(_ value: String, as part: Part) -> Bool {
        let values = value.fields(between: ",")
        let numbers = values.compactMap { Self.number(Array($0.utf8)) }
        let isNumber = numbers.count == 1 && values.count == 1
        switch part {
        case .frequency:
            guard let place = Self.frequencies.place(of: value) else { return false }
            unit = Self.units[place]
        case .interval: interval = isNumber ? numbers[0] : 0
        case .count: count = isNumber ? numbers[0] : 0
        case .months: months = numbers
        case .monthDays: monthDays = numbers
        case .positions: positions = numbers
        case .weekdays:
            weekdays = values.compactMap(Self.weekday)
            return weekdays.count == values.count
        case .weekStart:
            guard let day = Repetition.dayCodes.place(of: value) else { return false }
            weekStart = day
        case .until:
            until = CivilDate.compact(value)
            return until != nil
        case .excluded:
            excluded = values.compactMap { CivilDate.compact($0) }
            return excluded.count == values.count
        case .origin:
            followsCompletion = true
            return value.hasSameBytes(as: "COMPLETION")
        }
        return part == .frequency || part == .weekStart || numbers.count == values.count
    }

    /// Up to three digits, perhaps with a sign.
    private static func number(_ bytes: [UInt8]) -> Int? {
        let isNegative = bytes.first == UInt8(ascii: "-")
        let digits = bytes.dropFirst(isNegative || bytes.first == UInt8(ascii: "+") ? 1 : 0)
        guard 1...3 ~= digits.count else { return nil }
        return CivilDate.number(digits).map { isNegative ? -$0 : $0 }
    }

    private static func weekday(_ text: String) -> Weekday? {
        let bytes = Array(text.utf8)
        let code = String(decoding: bytes.suffix(2), as: UTF8.self)
        guard let day = Repetition.dayCodes.place(of: code) else { return nil }
        if bytes.count == 2 { return Weekday(day) }
        guard let ordinal = number(Array(bytes.dropLast(2))), ordinal != 0 else { return nil }
        return Weekday(day, ordinal: ordinal)
    }

    package var text: String {
        let parts = Part.allCases.compactMap { part -> String? in
            let values = values(of: part)
            return values.isEmpty ? nil : Part.names[part.rawValue] + "=" + values.joined(by: ",")
        }
        return parts.joined(by: ";")
    }

    private func values(of part: Part) -> [String] {
        switch part {
        case .frequency: [Self.frequencies[Self.units.firstIndex(of: unit) ?? 0]]
        case .interval: interval == 1 ? [] : [String(interval)]
        case .months: months.map { String($0) }
        case .monthDays: monthDays.map { String($0) }
        case .weekdays:
            weekdays.map {
                ($0.ordinal == 0 ? "" : String($0.ordinal)) + Repetition.dayCodes[$0.day]
            }
        case .positions: positions.map { String($0) }
        case .weekStart: weekStart == 0 ? [] : [Repetition.dayCodes[weekStart]]
        case .until: until.map { [$0.compact] } ?? []
        case .count: count.map { [String($0)] } ?? []
        case .excluded: excluded.map { $0.compact }
        case .origin: followsCompletion ? ["COMPLETION"] : []
        }
    }
}
