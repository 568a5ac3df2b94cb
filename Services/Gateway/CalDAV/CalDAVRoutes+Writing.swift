internal import Accounts
internal import CalDAVTasks
internal import GatewayDocuments
internal import GatewayHTTP
internal import GatewayLists
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import ListFiles
internal import Observability
internal import PlainText
internal import Ring

extension CalDAVRoutes {
    /// Ends an attempt that holds the lock of another wish than the file names.
    private struct OtherWish: Error {
        let wish: EntryID
    }

    /// Ends a DELETE whose task has been added to another list.
    private struct EndOfMove: Error {
        let deleted, added: HalfMove
    }

    func put(_ file: Text, of list: DocumentID, _ request: DAVRequest) async throws -> Response {
        let body = try await request.body(upTo: Todo.bytesMax)
        try requireScopeToEdit(list, request)
        let todo = try Todo(parsing: Text(bytes: Bytes(body)), in: request.zone)
        var asked = request.forTask(file)
        asked.formerList = try await formerList(of: todo, in: list, request.caller)
        let (digests, user) = (todo.uidDigests(whenPutInto: list), request.caller.user)
        // Redis answers while the list is read.
        let deletion = Task(executorPreference: ServiceThread.shared) {
            let half = HalfMove(isDeletion: false, list: list, wishes: [])
            return await halfMoves.find(completedBy: half, uidDigests: digests, of: user)
        }
        let result = try await put(todo, asked, into: list, after: deletion, request)
        if let half = HalfMove(of: result, todo, asked, in: list) {
            Task(executorPreference: ServiceThread.shared) {
                let other = await halfMoves.keep(half, uidDigests: digests, of: user)
                // The two requests have overlapped.
                guard let other, await other != deletion.value else { return }
                _ = try? await RequestExecutor.run {
                    try await finishMove(from: other, toCopy: half, request)
                }
            }
        }
        var response = Response(status: result.isNew ? .created : .noContent)
        response.headers[.eTag] = result.etag
        return response
    }

    /// - Parameter deletion: finds the DELETE of this task from another list.
    private func put(
        _ todo: Todo, _ asked: TaskRequest, into list: DocumentID,
        after deletion: Task<HalfMove?, Never>? = nil, _ request: DAVRequest
    )
        async throws -> PutResult
    {
        var (first, again) = (asked, asked)
        do {
            let likely = asked.movedWish ?? ResourceName.wish(addedAs: todo.uid, in: list)
            return try await edit(list, asked, likely: likely, request) { _ in
                first.wasDeletedElsewhere = await deletion?.value != nil
            } commands: { tasks, editor in
                let id = tasks.unusedID(for: todo.uid)
                editor.store.lastID = EntryID(high: id.high, low: id.low - 1)
                return try Language.typing(in: request.language) {
                    try TaskEditor(tasks, editor, first).put(todo)
                }
            }
        } catch TaskDetour.endsMove {
            if let deleted = await deletion?.value,
                try await finishMove(
                    from: deleted, to: list, as: ArrivingTask(todo, asked), request)
            {
                var result = PutResult()
                result.isNew = true
                return result
            }
        } catch TaskDetour.needsPast(let wishes, let milliseconds) {
            again.past = try await calendars.versions(
                of: wishes, in: list, at: milliseconds, for: request.caller)
        } catch TaskDetour.moved(let next, let nextWish) {
            let (target, wish) = try await lastPlace(of: nextWish, on: next, request)
            let there =
                request.caller.covers(target) ? try await calendars.find(target, for: request) : nil
            again.isMovingBack =
                there?.calendar.tasks.wasMoved(wish, from: list, by: asked.client) == true
            let etag = there?.calendar.tasks.resource(of: wish)?.etag
            // A tick brings nothing back.
            let restores = !todo.isDone && there?.calendar.tasks.isRemoved(wish) == true
            if !again.isMovingBack, there?.canEdit == true, etag != nil || restores {
                again.movedWish = wish
                again.conditions = Preconditions()
                var result = try await put(todo, again, into: target, request)
                result.followed = etag.map { (wish.moved(from: target, to: list), $0) }
                return result
            }
            again.followsMoves = false
        }
        return try await put(todo, again, into: list, request)
    }

    func delete(_ file: Text, of list: DocumentID, _ request: DAVRequest) async throws -> Response {
        try requireScopeToEdit(list, request)
        let asked = request.forTask(file)
        let user = request.caller.user
        var deleted: (half: HalfMove, uidDigests: [Text])?
        var tried: HalfMove?
        func delete() async throws {
            try await edit(list, asked, likely: .zero, request) { tasks in
                deleted = tasks.deletion(asked).map {
                    (HalfMove(isDeletion: true, list: list, wishes: $0.wishes), [$0.uidDigest])
                }
                guard let (half, digests) = deleted, tried == nil else { return }
                tried = await halfMoves.find(completedBy: half, uidDigests: digests, of: user)
                if let tried { throw EndOfMove(deleted: half, added: tried) }
            } commands: {
                try TaskEditor($0, $1, asked).delete()
            }
        }
        do { try await delete() } catch let move as EndOfMove {
            if try await finishMove(from: move.deleted, toCopy: move.added, request) {
                return .noContent
            }
            try await delete()
        } catch TodoError.notFound {
            guard try await deleteMovedTask(file, of: list, request) else {
                throw TodoError.notFound
            }
            return .noContent
        }
        // The PUT of a move may have overlapped with this request.
        if let (half, digests) = deleted,
            let added = await halfMoves.keep(half, uidDigests: digests, of: user), added != tried
        {
            _ = try await finishMove(from: half, toCopy: added, request)
        }
        return .noContent
    }

