import Primitives

extension MailboxRead {
    /// The longest wait for a mailbox. One that nobody repairs must not keep cases open for ever.
    package static let waitMax = TimeSpan.days(3)
    /// A mailbox that was read this recently works, and is read again at once.
    package static let workingAge = TimeSpan.seconds(60)
}

extension [MailboxRead] {
    /// Returns the time up to which a queue's mailboxes have been read. `orAnyWorking` adds the other
    /// queues', because the customer of a transferred case writes to the former queue's address.
    package func readAt(for queue: String, orAnyWorking: Bool, at now: Timestamp) -> Timestamp {
        var awaited = filter { $0.queue.rawValue.hasSameBytes(as: queue) }
        if orAnyWorking {
            let isWithout = awaited.isEmpty
            awaited += filter { isWithout || $0.at + MailboxRead.workingAge > now }
        }
        return awaited.map(\.at).min() ?? .distantFuture
    }
}
