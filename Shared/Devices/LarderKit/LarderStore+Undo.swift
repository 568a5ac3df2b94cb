internal import ListCommands
internal import ReplicaStore
internal import Synchronization

extension LarderStore {
    /// Takes back the last edit of items or products that was made with this store, and leaves what
    /// others have changed since. The last 100 edits are kept, in memory.
    ///
    /// - Returns: false if there is no such edit, or others have left nothing of it.
    @discardableResult
    public func undo() async throws(LarderError) -> Bool { try await revert(isRedo: false) }

    /// Takes back the last ``undo()``, unless there has been an edit since.
    @discardableResult
    public func redo() async throws(LarderError) -> Bool { try await revert(isRedo: true) }

    private func revert(isRedo: Bool) async throws(LarderError) -> Bool {
        guard let step = history.pop(isRedo: isRedo) else { return false }
        do {
            let inverse = try await replica.edit { try $0.undo(step, isRedo: isRedo) }
            history.push(inverse, isRedo: !isRedo)
            return !inverse.isEmpty
        } catch {
            // A step that is refused for good must not block those before it.
            let failure = LarderError(error)
            if failure.kind != .refused { history.push(step, isRedo: isRedo) }
            throw failure
        }
    }
}

final class UndoHistory: Sendable {
    private static let stepsMax = 100
    private let stacks = Mutex<(undo: [UndoStep], redo: [UndoStep])>(([], []))

    func add(_ step: UndoStep) {
        guard !step.isEmpty else { return }
        stacks.withLock { $0 = ($0.undo.suffix(Self.stepsMax - 1) + [step], []) }
    }

    func push(_ step: UndoStep, isRedo: Bool) {
        guard !step.isEmpty else { return }
        stacks.withLock { isRedo ? $0.redo.append(step) : $0.undo.append(step) }
    }

    func pop(isRedo: Bool) -> UndoStep? {
        stacks.withLock { isRedo ? $0.redo.popLast() : $0.undo.popLast() }
    }
}
