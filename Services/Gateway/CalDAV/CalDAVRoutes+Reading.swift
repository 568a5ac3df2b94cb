internal import CalDAVTasks
internal import GatewayDocuments
internal import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import Observability
internal import PlainText

extension CalDAVRoutes {
    static let unsupportedReport = DAVError(
        .forbidden, "Lists have calendar-query, calendar-multiget and sync-collection.",
        .dav("supported-report"))

    private func find(_ list: DocumentID, _ request: DAVRequest) async throws -> Calendars.Found {
        try request.caller.requireScope(covering: list)
        let found = try await calendars.ifInUse(list, by: request.caller) {
            try await calendars.find(list, for: request)
        }
        guard let found else { throw TodoError.notFound }
        return found
    }

    private func find(_ file: Text, of list: DocumentID, _ request: DAVRequest) async throws
        -> TaskResource
    {
        guard let task = try await find(list, request).calendar.tasks.resource(file) else {
            throw TodoError.notFound
        }
        return task
    }

    func get(_ file: Text, of list: DocumentID, _ request: DAVRequest) async throws -> Response {
        let task = try await find(file, of: list, request)
        var answer = Answer(Array(task.text(for: request.client).bytes), DAVRequest.taskType)
        answer.headers[.eTag] = task.etag
        return answer.response
    }

    /// What somebody sees who opens an address in a browser.
    func explain(_ path: DAVPath, _ request: DAVRequest) async throws -> Response {
        if let list = path.list { _ = try await find(list, request) }
        let text = "Enter this address in a task app that speaks CalDAV.\n"
        return Answer(Array(text.utf8), "text/plain").response
    }

    func findProperties(of path: DAVPath, _ request: DAVRequest) async throws -> Response {
        var answer = try Multistatus(for: await request.xml())
        switch path {
        case .task(let list, let file):
            try answer.add(
                request.href(path), request.properties(of: await find(file, of: list, request)))
        case .list(let id):
            let list = try await find(id, request)
            try answer.add(request.href(path), request.properties(of: list))
            if request.includesMembers { try await addTasks(of: list, to: &answer, request) }
        case .entrance, .root, .principal, .home:
            try answer.add(request.href(path), request.properties(of: path))
            guard path == .home, request.includesMembers else { break }
            let elements = try await calendars.map(for: request) { [answer] list in
                answer.element(request.href(.list(list.id)), request.properties(of: list))
            }
            for element in elements { try answer.add(element: element) }
        }
        return answer.response
    }

    /// Clients set colours and orders, and give up if PROPPATCH itself fails.
    func refuseProperties(of path: DAVPath, _ request: DAVRequest) async throws -> Response {
        var answer = try Multistatus(for: await request.xml())
        if let list = path.list { _ = try await find(list, request) }
        try answer.add(request.href(path), [], otherwise: "403 Forbidden")
        return answer.response
    }

    func report(on id: DocumentID, _ request: DAVRequest) async throws -> Response {
        guard let body = try await request.xml() else {
            throw DAVError(.badRequest, "A REPORT needs a body.")
        }
        var answer = try Multistatus(for: body)
        let list = try await find(id, request)
        switch body.name {
        case .caldav("calendar-query"):
            try await addTasks(
                of: list, to: &answer, request,
                where: QueryFilter(body[.caldav("filter")], zone: request.zone).matches)
        case .caldav("calendar-multiget"):
            await RequestExecutor.add(weight: body.children.count << 12)
            for href in body.children.filter({ $0.name == .dav("href") }).map({
                Text($0.text).trimmed.string
            }) {
                if case .task(id, let file) = DAVPath(href),
                    let task = list.calendar.tasks.resource(file)
                {
                    try answer.add(href, request.properties(of: task))
                } else {
                    answer.add(missing: href)
                }
            }
        case .dav("sync-collection"):
            try await addChanges(of: list, askedBy: body, to: &answer, request)
        default: throw Self.unsupportedReport
        }
        return answer.response
    }

    private func addChanges(
        of list: Calendars.Found, askedBy body: XMLElement, to answer: inout Multistatus,
        _ request: DAVRequest
    ) async throws {
        let tasks = list.calendar.tasks
        let token = Text(body[.dav("sync-token")]?.text ?? "").trimmed
        if token.isEmpty { await RequestExecutor.add(weight: list.calendar.bytes) }
        let changes =
            token.isEmpty
            ? (changed: tasks.resources, removed: [])
            : try await calendars.changes(of: tasks, since: token, for: request.caller)
        guard let (changed, removed) = changes else {
            throw DAVError(
                .forbidden, "It is not known what has changed since. Ask again without a token.",
                .dav("valid-sync-token"))
        }
        let limit = body[.dav("limit")]?[.dav("nresults")].flatMap { Text($0.text).trimmed.integer }
        guard changed.count + removed.count <= limit ?? .max else {
            throw DAVError(
                .init(code: 507), "A list is not sent in parts. Ask without a limit.",
                .dav("number-of-matches-within-limits"))
        }
        for task in changed {
            try answer.add(
                request.href(.task(list.id, file: task.file)), request.properties(of: task))
        }
        for file in removed { answer.add(missing: request.href(.task(list.id, file: file))) }
        answer.add(syncToken: tasks.syncToken.text)
    }

    private func addTasks(
        of list: Calendars.Found, to answer: inout Multistatus, _ request: DAVRequest,
        where isWanted: (TaskResource) -> Bool = { _ in true }
    ) async throws {
        await RequestExecutor.add(weight: list.calendar.bytes)
        for task in list.calendar.tasks.resources where isWanted(task) {
            try answer.add(
                request.href(.task(list.id, file: task.file)), request.properties(of: task))
        }
    }
}
