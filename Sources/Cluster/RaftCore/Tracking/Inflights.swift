import Primitives

/// The sliding window of unacknowledged appends sent to one follower, limited by count and by
/// bytes.
///
/// Both limits are needed: many small messages fill the receiver's queue, while a few large ones
/// fill its memory and the link.
struct Inflights: Hashable, Sendable {
    private struct Sent: Hashable {
        var last: LogIndex
        var bytes: UInt64
    }

    private var sent: [Sent] = []
    /// The start of the window in `sent`. Earlier elements have been acknowledged.
    private var head = 0
    private(set) var bytes: UInt64 = 0
    private let countMax: Int
    private let bytesMax: UInt64

    init(countMax: Int, bytesMax: UInt64) {
        precondition(countMax > 0, "a window without room would never let anything through")
        self.countMax = countMax
        self.bytesMax = bytesMax
    }

    var count: Int { sent.count - head }

    /// Whether the window is full. The last message may exceed the byte limit, because otherwise a
    /// message larger than the window could never be sent.
    var isFull: Bool { count >= countMax || bytes >= bytesMax }

    /// Records a sent message whose last entry is `last`.
    mutating func add(last: LogIndex, bytes added: UInt64) {
        assert(!isFull, "the sender asks before it sends")
        assert(count == 0 || last >= sent[sent.count - 1].last, "messages are sent in order")
        sent.append(Sent(last: last, bytes: added))
        bytes += added
    }

    /// Removes all messages up to `index`, because acknowledgements are cumulative.
    mutating func free(through index: LogIndex) {
        while head < sent.count, sent[head].last <= index {
            bytes -= sent[head].bytes
            head += 1
        }
        if head == sent.count {
            sent.removeAll(keepingCapacity: true)
            head = 0
        } else if head > 64, head * 2 > sent.count {
            sent.removeFirst(head)
            head = 0
        }
    }

    /// Empties the window.
    mutating func reset() {
        sent.removeAll()
        head = 0
        bytes = 0
    }
}
