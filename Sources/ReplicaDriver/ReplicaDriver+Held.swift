import ClusterPrimitives
import RaftCore

/// Delays messages and writes that carry only a new commit index by up to one tick, so that the
/// next append can carry the index instead.
///
/// Otherwise each commit causes an extra message, response and write per replica, which no caller
/// waits for. With one command in flight, that was half of a group's messages and work.
///
/// Correctness must never depend on delayed data. A delayed or replaced message is equivalent to
/// network loss, and an unwritten commit index is equivalent to one lost in a crash.
extension ReplicaDriver {
    /// Returns the messages to send now. Empty appends are held back, unless a follower read is
    /// waiting for the commit index.
    mutating func holdNotices(of messages: [Message]) -> [Message] {
        guard limits.noticesAreHeld, !noticesAreAwaited else { return messages }
        guard messages.contains(where: { $0.kind == .append }) else { return messages }
        var now: [Message] = []
        now.reserveCapacity(messages.count)
        for message in messages {
            if message.kind == .append {
                // This append supersedes any held append for the same follower.
                notices.removeAll { $0.to == message.to }
                if message.entries.isEmpty {
                    notices.append(message)
                    continue
                }
            }
            now.append(message)
        }
        return now
    }

    /// Sends the delayed commit index updates now, and delays no others until the next tick. A read
    /// on another replica is about to need the commit index.
    mutating func awaitNotices() {
        noticesAreAwaited = true
        sendNotices()
    }

    /// Sends the delayed commit index updates and writes the pending commit index to the log.
    /// Called on every tick.
    mutating func tellHeld() {
        noticesAreAwaited = false
        sendNotices()
        guard let state = takeUnwritten() else { return }
        ports.write(
            ReplicaWrite(group: group, hardState: state, entries: [], needsReceipt: false)
        )
    }

    private mutating func sendNotices() {
        guard !notices.isEmpty else { return }
        let held = notices
        notices = []
        let status = raft.brief
        // Drop the held messages if this replica no longer leads in their term.
        guard status.role == .leader, held[0].term == status.term else { return }
        ports.send(held)
    }

    /// Returns and clears the hard state that has not been written to the log yet.
    mutating func takeUnwritten() -> HardState? {
        defer { unwritten = nil }
        return unwritten
    }
}
