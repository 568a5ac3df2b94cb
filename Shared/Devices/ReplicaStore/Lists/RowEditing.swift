package import ListCommands
internal import GRDB
package import ItemRules
package import ListCRDT
internal import PlainText
internal import TextReading

/// Finds the rows that people name, and runs their commands.
extension ReplicaWriter {
    /// Runs a command, if the person may edit the lists that it changes.
    @discardableResult
    package mutating func run(
        _ command: ListCommand, on list: DocumentID, today: CivilDate = .today
    )
        throws -> ListCommandResult
    {
        var edited = [list]
        if case .transfer(_, let target, let isCopy) = command {
            if !isCopy { try editable(list) }
            try checkDestination(target, from: list)
            edited = []
        }
        return try run(editing: edited, today: today) { try $0.run(command, on: list) }
    }

    /// Adds at the time on this device's clock.
    package mutating func add(_ given: NewItems, to list: DocumentID) throws -> ListCommandResult {
        var items = given
        items.now = .now
        items.clockChange = .next
        items.mayDescribeList = !ReplicaStore.isGuest(device.username)
        switch items.source {
        case .texts(let texts):
            for each in texts { _ = try Self.checked(each.text.string, of: "item") }
        case .ingredients(let recipe, let servings):
            _ = try require(recipe)
            guard ListSettings.servingCounts ~= servings ?? 1 else {
                throw DeviceError.refused(
                    "invalid_amount", "Servings are 1 to \(ListSettings.servingCounts.upperBound).")
            }
        case .line, .drafts: break
        }
        return try run(.add(items), on: list)
    }

    package func checkDestination(_ target: DocumentID, from source: DocumentID) throws {
        let (row, name) = (try require(target), try name(of: target))
        guard target != source else {
            throw DeviceError(.usage, "same_list", "The items are on “\(name)” already.")
        }
        try editable(target)
        guard !row.trashed else {
            throw DeviceError.refused("trashed", "“\(name)” is in the trash. Restore it first.")
        }
    }

    package func rows(of list: DocumentID) throws -> [ItemRow] {
        try db.view(of: require(list)).list.rows
    }

    /// - Parameter done: which is meant if a thing is both open and done. To remove it, the person has to say.
    package func rows(
        named names: [String], in list: DocumentID, done: Bool = false,
        to purpose: NameChoice.Purpose = .use
    ) throws -> [ItemRow] {
        let index = RowIndex(try rows(of: list), done: purpose == .remove ? nil : done)
        return try names.map { try index.row($0, to: purpose, exactly: takesExactNames) }
    }
}

extension ListView {
    /// As they are today on this device.
    package var rows: [ItemRow] { rows(on: .today) }
}
