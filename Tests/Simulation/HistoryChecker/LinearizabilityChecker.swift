/// The result of a linearizability check.
package enum Verdict: Equatable, Sendable {
    /// A sequential order exists that produces all responses, with each operation taking effect
    /// between its request and its response.
    case linearizable
    /// No valid order exists. `explained` holds the history indexes of the longest valid partial
    /// order.
    case violated(explained: [Int])
    /// The checker gave up after `steps` steps. This counts as a failure.
    case undecided(steps: Int)
}

/// Decides whether the history of one object is linearizable.
///
/// Uses the search of Wing and Gong (1993) with Lowe's memoization (2017). It picks an operation
/// that started before any remaining operation returned, checks that the model allows its output,
/// and continues from there. It never revisits the same set of linearized operations with the same
/// state.
///
/// An operation with an unknown outcome may take effect at any time after its request, or never.
///
/// Two rules prune the search without changing the result. A completed operation that never changes
/// state (a read or a refusal) is placed as early as possible. An operation with an unknown outcome
/// is skipped while it would change nothing.
package struct LinearizabilityChecker<Model: SequentialModel> {
    package typealias Step = Operation<Model.Input, Model.Output>

    private let model: Model
    private let stepsMax: Int

    /// - Parameters:
    ///   - model: the specification of the object.
    ///   - stepsMax: the number of operations to try before giving up.
    package init(_ model: Model, stepsMax: Int = 1_000_000) {
        self.model = model
        self.stepsMax = stepsMax
    }

    private struct Seen: Hashable {
        let explained: Explained
        let state: Model.State
    }

    /// One level of the backtracking search: the operation chosen last and the next candidate to
    /// try.
    private struct Level {
        let state: Model.State
        let candidates: [Int]
        var next = 0
        var taken: Int?
    }

    /// Searches for a valid sequential order of the history.
    package func check(_ history: [Step]) -> Verdict {
        // Sort by request time, then by index, so that the order of candidates is deterministic.
        let order = history.indices.sorted {
            (history[$0].invokedAt, $0) < (history[$1].invokedAt, $1)
        }
        let steps = order.map { history[$0] }
        let mustExplain = steps.count { $0.returnedAt != nil }
        var explained = Explained(count: steps.count)
        var path: [Int] = []
        var best: [Int] = []
        var known = 0
        var tried = 0
        var seen: Set<Seen> = []
        var levels = [level(model.initial, steps, explained)]
        if mustExplain == 0 { return .linearizable }
        while var level = levels.popLast() {
            if let taken = level.taken {
                // Backtrack: the previous choice was a dead end.
                level.taken = nil
                explained.remove(taken)
                path.removeLast()
                if steps[taken].returnedAt != nil { known -= 1 }
            }
            guard level.next < level.candidates.count else { continue }
            let candidate = level.candidates[level.next]
            level.next += 1
            tried += 1
            guard tried <= stepsMax else { return .undecided(steps: tried) }
            let step = steps[candidate]
            guard let state = model.next(level.state, step.input, step.output) else {
                levels.append(level)
                continue
            }
            if step.returnedAt == nil, state == level.state {
                levels.append(level)
                continue
            }
            explained.insert(candidate)
            guard seen.insert(Seen(explained: explained, state: state)).inserted else {
                explained.remove(candidate)
                levels.append(level)
                continue
            }
            level.taken = candidate
            path.append(candidate)
            if step.returnedAt != nil { known += 1 }
            if path.count > best.count { best = path }
            if known == mustExplain { return .linearizable }
            levels.append(level)
            levels.append(self.level(state, steps, explained))
        }
        return .violated(explained: best.map { order[$0] }.sorted())
    }

    /// Returns the operations that the search should try next from `state`. If one of them is valid
    /// now and never changes the state, such as a read, only that one is returned: taking it first
    /// is always safe.
    private func level(_ state: Model.State, _ steps: [Step], _ explained: Explained) -> Level {
        let candidates = candidates(steps, explained)
        let idle = candidates.first { position in
            let step = steps[position]
            guard step.returnedAt != nil, let output = step.output,
                model.isIdle(step.input, output)
            else { return false }
            return model.next(state, step.input, output) != nil
        }
        return Level(state: state, candidates: idle.map { [$0] } ?? candidates)
    }

    /// Returns the operations that may come next: those that started before any remaining operation
    /// returned.
    private func candidates(_ steps: [Step], _ explained: Explained) -> [Int] {
        var firstAnswer = Int64.max
        let remaining = explained.prefixCount..<steps.count
        for index in remaining where !explained.contains(index) {
            // Stop at the first step that started after `firstAnswer`. Steps are sorted by start
            // time, so the remaining ones cannot lower `firstAnswer`.
            guard steps[index].invokedAt <= firstAnswer else { break }
            firstAnswer = min(firstAnswer, steps[index].returnedAt ?? .max)
        }
        var found: [Int] = []
        for index in remaining {
            guard steps[index].invokedAt <= firstAnswer else { break }
            if !explained.contains(index) { found.append(index) }
        }
        // Try completed operations first, because most operations with an unknown outcome never
        // took effect.
        return found.filter { steps[$0].returnedAt != nil }
            + found.filter { steps[$0].returnedAt == nil }
    }
}

/// A bit set of the indexes of linearized operations.
private struct Explained: Hashable {
    private var words: [UInt64]

    init(count: Int) { words = [UInt64](repeating: 0, count: (count + 63) / 64) }

    /// The number of operations before the first that is not linearized.
    var prefixCount: Int {
        guard let word = words.firstIndex(where: { $0 != .max }) else { return words.count * 64 }
        return word * 64 + (~words[word]).trailingZeroBitCount
    }

    func contains(_ index: Int) -> Bool { words[index / 64] & 1 << UInt64(index % 64) != 0 }

    mutating func insert(_ index: Int) { words[index / 64] |= 1 << UInt64(index % 64) }

    mutating func remove(_ index: Int) { words[index / 64] &= ~(1 << UInt64(index % 64)) }
}
