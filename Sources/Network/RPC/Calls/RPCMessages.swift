import NIOCore
import Synchronization

/// An event on an incoming stream. Events arrive in order, and the last one is `end` or `failed`.
package enum RPCInbound: Sendable {
    case message([UInt8])
    /// The peer has finished sending.
    case end
    /// The call was aborted, or the server returned an error.
    case failed(RPCStatus)
}

/// The incoming messages of a streaming call. Only one reader is allowed.
///
/// The peer gets flow-control credit as messages are consumed. A slow reader therefore slows the
/// sender, and at most one stream window plus one message is buffered.
package struct RPCMessages: AsyncSequence, Sendable {
    /// One message's bytes.
    package typealias Element = [UInt8]
    package typealias Failure = RPCStatus

    package let inbox: RPCInbox
    /// Keeps the call alive while it is read.
    let owner: (any AnyObject & Sendable)?

    package init(inbox: RPCInbox, owner: (any AnyObject & Sendable)?) {
        (self.inbox, self.owner) = (inbox, owner)
    }

    package struct AsyncIterator: AsyncIteratorProtocol {
        let inbox: RPCInbox
        let owner: (any AnyObject & Sendable)?

        /// The next message, or nil after the last.
        package mutating func next(
            isolation actor: isolated (any Actor)? = #isolation
        ) async throws(RPCStatus) -> [UInt8]? {
            try await inbox.next()
        }

        /// The next message, or nil after the last.
        package mutating func next() async throws(RPCStatus) -> [UInt8]? { try await inbox.next() }
    }

    /// Returns an iterator. A second concurrent reader fails.
    package func makeAsyncIterator() -> AsyncIterator { AsyncIterator(inbox: inbox, owner: owner) }

    /// Runs `action` on the connection's event loop for each message, and returns flow-control
    /// credit afterwards. Use this instead of iterating when waking a Task per message is too
    /// expensive.
    package func receive(_ action: @escaping @Sendable (RPCInbound) -> Void) {
        inbox.receive { [owner] inbound in withExtendedLifetime(owner) { action(inbound) } }
    }
}
