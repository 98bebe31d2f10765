import CNghttp2

/// Limits flow-control credit while a connection buffers too much received data.
///
/// Above `HTTP2Limits.inboundHeldBytesMax`, only one stream at a time gets credit, for one message.
/// Withholding all credit would deadlock, because no partial message could complete and free its
/// buffer. Streams take turns so that a busy stream can't starve the others.
extension HTTP2Handler {
    /// Sends a stream's flow-control credit to the peer, or withholds it until the stream's turn.
    func passCredit(to stream: HTTP2Stream) {
        if heldBytes > limits.inboundHeldBytesMax {
            guard isCreditFree(for: stream.id) else {
                hasWithheldCredit = true
                return
            }
            creditHolder = stream.id
        }
        let credit = stream.withheldCredit
        stream.withheldCredit = 0
        guard let session, credit > 0 else { return }
        nghttp2_session_consume_stream(session, stream.id, credit)
        scheduleFlush()
    }

    private func isCreditFree(for id: Int32) -> Bool {
        guard let holder = creditHolder, holder != id, let stream = streams[holder] else {
            return true
        }
        return stream.heldBytes == 0
    }

    /// Lets the next waiting stream get flow-control credit, if it is currently the turn of stream
    /// `id`. Called when that stream has received a complete message.
    func yieldCredit(_ id: Int32) {
        guard creditHolder == id else { return }
        creditHolder = nil
        lastCreditHolder = id
        if hasWithheldCredit { passWithheldCredit() }
    }

    /// Sends withheld flow-control credit to the waiting streams in round-robin order, as far as
    /// the buffer limit allows. Called when buffered bytes are freed or a stream's turn ends.
    func passWithheldCredit() {
        let waiting = streams.values.filter { $0.withheldCredit > 0 }.sorted { $0.id < $1.id }
        let later = waiting.filter { $0.id > lastCreditHolder }
        let earlier = waiting.filter { $0.id <= lastCreditHolder }
        hasWithheldCredit = false
        for stream in later + earlier { passCredit(to: stream) }
    }
}
