import Primitives
import RaftCore

/// Delays messages and log writes whose only purpose is to advance the commit index. They wait up
/// to one tick, because the next append can usually carry the index instead.
///
/// Without this delay, each commit costs an extra message, response and write per replica. With one
/// command in flight, that doubles a group's messages and work.
///
/// The delay must not affect correctness. To Raft, a delayed message looks like network loss, and a
/// delayed write looks like a commit index lost in a crash.
extension ReplicaDriver {
    /// Returns the messages to send now. Delays appends that carry only a new commit index, unless
    /// a follower needs that index to serve a read.
    mutating func holdNotices(of messages: [Message]) -> [Message] {
        guard limits.noticesAreHeld, !noticesAreAwaited else { return messages }
        guard messages.contains(where: { $0.kind == .append }) else { return messages }
        var now: [Message] = []
        now.reserveCapacity(messages.count)
        for message in messages {
            if message.kind == .append {
                // Drop any delayed empty append for this follower. The new append carries the
                // commit index too.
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

    /// Sends the delayed commit index updates, and stops delaying such updates until the next tick.
    /// Called when another replica needs the commit index to serve a read.
    mutating func awaitNotices() {
        noticesAreAwaited = true
        sendNotices()
    }

    /// Sends the delayed commit index updates and writes the pending commit index to the log.
    /// Called on every tick.
    mutating func reportHeld() {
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
        // Drop the delayed messages if this replica has lost leadership since they were created.
        guard status.role == .leader, held[0].term == status.term else { return }
        ports.send(held)
    }

    /// Returns and clears the hard state that has not been written to the log yet.
    mutating func takeUnwritten() -> HardState? {
        defer { unwritten = nil }
        return unwritten
    }
}
