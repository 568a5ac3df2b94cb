internal import Accounts
internal import CalDAVTasks
internal import GatewayDocuments
internal import GatewayHTTP
internal import GatewayLists
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import ListFiles
internal import PlainText

/// Somebody who edits a list without a replica. The gateway runs the same commands as its routes.
struct APIClient {
    let server: SimulatedServer
    let list: DocumentID
    let user: UserID

    /// Nil if the server lacks the list.
    var role: Role? { server.shard.document(list).role(of: server.caller(user)) }

    func run(_ command: ListCommand) throws {
        let caller = server.caller(user)
        try server.edit(list, at: EntryKey(.items, .zero), by: user) { edit in
            _ = try edit.run(by: caller) { editor, list in try editor.run(command, on: list) }
        }
    }

    /// As a task app's PUT of a new task.
    func putTask(_ name: String) throws {
        let caller = server.caller(user)
        try server.edit(list, at: EntryKey(.items, .zero), by: user) { edit in
            let uid = name.filter { $0 != " " }
            let body =
                "BEGIN:VCALENDAR\nBEGIN:VTODO\nUID:\(uid)\nSUMMARY:\(name)\nEND:VTODO\nEND:VCALENDAR"
            let request = TaskRequest(
                file: Text("\(uid).ics"), if: Preconditions(), client: Text("app"),
                seconds: Int(edit.now / 1_000))
            let today = CivilDate(milliseconds: edit.now)
            let tasks = TaskList(edit.id, edit.document, today: today, zone: nil)
            _ = try edit.run(by: caller) { editor, _ in
                try TaskEditor(tasks, editor, request).put(Todo(parsing: Text(body), in: nil))
            }
        }
    }

    /// Nil removes the member.
    func give(_ role: Role?, to member: UserID) throws {
        let key = EntryKey(.members, member)
        try server.edit(list, at: key, by: user) { edit in
            guard let role else { return edit.depart(key) }
            edit.change(
                key, [.set(.role, .int(role.rawValue)), .set(.memberName, .string(member.hex))])
        }
    }

    /// Makes a link, or revokes it if it is there.
    func toggleLink(_ id: EntryID) throws {
        let user = user
        try server.edit(list, at: EntryKey(.members, id), by: user) { edit in
            guard ListLink(id, in: edit.document) == nil else {
                return edit.endLinks { $0.id == id }
            }
            let link = ListLink(
                id: id, role: .editor, maker: user, createdMilliseconds: edit.now,
                expiresMilliseconds: nil)
            edit.change(EntryKey(.members, id), link.changes)
        }
    }

    /// Enters a guest among the members.
    func enter() throws {
        let caller = server.caller(user)
        guard let guest = caller.guest else { return }
        try server.edit(list, at: EntryKey(.members, user), by: user) { edit in
            edit.change(
                EntryKey(.members, caller.user),
                [
                    .set(.memberName, .string(caller.username)),
                    .set(.role, .int(Role.editor.rawValue)), .set(.link, .bytes(guest.link.bytes)),
                ])
        }
    }
}
