import HTTP2Transport

/// Manages flow-control credit for one stream's incoming bytes. Credit is returned as the reader
/// consumes messages, so unread messages stop the sender.
///
/// If no complete message is waiting, credit for a partial message is returned immediately, because
/// a message may be larger than the window. Invariant: the buffered bytes stay below one window
/// plus one message.
package struct InboundFlow {
    private var waitingMessages = 0
    private var owedCredit = 0

    package init() {}

    /// Records received bytes and the number of messages that they completed.
    package mutating func received(_ bytes: Int, completed: Int, on stream: HTTP2Stream) {
        owedCredit += bytes
        waitingMessages += completed
        if completed > 0 { stream.messageCompleted() }
        if waitingMessages == 0 { grantAll(stream) }
    }

    /// Records that the reader consumed a message.
    package mutating func taken(_ messageBytes: Int, on stream: HTTP2Stream) {
        precondition(waitingMessages > 0, "a message was taken twice")
        waitingMessages -= 1
        stream.releaseHeld(min(messageBytes + MessageFrame.prefixBytes, stream.heldBytes))
        if waitingMessages == 0 { return grantAll(stream) }
        let credit = min(messageBytes + MessageFrame.prefixBytes, owedCredit)
        owedCredit -= credit
        stream.grantCredit(credit)
    }

    private mutating func grantAll(_ stream: HTTP2Stream) {
        stream.grantCredit(owedCredit)
        owedCredit = 0
    }
}
