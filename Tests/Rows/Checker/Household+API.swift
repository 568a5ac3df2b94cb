import Foundation
import GatewayLists
import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import PlainText
import RowLaws

/// A program that uses the JSON API as Home Assistant does: it names the wishes and the amounts of the
/// rows that it has last fetched. Its bodies are read and translated by the gateway's own code.
extension Household {
    static let apiActions: [Action] = [
        .addPlain, .addSix, .paste, .typeFour, .typeTwenty, .tick, .untick, .rename, .note,
        .repeatDaily, .remove,
    ]

    /// Does nothing for an action that is not possible.
    mutating func call(_ action: Action, row: Int) throws(Violation) {
        let old = action.needsRow ? client.fetched.dropFirst(row).first : nil
        guard old.map({ action.applies(to: $0.row) }) ?? !action.needsRow else { return }
        // A field that comes back as the row has it is no edit.
        if action == .note, old?.row.line.note == gateway { return }
        try play(.sync(gateway))
        var device = people[gateway].device
        let before = people[gateway].sight
        let list = old?.row.line.list ?? 0
        guard device.kinds[list].hasAmounts || !action.readsAmount else { return }

        var step = History.Step(
            action, on: old?.row, by: gateway, day: device.day, saw: people[gateway].known,
            turned: 0)
        step.kinds = device.kinds
        step.isByAPI = true
        step.isStaleRequest = old.map { !before.contains($0.row) } ?? false

        let context = device.lists[list].context
        device.store.wallClock += 10
        do { try device.send(action, on: old?.shown, of: list) } catch {
            try Law.nothingDisappears.require(false, "a request has failed: \(error)")
        }
        try finishRequest(step, on: device, hasWritten: device.lists[list].context != context)
    }

    func randomCall(_ below: (Int) -> Int) -> Move {
        let (action, row) = randomRequest(among: Self.apiActions, below)
        return .call(action, row: row)
    }
}

extension Device {
    fileprivate mutating func send(_ action: Action, on row: ItemRow?, of list: Int) throws {
        let editor = editor()
        for command in try commands(for: action, on: row, in: lists[list]) {
            try editor.run(command, on: id(list))
        }
        commit(editor)
    }

    private func commands(for action: Action, on row: ItemRow?, in list: Document) throws
        -> [ListCommand]
    {
        guard let row else {
            let body: NewItemBody = try decode([("text", .string(action.text ?? ""))])
            return [try body.command(in: list, mayDescribe: true)]
        }
        if action == .remove {
            return row.ids.map { id in
                var item = ShownRow([id])
                item.isSingleItem = true
                return .remove([item])
            }
        }
        let amounts = row.amounts.map {
            JSON(members: [("number", .string($0.said.number)), ("unit", .string($0.said.unit))])
        }
        let seen = JSON(members: [
            ("amounts", .array(amounts)), ("checked", .bool(row.state == .checked)),
        ])
        let body: ItemChanges = try decode(
            fields(for: action, on: row) + [("wishes", JSON(ids: row.ids)), ("seen", seen)])
        return try body.commands(for: row.id, in: list, today: today)
    }

    private func fields(for action: Action, on row: ItemRow) -> [JSON.Member] {
        switch action {
        case .tick, .untick: [("checked", .bool(action == .tick))]
        case .rename: [("name", JSON(Thing(row.name.string).renamed.rawValue))]
        case .note: [("note", JSON("\(person)"))]
        case .repeatDaily: [("repeat", JSON("P1D")), ("due", JSON(today.text))]
        default: [("text", JSON("\(action.typed ?? 0)"))]
        }
    }

    private func decode<Body: Decodable>(_ members: [JSON.Member]) throws -> Body {
        try JSONDecoder().decode(Body.self, from: Data(JSON.object(members).written().string.utf8))
    }
}
