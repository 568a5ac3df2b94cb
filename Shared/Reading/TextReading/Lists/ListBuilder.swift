package import ItemRules
package import PlainText

/// Makes lists of lines whose roles are known, and claims each line that it stores.
package struct ListBuilder {
    package struct List {
        package let name: Text?
        package var items: [PastedItems.Item] = []
    }

    package var source: SourceLines
    /// The first has the items above any title.
    package private(set) var lists = [List(name: nil)]
    private var category: TextLine?
    /// The lines below which the present one is indented.
    private var parents: [TextLine] = []
    private var followsItem = false

    package init(_ source: SourceLines) { self.source = source }

    /// Every line passes here in its order. The caller then adds the drafts of an item.
    ///
    /// - Parameter name: what the line names if it is a title or a heading.
    package mutating func take(_ line: TextLine, name: Text) {
        while let parent = parents.last, line.margin <= parent.margin { parents.removeLast() }
        var named = line
        named.text = name
        switch line.role {
        case .title:
            beginList(named: name)
            category = nil
            source.claim(line.row, as: .name)
        case .heading:
            category = named
            parents = []
        case .parent: parents.append(named)
        case .note where followsItem || source.chosenLabel(of: line.row) != nil: addNote(line)
        case .item: for row in line.detailRows { source.claim(row, as: .note) }
        case .note, .table, .rule, .leftOut: break
        }
        followsItem = line.role == .item || line.role == .note && followsItem
    }

    package mutating func beginList(named name: Text) { lists.append(List(name: name)) }

    package mutating func add(_ item: ItemDraft, lineNumber: Int) {
        var draft = item
        if draft.category.isNil, let heading = parents.last ?? category {
            draft.category = heading.text.nonEmpty?.string
            source.claim(heading.row, as: .heading)
        }
        lists[lists.count - 1].items.append(PastedItems.Item(draft: draft, lineNumber: lineNumber))
        source.claim(lineNumber, as: .item)
    }

    private mutating func addNote(_ line: TextLine) {
        let list = lists.count - 1
        guard let last = lists[list].items.indices.last else { return }
        let written = line.raw.trimmed
        lists[list].items[last].draft.add(
            note: line.isMarked ? line.text : written.after("\\") ?? written)
        source.claim(line.row, as: .note)
    }
}
