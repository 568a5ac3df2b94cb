internal import PlainText

/// The objects of a JSON-LD document that have an `@id`. A recipe may refer to its steps in place of containing them.
struct LinkedNodes {
    /// A chain of references is not limited by the depth of the document.
    private static let depthMax = 8

    private var nodes: [JSON] = []
    private var places: [Text: Int] = [:]
    /// References to objects that the document does not have.
    private(set) var missing: [Text] = []

    init(in root: JSON) { collect(root) }

    private mutating func collect(_ value: JSON) {
        if let id = value["@id"].text, !Self.isReference(value) {
            places[id] = nodes.count
            nodes.append(value)
        }
        for inner in value.elements ?? (value.members ?? []).map({ $0.1 }) { collect(inner) }
    }

    private static func isReference(_ value: JSON) -> Bool {
        value.members?.allSatisfy { $0.0 == "@id" || $0.0 == "@type" } == true
    }

    /// The value with its references replaced, and its lists in the order of their positions.
    mutating func resolved(_ value: JSON, depth: Int = 0) -> JSON {
        if let elements = value.elements {
            return .array(Self.ordered(elements.map { resolved($0, depth: depth) }))
        }
        if let id = value["@id"].text, Self.isReference(value) {
            guard depth < Self.depthMax, let place = places[id], !nodes[place].isNull else {
                missing.append(id)
                return .null
            }
            // Each is used once, so that references cannot form a loop or multiply the text.
            let node = nodes[place]
            nodes[place] = .null
            return resolved(node, depth: depth + 1)
        }
        guard let members = value.members else { return value }
        return .object(
            members.map { key, inner in
                let holdsSteps = key == "itemListElement" || key == "item"
                return (key, holdsSteps ? resolved(inner, depth: depth) : inner)
            })
    }

    /// Only positions from 1 to the number of elements count. Some pages begin again with each group.
    private static func ordered(_ elements: [JSON]) -> [JSON] {
        var ordered = elements.map { _ in JSON.null }
        for element in elements {
            guard let position = element["position"].integer ?? element["position"].text?.integer,
                position >= 1, position <= elements.count, ordered[Int(position) - 1].isNull
            else { return elements }
            ordered[Int(position) - 1] = element
        }
        return ordered
    }
}
