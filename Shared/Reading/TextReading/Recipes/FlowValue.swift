internal import PlainText

/// Reads the arrays and objects of YAML, TOML and JSON as people write them: over several lines,
/// with any quotes or none, and with a comma after the last element.
struct FlowValue {
    private static let depthMax = 8

    private var rest: Text

    /// The value with which the text begins, and the text after it. Nil if it is not closed.
    static func first(in text: Text) -> (value: JSON, rest: Text)? {
        var reader = FlowValue(rest: text)
        return reader.value(depth: 0).map { ($0, reader.rest) }
    }

    private mutating func value(depth: Int) -> JSON? {
        _ = rest.pop { $0.isSpace }
        guard depth < Self.depthMax else { return nil }
        if take("[") { return array(depth: depth + 1) }
        if take("{") { return object(depth: depth + 1) }
        return scalar(endingAt: [",", "]", "}", "\n"]).map(JSON.string)
    }

    private mutating func array(depth: Int) -> JSON? {
        var elements: [JSON] = []
        while !take("]") {
            guard let element = value(depth: depth) else { return nil }
            elements.append(element)
            _ = take(",")
        }
        return .array(elements)
    }

    private mutating func object(depth: Int) -> JSON? {
        var members: [JSON.Member] = []
        while !take("}") {
            guard let key = scalar(endingAt: [":", "=", ",", "}", "\n"]), take(":") || take("=")
            else {
                return nil
            }
            let isEmpty = take(",")
            guard let member = isEmpty ? .string("") : value(depth: depth) else { return nil }
            members.append((key, member))
            _ = take(",")
        }
        return .object(members)
    }

    private mutating func take(_ sign: Text) -> Bool {
        _ = rest.pop { $0.isSpace }
        guard let after = rest.after(sign) else { return false }
        rest = after
        return true
    }

    private mutating func scalar(endingAt ends: [Unicode.Scalar]) -> Text? {
        if take("\"") { return quoted(by: "\"") }
        if take("'") { return quoted(by: "'") }
        return rest.pop { !ends.contains($0) }.trimmed.nonEmpty
    }

    private mutating func quoted(by quote: Unicode.Scalar) -> Text? {
        var isEscaped = false
        let inside = rest.pop { scalar in
            let goesOn = isEscaped || scalar != quote
            isEscaped = !isEscaped && scalar == "\\"
            return goesOn
        }
        guard rest.popFirst() != nil else { return nil }
        let decoded = (try? JSON(parsing: "\"" + inside + "\""))?.text
        return (decoded ?? inside).squeezed
    }
}
