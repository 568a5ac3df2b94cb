import LarderKit

/// Puts off, skips and starts again in new lists, and prints what it reads after each step.
struct ChoreTour {
    let store: LarderStore

    func run() async throws(LarderError) {
        try await chores()
        try await packing()
    }

    func showDates(_ step: String, _ list: LarderStore.List.ID) async throws(LarderError) {
        for row in try await store.rows(of: list) {
            let rule: String? = row.rule
            let parts: [String?] = [row.name, row.due, row.time, rule]
            print("\(step): \(parts.compactMap { $0 }.joined(separator: " "))")
        }
    }

    func showTicks(_ step: String, _ list: LarderStore.List.ID) async throws(LarderError) {
        for row in try await store.rows(of: list) {
            print("\(step): \(row.name) \(row.isDone ? "done" : "open")")
        }
    }

    func chores() async throws(LarderError) {
        let list = try await store.makeList(named: "Chores", kind: .tasks)
        try await store.add("bins 9 June 2099 every week", to: list)
        try await showDates("added", list)
        try await store.postpone(store.rows(of: list)[0], to: "2099-06-10")
        try await showDates("put off", list)
        try await store.postpone(store.rows(of: list)[0], to: "2099-06-11", at: "16:30")
        try await showDates("put off to a time", list)
        try await store.skip(store.rows(of: list)[0])
        try await showDates("skipped", list)
    }

    func packing() async throws(LarderError) {
        let list = try await store.makeList(named: "Trip", kind: .packing)
        try await store.add("hat", to: list)
        try await store.check(store.rows(of: list)[0])
        try await showTicks("packed", list)
        try await store.startAgain(list)
        try await showTicks("started again", list)
    }
}
