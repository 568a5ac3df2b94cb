/// The contents of a version: registers and counters by field number. Merging them is commutative,
/// associative and idempotent.
package struct Fields: Hashable, Sendable {
    package struct Slot<Content: Hashable & Sendable>: Hashable, Sendable {
        package let field: Field
        package internal(set) var content: Content
    }

    /// Decoding refuses versions with more fields than this.
    package static let countMax = 256

    /// Sorted by field.
    package internal(set) var registers: [Slot<Register>] = []
    /// Sorted by field.
    package internal(set) var counters: [Slot<Counter>] = []

    package init() {}

    init(joining given: [Fields]) {
        self.init()
        let versions = Self.withComparableAmounts(given)
        for version in versions {
            if version.isDeparture {
                self = version
                return
            }
            merge(version)
        }
        reconcileAmounts(of: versions)
        reconcileOccurrences(of: versions)
        uniteVisitedLists(of: versions)
    }

    package var isEmpty: Bool { registers.isEmpty && counters.isEmpty }

    package subscript(field: Field) -> Value? {
        register(field)?.value
    }

    package func register(_ field: Field) -> Register? {
        registers.first { $0.field == field }?.content
    }

    package func counter(_ field: Field) -> Counter? {
        counters.first { $0.field == field }?.content
    }

    package var latestStamp: Stamp? {
        let registered = registers.lazy.map { $0.content.stamp }.max()
        let counted = counters.lazy.map { $0.content.epoch }.max()
        guard let registered, let counted else { return registered ?? counted }
        return max(registered, counted)
    }

    /// About how much memory it takes.
    var memoryBytes: Int {
        let registered = registers.reduce(0) { $0 + 64 + $1.content.value.memoryBytes }
        return counters.reduce(registered) { $0 + 96 + $1.content.shares.count * 24 }
    }

    /// Returns how often equal stamps had different values, which is a sign of cloned replicas.
    @discardableResult
    package mutating func merge(_ other: Fields) -> Int {
        registers.joinSorted(other.registers) + counters.joinSorted(other.counters)
    }

    /// Applies one change of an operation with the stamp `stamp`. If an operation sets a field
    /// twice, the last change counts. A field that has a later stamp already keeps its value.
    package mutating func apply(_ change: FieldChange, stamp: Stamp) {
        switch change {
        case .set(let field, let value):
            let register = Register(stamp: stamp, value: value)
            if field == .withdrawn, stamp >= self.register(field)?.stamp ?? .zero {
                showAmount(withoutShare: value == .bool(true), by: [self])
            }
            registers.put(Slot(field: field, content: register)) { $0.content.stamp == stamp }
            if field == .progress { endStoredSummary(before: stamp) }
        case .setTarget(let field, let target):
            let counter = Counter(epoch: stamp, target: target)
            counters.put(Slot(field: field, content: counter)) { $0.content.epoch == stamp }
        case .add(let field, let amount):
            var counter = counter(field) ?? .unset
            counter.add(amount, by: stamp.replica)
            counters.put(Slot(field: field, content: counter)) { _ in false }
        case .settle(let amount):
            var counter = quantity
            counter.add(amount, by: Self.tickReplica)
            counters.put(Slot(field: .quantity, content: counter)) { _ in false }
        case .moveTarget(let target): moveTarget(to: target, stamp: stamp)
        case .adopt(let versions):
            let adopted = versions.map { adopting($0, stamp: stamp) }
            let all = isEmpty ? adopted : [self] + adopted
            self = all.count == 1 ? all[0] : Fields(joining: all)
            apply(.set(.adopted, .null), stamp: stamp)
        case .countsNoEdit: break
        }
    }

    /// Changes a value without making it newer. A field that is not set stays so.
    mutating func replace(_ field: Field, by value: Value) {
        guard let index = registers.firstIndex(where: { $0.field == field }) else { return }
        registers[index].content.value = value
    }

    /// The same, but a field that is not set gets the oldest stamp.
    mutating func restate(_ field: Field, as value: Value) {
        guard self[field] ?? .null != value else { return }
        overwrite(field, with: Register(stamp: register(field)?.stamp ?? .zero, value: value))
    }

    mutating func overwrite(_ field: Field, with counter: Counter) {
        counters.put(Slot(field: field, content: counter)) { _ in true }
    }

    package mutating func overwrite(_ field: Field, with register: Register?) {
        if let register {
            registers.put(Slot(field: field, content: register)) { _ in true }
        } else if let index = registers.firstIndex(where: { $0.field == field }) {
            registers.remove(at: index)
        }
    }

    private func adopting(_ fields: Fields, stamp: Stamp) -> Fields {
        var other = fields
        // A server refuses stamps from the future, so those of a wrong clock must not travel.
        for index in other.registers.indices where other.registers[index].content.stamp > stamp {
            other.registers[index].content.stamp = stamp
        }
        for index in other.counters.indices where other.counters[index].content.epoch > stamp {
            other.counters[index].content.epoch = stamp
        }
        if self[.position] != nil { other.overwrite(.position, with: nil) }
        return other
    }
}

extension Fields.Slot: Joinable where Content: FieldContent {
    var key: Field { field }

    mutating func join(_ other: Fields.Slot<Content>) -> Int {
        content.merge(other.content)
    }
}

/// The content of a field: a register or a counter.
protocol FieldContent: Hashable, Sendable {
    mutating func merge(_ other: Self) -> Int
}

extension Register: FieldContent {}
extension Counter: FieldContent {}
