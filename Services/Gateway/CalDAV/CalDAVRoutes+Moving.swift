internal import Accounts
internal import CalDAVTasks
internal import GatewayDocuments
internal import GatewayHTTP
internal import GatewayLists
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import PlainText

/// Joins a PUT and a DELETE into a move. README.md says when they are one.
extension CalDAVRoutes {
    /// Returns false, and changes nothing, if these two are no move.
    func finishMove(from deleted: HalfMove, toCopy added: HalfMove, _ request: DAVRequest)
        async throws -> Bool
    {
        if added.followed != nil { return try await moveBack(deleted, to: added, request) }
        guard let wish = added.wishes.first,
            let task = try await tasksIfEditable(added.list, request)?.arrivingTask(addedAs: wish)
        else { return false }
        return try await finishMove(from: deleted, to: added.list, as: task, request)
    }

    /// Whatever fails on the way leaves the item on a list.
    func finishMove(
        from deleted: HalfMove, to target: DocumentID, as task: ArrivingTask, _ request: DAVRequest
    ) async throws -> Bool {
        let source = deleted.list
        guard let wish = deleted.wishes.first, try await tasksIfEditable(source, request) != nil
        else { return false }
        var asked = request.forTask("")
        asked.movedWish = wish
        let leaving: LeavingTask
        do {
            leaving = try await edit(source, asked, likely: wish, request) {
                try TaskEditor($0, $1, asked).leave(deleted.wishes, as: task)
            }
        } catch TodoError.notFound { return false }
        _ = try await transfers.move(
            leaving.wishes, from: source, to: target, today: request.today, by: request.caller)
        asked.movedWish = wish.moved(from: source, to: target)
        try await edit(target, asked, likely: .zero, request) { tasks, editor in
            try Language.typing(in: request.language) {
                try TaskEditor(tasks, editor, asked).arrive(leaving, as: task)
            }
        }
        return true
    }

    /// The PUT has edited the item already, so it only has to move, and to get the file name.
    private func moveBack(_ deleted: HalfMove, to added: HalfMove, _ request: DAVRequest)
        async throws -> Bool
    {
        let (source, target) = (deleted.list, added.list)
        // A client that names a later ETag has fetched its late edit, and means to remove the task.
        guard let put = added.followed, put.client == request.client,
            request.conditions.hold(for: put.etag), let wish = added.wishes.first,
            deleted.wishes.first == wish.moved(from: target, to: source),
            try await tasksIfEditable(target, request) != nil
        else { return false }
        var asked = request.forTask(put.file)
        asked.movedWish = deleted.wishes.first
        let wishes = try await edit(source, asked, likely: .zero, request) {
            try TaskEditor($0, $1, asked).restore(deleted.wishes)
        }
        guard !wishes.isEmpty else { return false }
        _ = try await transfers.move(
            wishes, from: source, to: target, today: request.today, by: request.caller)
        asked.movedWish = wish
        let uid = try await edit(target, asked, likely: .zero, request) { tasks, editor in
            let uid = tasks.uid(of: wish)
            if tasks.wish(named: put.file) == nil {
                try TaskEditor(tasks, editor, asked).rename(wish, uid: uid)
            }
            return uid
        }
        // Otherwise the note would also turn a later DELETE into a move.
        let arrived = HalfMove(isDeletion: false, list: target, wishes: [])
        _ = await halfMoves.keep(arrived, uidDigests: [uid.shortDigest], of: request.caller.user)
        return true
    }

    /// For a DELETE of a task that somebody has moved. If it is half of a move too, that is the later one.
    func deleteMovedTask(_ file: Text, of list: DocumentID, _ request: DAVRequest) async throws
        -> Bool
    {
        guard let left = try await tasksIfEditable(list, request)?.departure(of: file) else {
            return false
        }
        let half = HalfMove(isDeletion: true, list: left.list, wishes: [left.wish])
        let user = request.caller.user
        guard let added = await halfMoves.keep(half, uidDigests: [left.uidDigest], of: user),
            added.list != list
        else { return false }
        return try await finishMove(from: half, toCopy: added, request)
    }

    /// Follows a wish through its further moves, as far as the caller may edit their lists.
    func lastPlace(of wish: EntryID, on list: DocumentID, _ request: DAVRequest) async throws
        -> (list: DocumentID, wish: EntryID)
    {
        var (place, visited) = ((list: list, wish: wish), Set([list]))
        while let next = try await tasksIfEditable(place.list, request)?.target(of: place.wish),
            visited.insert(next).inserted
        {
            place = (next, place.wish.moved(from: place.list, to: next))
        }
        return place
    }

    private func tasksIfEditable(_ list: DocumentID, _ request: DAVRequest) async throws
        -> TaskList?
    {
        guard request.caller.covers(list), let found = try await calendars.find(list, for: request),
            found.canEdit
        else { return nil }
        return found.calendar.tasks
    }
}
