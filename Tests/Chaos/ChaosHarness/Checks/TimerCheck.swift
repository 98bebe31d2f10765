/// The data needed to check the coordinator's timers on one case that was resolved and then left
/// alone.
struct TimerHistory: Sendable {
    /// A history entry that changed the case's status. `at` is the shard's time in milliseconds.
    struct Move: Hashable, Sendable {
        var action: String
        var at: Int64
        var isSystem: Bool
    }

    /// The time at which the case was last resolved, in milliseconds on the shard's clock. It comes
    /// from the command's receipt.
    var resolvedAt: Int64
    /// When the last resolve call began, in microseconds on the harness's clock.
    var resolveBegan: Int64
    /// When the harness first saw the case closed, on the harness's clock. Nil if it did not check.
    var seenClosed: Int64?
    /// How long the case could be reopened, as configured when it was resolved, in milliseconds.
    var window: Int64
    /// How far the cluster's time may have been behind when the case was resolved, in milliseconds.
    /// See `undetectableLag`.
    var lag: Int64 = 0

    /// How early a case may appear to close, because the cluster's time may be ahead of the test's
    /// clock. The margin need only cover normal drift. The cluster uses the median of the nodes'
    /// clocks, so one wrong clock does not shift its time.
    static let aheadMillisecondsMax: Int64 = 1_000

    /// A node that restarts and sees only two clocks can rule out the one that is behind only if its
    /// logs have a later time. So it may follow a clock that has lost less than the outage lasted,
    /// until it sees the third.
    /// - Parameters:
    ///   - time: Microseconds on the harness's clock.
    ///   - faults: The faults that were injected.
    ///   - writes: The times at which writes were acknowledged, in ascending order.
    /// - Returns: How many milliseconds the cluster's time may be behind at `time`, for that reason.
    static func undetectableLag(at time: Int64, faults: [Journal.Made], writes: [Int64]) -> Int64 {
        // A clock that is corrected, or that returns, counts only after the nodes have polled it.
        let pollsMicroseconds: Int64 = 2_000_000
        let active = faults.filter { $0.from <= time && time - pollsMicroseconds <= $0.to ?? .max }
        var most: Int64 = 0
        for clock in active where clock.fault.kind.means == .clock && clock.fault.strength < 0 {
            let isThirdMissing = active.contains {
                ($0.fault.kind.mayEndNode || $0.fault.kind.means == .cuts)
                    && $0.fault.slots != clock.fault.slots
            }
            guard isThirdMissing else { continue }
            for (last, next) in zip(writes, writes.dropFirst())
            where clock.from <= next && last <= time {
                let strength = Int64(-clock.fault.strength)
                let drifted = strength * (next - clock.from) / 1_000_000
                let lost = clock.fault.kind == .clockJump ? strength : drifted
                let outage = (next - last) / 1_000
                let hasRestart = faults.contains {
                    ($0.fault.kind.stopsProcess || $0.fault.kind.mayFailDisk) && $0.from <= next
                        && $0.to ?? .max >= last
                }
                guard hasRestart, lost <= outage + aheadMillisecondsMax else { continue }
                most = max(most, min(lost, outage))
            }
        }
        return most
    }

    func violations(of id: String, moves: [Move]) -> [Violation] {
        let closes = moves.filter { $0.action == "close_by_timer" }
        let archives = moves.filter { $0.action == "archive" }
        var messages: [String] = []
        if closes.isEmpty { messages.append("it was never closed by the timer") }
        if closes.count > 1 { messages.append("it was closed \(closes.count) times") }
        if archives.isEmpty { messages.append("it was never archived") }
        if archives.count > 1 { messages.append("it was archived \(archives.count) times") }
        if let close = closes.first, close.at < resolvedAt + window {
            messages.append(
                "closed \(resolvedAt + window - close.at) ms before it was due, by the shard's time"
            )
        }
        if let close = closes.first, let archive = archives.first, archive.at < close.at {
            messages.append("archived before it was closed")
        }
        if let seenClosed {
            let waited = (seenClosed - resolveBegan) / 1_000
            if waited < window - lag - Self.aheadMillisecondsMax {
                messages.append("closed after \(waited) ms of \(window), by the harness' clock")
            }
        }
        if moves.contains(where: {
            $0.isSystem && !["close_by_timer", "archive"].contains($0.action)
        }) {
            messages.append("the coordinator did what nobody planned")
        }
        let lines =
            ["resolved at \(resolvedAt), window \(window) ms"]
            + moves.map { "\($0.at): \($0.action)\($0.isSystem ? " by the coordinator" : "")" }
        return messages.map {
            Violation(check: "timers", subject: "case \(id)", message: $0, operations: lines)
        }
    }
}
