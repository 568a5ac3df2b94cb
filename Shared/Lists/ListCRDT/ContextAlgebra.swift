/// Set operations on contexts. Each costs at most O((n + m) · log(n + m)) for contexts of n and m
/// runs.
extension Context {
    private static let fewRuns = 4

    package mutating func formUnion(_ other: Context) {
        if runs.isEmpty {
            self = other
        } else if other.runs.count <= Context.fewRuns {
            for run in other.runs { insert(run) }
        } else {
            self = union(other)
        }
    }

    package func union(_ other: Context) -> Context {
        var result = Context()
        var theirs = other.runs[...]
        for run in runs {
            while let next = theirs.first, (next.replica, next.first) < (run.replica, run.first) {
                result.append(next)
                theirs.removeFirst()
            }
            result.append(run)
        }
        for run in theirs { result.append(run) }
        return result
    }

    /// Costs O(n · log m), and the runs that both have in common.
    package func subtracting(_ other: Context) -> Context {
        var result = Context()
        for run in runs {
            var rest = run
            var isSpent = false
            for cut in other.runs[other.firstIndex(reaching: run)...] {
                guard cut.replica == rest.replica, cut.first <= rest.last else { break }
                if cut.first > rest.first {
                    result.append(
                        Run(replica: rest.replica, first: rest.first, last: cut.first - 1))
                }
                isSpent = cut.last >= rest.last
                if isSpent { break }
                rest.first = cut.last + 1
            }
            if !isSpent { result.append(rest) }
        }
        return result
    }

    /// Removes the dots of `other`. Cheap if none or all of them are removed, which are the usual
    /// cases.
    package mutating func subtract(_ other: Context) {
        if isDisjoint(with: other) { return }
        self = runs.allSatisfy(other.containsWhole) ? Context() : subtracting(other)
    }

    package func intersection(_ other: Context) -> Context {
        subtracting(subtracting(other))
    }

    package func isSubset(of other: Context) -> Bool {
        runs.allSatisfy(other.containsWhole)
    }

    package func isDisjoint(with other: Context) -> Bool {
        runs.allSatisfy { run in
            let index = other.firstIndex(reaching: run)
            guard index < other.runs.count else { return true }
            let next = other.runs[index]
            return next.replica != run.replica || next.first > run.last
        }
    }

    /// The dots of one replica.
    package func dots(of replica: ReplicaID) -> Context {
        var result = Context()
        for run in runs where run.replica == replica { result.append(run) }
        return result
    }
}
