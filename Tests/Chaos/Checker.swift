package import ListCRDT

/// The final state of a list on one device or one home shard.
package struct Copy: Sendable {
    package enum Holder: Sendable, CustomStringConvertible {
        case device(Int)
        case home(String)

        package var description: String {
            switch self {
            case .device(let number): "device \(number)"
            case .home(let shard): "home \(shard)"
            }
        }

        var isHome: Bool { if case .home = self { true } else { false } }
    }

    package let holder: Holder
    package let document: Document

    package init(_ holder: Holder, _ document: Document) {
        self.holder = holder
        self.document = document
    }
}

/// Checks the final copies of a list against its history.
///
/// It checks in two ways. Each copy must equal, byte for byte, the join of all deltas ever made.
/// Since that join uses the same merge as the copies did, the visible items must also match what
/// people intended, which follows from what each had seen when editing.
package struct Checker: Sendable {
    private let history: ListHistory
    private let made: Context
    private let acknowledged: Context
    private let reference: [UInt8]
    private let fates: [(key: EntryKey, fate: ItemFate)]

    package init(_ history: ListHistory) {
        self.history = history
        made = history.beginning.union(Context(history.operations.map(\.dot)))
        acknowledged = Context(history.operations.filter { $0.acknowledgedAt != nil }.map(\.dot))
        reference = history.reference.encoded()
        let items = Dictionary(
            grouping: history.operations.filter { $0.key.collection == .items }, by: \.key)
        fates = items.sorted { $0.key < $1.key }.map { ($0.key, ItemFate(of: $0.value)) }
    }

    package func violations(of copies: [Copy]) -> [Violation] {
        lost(copies.filter(\.holder.isHome)) + copies.flatMap { violations(of: $0) }
    }

    /// Every acknowledged operation was on two home shards when it was acknowledged, and must still
    /// be on two.
    private func lost(_ homes: [Copy]) -> [Violation] {
        let contexts = homes.map { acknowledged.intersection($0.document.context) }
        var twice = Context()
        for (index, one) in contexts.enumerated() {
            for other in contexts[..<index] { twice.formUnion(one.intersection(other)) }
        }
        let lost = acknowledged.subtracting(twice)
        return homes.isEmpty || lost.isEmpty
            ? [] : [.lost(lost, holder: "of \(history.name) are on fewer than two homes")]
    }

    private func violations(of copy: Copy) -> [Violation] {
        let holder = "\(history.name) on \(copy.holder)"
        var found: [Violation] = []
        let missing = acknowledged.subtracting(copy.document.context)
        if !missing.isEmpty {
            let isHome = copy.holder.isHome
            found.append(
                isHome
                    ? .behind(missing, holder: holder)
                    : .lost(missing, holder: "are not in \(holder)"))
        }
        let invented = copy.document.context.subtracting(made)
        if !invented.isEmpty { found.append(.invented(invented, holder: holder)) }
        if copy.document.context == history.reference.context, copy.document.encoded() != reference
        {
            found.append(.differs(holder: holder))
        }
        return found
            + fates.compactMap { key, fate in fate.violation(key, in: copy.document, holder: holder)
            }
    }
}

/// What must have become of one item. It follows from the item's operations and from what the
/// author of each had seen.
struct ItemFate: Sendable {
    let isVisible: Bool
    /// The names that the item may have. Nil if it was ever deleted: then more than is known here
    /// decides which values survive.
    let names: Set<String>?
    let checks: Set<Bool>
    let acquired: Int64

    init(of operations: [Operation]) {
        let past = Self.past(of: operations)
        let removals = operations.indices.filter { operations[$0].act.removes }
        let gone = removals.reduce(into: Set<Int>()) { $0.formUnion(past[$1]) }
        isVisible = operations.indices.contains {
            !operations[$0].act.removes && !gone.contains($0)
        }
        // The operations that no other one among them overrules.
        func latest(of some: [Int]) -> [Int] {
            some.filter { one in
                !some.contains {
                    past[$0].contains(one)
                        && !operations[$0].concurrent.contains(operations[one].dot)
                }
            }
        }
        let namers = operations.indices.filter { operations[$0].act.setsName != nil }
        names =
            operations.contains { $0.act == .delete }
            ? nil : Set(latest(of: namers).compactMap { operations[$0].act.setsName })
        let checkers = operations.indices.filter {
            if case .check = operations[$0].act { true } else { false }
        }
        checks = Set(
            latest(of: checkers).map {
                if case .check(let isChecked) = operations[$0].act { isChecked } else { false }
            })
        acquired = operations.reduce(0) {
            if case .acquire(let amount) = $1.act { $0 + amount } else { $0 }
        }
    }

    /// For each operation, all earlier ones that its author had seen, directly or through others.
    private static func past(of operations: [Operation]) -> [Set<Int>] {
        let seen = operations.map { later in
            operations.indices.filter { later.seen.contains(operations[$0].dot) }
        }
        var known: [Int: Set<Int>] = [:]
        func past(of later: Int) -> Set<Int> {
            if let past = known[later] { return past }
            // The last ones usually have seen most of the others.
            let all = seen[later].reversed().reduce(into: Set<Int>()) { all, earlier in
                if all.insert(earlier).inserted { all.formUnion(past(of: earlier)) }
            }
            known[later] = all
            return all
        }
        return operations.indices.map(past)
    }

    func violation(_ key: EntryKey, in document: Document, holder: String) -> Violation? {
        guard let item = document.item(key.id) else {
            return isVisible ? .vanished(key, holder: holder) : nil
        }
        guard isVisible else { return .cameBack(key, holder: holder) }
        guard let names else { return nil }
        if !names.contains(item.name) {
            return .wrongValue(key, "named \(item.name)", holder: holder)
        }
        if !(checks.isEmpty ? [false] : checks).contains(item.checked) {
            return .wrongValue(key, "checked \(item.checked)", holder: holder)
        }
        if item.quantity?.acquired ?? 0 != acquired {
            return .wrongValue(
                key, "acquired \(item.quantity?.acquired ?? 0), not \(acquired)", holder: holder)
        }
        return nil
    }
}
