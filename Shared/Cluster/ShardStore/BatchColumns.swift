internal import ListCRDT
internal import Postgres
internal import Ring

/// The keys of entries as three array parameters: documents, collections, ids.
struct PlaceColumns {
    let parameters: [PostgresParameter]

    init(_ places: [ApplyPlan.EntryPlace]) {
        parameters = [
            .bytesArray(places.map(\.document.bytes)),
            .smallintArray(places.map { Int16($0.key.collection.rawValue) }),
            .bytesArray(places.map(\.key.id.bytes)),
        ]
    }
}

/// The statements that write the rows of a batch. Rows are passed as array parameters, so their
/// number does not change the number of statements.
struct BatchColumns {
    let steps: [(Statement, [PostgresParameter])]

    init(_ plan: ApplyPlan) {
        steps =
            Self.documents(plan) + Self.entries(plan)
            + Self.log(plan.operations, ShardStatements.addOperations)
            + Self.log(plan.returned, ShardStatements.addReturned)
    }

    private static func documents(_ plan: ApplyPlan) -> [(Statement, [PostgresParameter])] {
        let rows = plan.touchedDocuments.compactMap { id in plan.versions[id].map { (id, $0) } }
        let fresh = rows.filter { !plan.hadRow($0.0) }
        let known = fresh.isEmpty ? rows : rows.filter { plan.hadRow($0.0) }
        var steps: [(Statement, [PostgresParameter])] = []
        if !known.isEmpty {
            let columns = [known.map(\.0.bytes), known.map { $0.1.context.encoded() }]
            let numbers: [PostgresParameter] = [
                .intArray(known.map { Int64($0.1.weight) }),
                .intArray(known.map { Int64($0.1.unlistedWeight) }), .int(Int64(known.count)),
            ]
            steps.append(
                (ShardStatements.changeDocuments, columns.map { .bytesArray($0) } + numbers))
        }
        if !fresh.isEmpty {
            steps.append(
                (
                    ShardStatements.addDocuments,
                    [
                        .bytesArray(fresh.map(\.0.bytes)),
                        .smallintArray(fresh.map { Int16($0.1.kind.rawValue) }),
                        .smallintArray(fresh.map { Int16(Partition(of: $0.0).number) }),
                        .bytesArray(fresh.map { $0.1.context.encoded() }),
                        .intArray(fresh.map { Int64($0.1.weight) }),
                        .intArray(fresh.map { Int64($0.1.unlistedWeight) }),
                    ]
                ))
        }
        return steps
    }

    private static func entries(_ plan: ApplyPlan) -> [(Statement, [PostgresParameter])] {
        var (known, fresh, gone):
            ([ApplyPlan.EntryPlace], [ApplyPlan.EntryPlace], [ApplyPlan.EntryPlace]) = (
                [], [], []
            )
        for place in plan.touchedEntries {
            if plan.entries[place]?.isEmpty == false {
                if plan.hadRow(place) { known.append(place) } else { fresh.append(place) }
            } else if plan.hadRow(place) {
                gone.append(place)
            }
        }
        func leftAt(_ place: ApplyPlan.EntryPlace) -> Int64 {
            guard let time = plan.entries[place]?.leftMilliseconds(at: place.key),
                plan.versions[place.document]?.kind == .list
            else { return -1 }
            return Int64(clamping: time)
        }
        func states(_ places: [ApplyPlan.EntryPlace]) -> [PostgresParameter] {
            PlaceColumns(places).parameters + [
                .bytesArray(places.map { plan.entries[$0]?.encoded() ?? [] }),
                .intArray(places.map(leftAt)),
            ]
        }
        var steps: [(Statement, [PostgresParameter])] = []
        if !known.isEmpty {
            steps.append(
                (ShardStatements.changeEntries, states(known) + [.int(Int64(known.count))]))
        }
        if !fresh.isEmpty { steps.append((ShardStatements.addEntries, states(fresh))) }
        if !gone.isEmpty {
            steps.append((ShardStatements.dropEntries, PlaceColumns(gone).parameters))
        }
        return steps
    }

    private static func log(
        _ rows: [(document: DocumentID, operation: LoggedOperation)], _ statement: Statement
    ) -> [(Statement, [PostgresParameter])] {
        if rows.isEmpty { return [] }
        let columns: [PostgresParameter] = [
            .bytesArray(rows.map(\.document.bytes)),
            .intArray(rows.map { Int64(bitPattern: $0.operation.dot.replica.rawValue) }),
            .intArray(rows.map { Int64(bitPattern: $0.operation.dot.counter) }),
            .smallintArray(rows.map { Int16($0.operation.key.collection.rawValue) }),
            .bytesArray(rows.map(\.operation.key.id.bytes)),
            .intArray(rows.map { Int64(bitPattern: $0.operation.delta.latestStamp?.time ?? 0) }),
            .bytesArray(rows.map(\.operation.author.bytes)),
            .intArray(rows.map { Int64(bitPattern: $0.operation.atMilliseconds) }),
            .bytesArray(rows.map { $0.operation.encodedDelta }),
        ]
        return [(statement, columns)]
    }
}