    /// Moves the item as Larder does, so that it keeps its photo, its person and its repetition (RFC 4918, 9.9).
    func move(_ file: Text, of list: DocumentID, _ request: DAVRequest) async throws -> Response {
        guard
            case .task(let target, let name)? = request.header("Destination").flatMap(DAVPath.init)
        else { throw DAVError(.badRequest, "Destination is the address of a task in a list.") }
        guard target != list || name != file else {
            throw DAVError(.forbidden, "The task is there already.")
        }
        let source = try await editableTasks(of: list, request)
        guard let task = source.resource(file), let wish = source.wish(named: file) else {
            throw TodoError.notFound
        }
        let uid = source.uid(of: wish)
        let replaced = try await editableTasks(of: target, request).replaced(
            at: name, uid: uid, moving: target == list ? wish : nil)
        let mayReplace = replaced == nil || request.header("Overwrite")?.uppercased() != "F"
        guard mayReplace, request.conditions.hold(for: task.etag) else {
            throw TodoError.preconditionFailed
        }
        if target != list {
            let hasLeft = try await transfers.move(
                task.wishes, from: list, to: target, today: request.today, by: request.caller)
            guard hasLeft else {
                throw DAVError(
                    .conflict, "The task was changed during the move, and is on both lists.")
            }
        }
        let moved = wish.moved(from: list, to: target)
        var naming = request.forTask(name)
        naming.movedWish = moved
        try await edit(target, naming, likely: moved, request) { tasks, editor in
            let others = (replaced?.wishes ?? []).filter { $0 != moved }
            try editor.run(.remove([ShownRow(others)]), on: target)
            try TaskEditor(tasks, editor, naming).rename(moved, uid: uid)
        }
        return Response(status: replaced == nil ? .created : .noContent)
    }

    /// The client names it, so it is nil unless the caller may read it.
    private func formerList(of todo: Todo, in list: DocumentID, _ caller: Caller) async throws
        -> NewItems.FormerList?
    {
        guard let id = todo.formerList(whenPutInto: list), caller.covers(id) else { return nil }
        let reading = try await handler.library.read(id, .list, .access, trace: caller.trace)
        guard reading.document.role(of: caller) != nil else { return nil }
        return NewItems.FormerList(reading.document)
    }

    private func requireScopeToEdit(_ list: DocumentID, _ request: DAVRequest) throws {
        try request.caller.requireScope(covering: list)
        guard !request.caller.isReadOnly else { throw APIError.readOnly }
    }

    private func editableTasks(of list: DocumentID, _ request: DAVRequest) async throws -> TaskList
    {
        try requireScopeToEdit(list, request)
        return try editableTasks(of: list, in: await read(list, request), request)
    }

    /// - Parameter followsMove: whether an edit follows its item to this list, which may then be in the archive.
    private func read(_ list: DocumentID, _ request: DAVRequest, followsMove: Bool = false)
        async throws -> DocumentReading
    {
        func whole() async throws -> DocumentReading {
            try await handler.library.whole(list, trace: request.caller.trace)
        }
        if followsMove { return try await whole() }
        return try await calendars.ifInUse(list, by: request.caller, read: whole)
    }

    private func editableTasks(
        of list: DocumentID, in reading: DocumentReading, _ request: DAVRequest
    )
        throws -> TaskList
    {
        try Require.editor(request.caller, in: reading)
        let calendar = calendars.render(list, reading, for: request)
        guard !calendar.isTrashed else { throw TodoError.notFound }
        return calendar.tasks
    }

    /// Edits with the lock of the file's wish. That is guessed, which saves a read.
    ///
    /// - Parameter likely: the guess if this gateway has not seen the file.
    /// - Parameter prepare: called between the read and the commands.
    func edit<Result>(
        _ list: DocumentID, _ asked: TaskRequest, likely: EntryID, _ request: DAVRequest,
        prepare: (TaskList) async throws -> Void = { _ in },
        commands: (TaskList, ListEditor<RequestStore>) throws -> Result
    ) async throws -> Result {
        let known = calendars.cached(list, for: request)?.tasks.wish(named: asked.file)
        var locked = asked.movedWish ?? known ?? likely
        while true {
            var (rendered, result): (TaskList?, Result?) = (nil, nil)
            do {
                _ = try await handler.library.edit(
                    list, .list, locking: [EntryKey(.items, locked)], isWhole: true,
                    by: request.caller
                ) {
                    let reading = try await read(list, request, followsMove: asked.movedWish != nil)
                    let tasks = try editableTasks(of: list, in: reading, request)
                    if let wish = asked.movedWish ?? tasks.wish(named: asked.file), wish != locked {
                        throw OtherWish(wish: wish)
                    }
                    try await prepare(tasks)
                    rendered = tasks
                    return reading
                } change: { edit in
                    guard let tasks = rendered else { throw TodoError.notFound }
                    let outline = handler.library.outline(of: edit.document, list)
                    result = try edit.run(by: request.caller, today: request.today.text) {
                        editor, _ in
                        editor.store.outline = outline
                        return try commands(tasks, editor)
                    }
                }
            } catch let other as OtherWish {
                locked = other.wish
            }
            if let result { return result }
        }
    }
}
