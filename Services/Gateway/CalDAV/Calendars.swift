internal import Accounts
internal import CalDAVTasks
internal import Foundation
internal import GatewayDocuments
internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import ListFiles
internal import Observability
internal import PlainText
internal import Ring
internal import Synchronization
internal import TimeZones

/// One state of a list.
final class RenderedCalendar: Sendable {
    let tasks: TaskList
    let name: String
    let isTrashed: Bool
    /// About the memory that it takes.
    let bytes: Int

    init(_ tasks: TaskList, weight: Int) {
        let head = tasks.document.entries[.head]?.shown
        self.tasks = tasks
        name = head?[.name]?.text ?? ""
        isTrashed = head?[.trashed]?.truth == true
        bytes = 1 << 10 + 3 * weight + tasks.bytes
    }
}

/// Reads lists as calendars. Each read asks the shards for the members and the version, and renders only what is new.
final class Calendars: Sendable {
    typealias Found = (id: DocumentID, calendar: RenderedCalendar, canEdit: Bool)

    private struct Key: Hashable {
        let list: DocumentID
        let zone: String?
    }

    private typealias Cached = (calendar: RenderedCalendar, usedMilliseconds: UInt64)

    private static let bytesMax = 64 << 20

    let library: Library
    private let cache = Mutex<[Key: Cached]>([:])

    init(_ library: Library) { self.library = library }

    /// Nil if the list is in the trash, or is not the caller's.
    func find(_ id: DocumentID, for request: DAVRequest) async throws -> Found? {
        let caller = request.caller
        var reading = try await library.read(id, .list, .access, trace: caller.trace)
        guard reading.document.role(of: caller) != nil else { return nil }
        var calendar = cached(id, for: request)
        if calendar?.tasks.document.context != reading.context
            || calendar?.tasks.today != request.today
        {
            reading = try await library.whole(id, trace: caller.trace)
            await RequestExecutor.add(weight: 2 * reading.weight)
            calendar = render(id, reading, for: request)
        }
        guard let calendar, !calendar.isTrashed, let role = reading.document.role(of: caller) else {
            return nil
        }
        return (id, calendar, role.canEdit && !caller.isReadOnly)
    }

    /// Some earlier state of the list, which nobody may be shown.
    func cached(_ id: DocumentID, for request: DAVRequest) -> RenderedCalendar? {
        let key = Key(list: id, zone: request.zone?.name)
        return cache.withLock { cache in
            cache[key]?.usedMilliseconds = library.now()
            return cache[key]?.calendar
        }
    }

    /// - Parameter reading: all of the list.
    func render(_ id: DocumentID, _ reading: DocumentReading, for request: DAVRequest)
        -> RenderedCalendar
    {
        var tasks =
            cached(id, for: request)?.tasks
            ?? TaskList(id, Document(kind: .list), today: request.today, zone: request.zone)
        tasks.update(to: reading.document, today: request.today)
        let calendar = RenderedCalendar(tasks, weight: reading.weight)
        keep((calendar, library.now()), Key(list: id, zone: request.zone?.name))
        return calendar
    }

    /// Describes the lists of the caller's agenda. Throws if one cannot be read, because clients delete a list that is left out.
    func map<Output: Sendable>(
        for request: DAVRequest, _ describe: @escaping @Sendable (Found) -> Output
    ) async throws -> [Output] {
        let shelf = try await library.whole(
            .shelfDocument(request.caller.user), .shelf, trace: request.caller.trace)
        let lists = shelf.document.entries.filter { key, entry in
            key.collection == .items && request.caller.covers(key.id) && Self.isInUse(entry.shown)
        }
        let described = try await lists.map(\.key.id).concurrentTryMap(
            atOnce: GatewayLimits.readsAtOnceMax
        ) { [self] list in
            try await find(list, for: request).map { [describe($0)] } ?? []
        }
        return described.flatMap(\.self)
    }

    /// Reads something of a list, and meanwhile its place on the caller's shelf. Throws `notFound` if it is
    /// archived or a template: Tasks.org keeps a list that the listing leaves out, unless its address is gone too.
    func ifInUse<Output>(_ list: DocumentID, by caller: Caller, read: () async throws -> Output)
        async throws -> Output
    {
        let key = EntryKey(.items, list)
        async let shelf = library.read(
            .shelfDocument(caller.user), .shelf, .entries([key]), trace: caller.trace)
        let output = try await read()
        guard Self.isInUse(try await shelf.document.entries[key]?.shown) else {
            throw TodoError.notFound
        }
        return output
    }

    /// - Parameter place: what the shelf says about a list. A new one may not be on it yet.
    private static func isInUse(_ place: Fields?) -> Bool {
        Agenda.includes(
            trashed: false, archived: place?[.archived]?.truth == true,
            template: place?[.template]?.truth == true)
    }

    private func keep(_ new: Cached, _ key: Key) {
        // They are freed outside the lock, which the event loop needs.
        _ = cache.withLock { cache in
            var evicted = [cache.removeValue(forKey: key)]
            var bytes = cache.values.reduce(new.calendar.bytes) { $0 + $1.calendar.bytes }
            if bytes > Self.bytesMax {
                for (key, old) in cache.sorted(by: {
                    $0.value.usedMilliseconds < $1.value.usedMilliseconds
                }) where bytes > Self.bytesMax * 3 / 4 {
                    bytes -= old.calendar.bytes
                    evicted.append(cache.removeValue(forKey: key))
                }
            }
            cache[key] = new
            return evicted
        }
    }
}
