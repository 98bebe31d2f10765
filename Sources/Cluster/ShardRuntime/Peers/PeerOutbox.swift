/// The queue of messages to send to one peer. It is a plain value, so that it can be tested in
/// isolation.
///
/// Invariants: messages leave in FIFO order. `bytes` is the total size of the queued messages, and
/// never exceeds `outboxBytesMax + outboxReserveBytes`.
package struct PeerOutbox {
    private var messages: [[UInt8]] = []
    private var start = 0
    /// The total size of the queued messages.
    package private(set) var bytes = 0
    /// The total number of messages dropped.
    package private(set) var dropped: UInt64 = 0

    package var isEmpty: Bool { start == messages.count }

    /// Queues an encoded message. If the outbox is full, counts the message as dropped and returns
    /// false. `isBulk` marks a message with log entries, which must not use the capacity reserved
    /// for heartbeats and other small messages.
    @discardableResult
    package mutating func add(_ message: [UInt8], isBulk: Bool) -> Bool {
        let limit = PeerLimits.outboxBytesMax + (isBulk ? 0 : PeerLimits.outboxReserveBytes)
        guard bytes + message.count <= limit else {
            dropped += 1
            return false
        }
        messages.append(message)
        bytes += message.count
        return true
    }

    /// Dequeues as many messages as fit in a frame, but at least one, and returns the frame.
    /// Returns nil if the outbox is empty.
    mutating func takeFrame() -> [UInt8]? {
        guard !isEmpty else { return nil }
        var end = start
        var size = 0
        while end < messages.count {
            let next = messages[end].count
            guard end == start || size + next <= PeerLimits.frameBytesMax else { break }
            size += next
            end += 1
        }
        let frame = PeerBatch.frame(messages[start..<end])
        start = end
        bytes -= size
        assert(bytes >= 0)
        if isEmpty {
            messages.removeAll(keepingCapacity: true)
            start = 0
        } else if start > 1_024 {
            messages.removeFirst(start)
            start = 0
        }
        return frame
    }

    /// Drops all queued messages because the peer is unreachable. Raft will resend what it needs.
    mutating func clear() {
        dropped += UInt64(messages.count - start)
        messages = []
        start = 0
        bytes = 0
    }
}
