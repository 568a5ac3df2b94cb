internal import Synchronization

extension Array where Element: Sendable {
    /// Transforms all elements, at most `atOnce` at a time, and returns the results in order. A
    /// single element needs no task of its own.
    package func concurrentMap<Output: Sendable>(
        atOnce: Int, _ transform: @escaping @Sendable (Element) async -> Output
    ) async -> [Output] {
        if count == 1 { return [await transform(self[0])] }
        return await withTaskGroup(of: (Int, Output).self) { group in
            var results = [Output?](repeating: nil, count: count)
            var rest = enumerated().makeIterator()
            for _ in 0..<Swift.min(atOnce, count) {
                if let (index, element) = rest.next() {
                    group.addTask { (index, await transform(element)) }
                }
            }
            while let (index, output) = await group.next() {
                results[index] = output
                if let (index, element) = rest.next() {
                    group.addTask { (index, await transform(element)) }
                }
            }
            return results.compactMap(\.self)
        }
    }

    /// The same for work that may fail. Throws the first error.
    package func concurrentTryMap<Output: Sendable>(
        atOnce: Int, _ transform: @escaping @Sendable (Element) async throws -> Output
    ) async throws -> [Output] {
        // Each further element could take as long to fail as the first.
        let failure = Mutex<(any Error)?>(nil)
        let outputs = await concurrentMap(atOnce: atOnce) { element -> Output? in
            if failure.withLock({ $0 != nil }) { return nil }
            do { return try await transform(element) } catch {
                failure.withLock { $0 = $0 ?? error }
                return nil
            }
        }
        if let error = failure.withLock({ $0 }) { throw error }
        return outputs.compactMap(\.self)
    }
}
