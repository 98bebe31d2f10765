import HTTP2Transport

/// gRPC message framing: a compression flag, a four-byte length, then the message.
package enum MessageFrame {
    package static let prefixBytes = 5
    /// A message up to this size is copied into the same buffer as its length prefix. Copying is
    /// cheaper than queueing two buffers.
    private static let joinedBytesMax = 16_384

    /// Adds the gRPC prefix to a message. A small message is copied into `first`, after the prefix.
    /// A large one is returned separately as `second`.
    static func pieces(_ message: [UInt8]) -> (first: [UInt8], second: [UInt8]?) {
        precondition(message.count <= Int(UInt32.max), "a length has four bytes")
        let joins = message.count <= joinedBytesMax
        let first = [UInt8](
            unsafeUninitializedCapacity: prefixBytes + (joins ? message.count : 0)
        ) { memory, count in
            let length = UInt32(message.count)
            memory[0] = 0
            memory[1] = UInt8(truncatingIfNeeded: length >> 24)
            memory[2] = UInt8(truncatingIfNeeded: length >> 16)
            memory[3] = UInt8(truncatingIfNeeded: length >> 8)
            memory[4] = UInt8(truncatingIfNeeded: length)
            count = prefixBytes
            if joins, !message.isEmpty {
                message.withUnsafeBytes { source in
                    UnsafeMutableRawBufferPointer(
                        rebasing: UnsafeMutableRawBufferPointer(memory)[prefixBytes...]
                    ).copyMemory(from: source)
                }
                count += message.count
            }
        }
        return (first, joins ? nil : message)
    }

    /// Queues one message on a stream.
    package static func write(_ message: [UInt8], to stream: HTTP2Stream) throws(TransportError) {
        let (first, second) = pieces(message)
        try stream.write(first, startsMessage: true)
        if let second { try stream.write(second, startsMessage: false) }
    }
}

/// Splits a body into gRPC messages. It buffers at most one partial message.
///
/// Invariant: memory use grows with the bytes received, not with the declared length.
package struct MessageDeframer: Sendable {
    private let messageBytesMax: Int
    private var prefix: [UInt8] = []
    /// The declared length of the partial message.
    package private(set) var expected: Int?
    private var message: [UInt8] = []

    package init(messageBytesMax: Int) { self.messageBytesMax = messageBytesMax }

    /// True if no partial message is buffered, so that the body may end here.
    package var isAtBoundary: Bool { expected == nil && prefix.isEmpty }

    /// Appends bytes and calls `deliver` for each completed message.
    ///
    /// - Throws: RESOURCE_EXHAUSTED if a message is too long. INTERNAL if a flag is unknown or a
    ///   message is compressed, because compression is never negotiated.
    package mutating func append(
        _ bytes: UnsafeRawBufferPointer,
        _ deliver: ([UInt8]) -> Void
    ) throws(RPCStatus) {
        var rest = bytes[...]
        while !rest.isEmpty {
            if expected == nil {
                let count = min(MessageFrame.prefixBytes - prefix.count, rest.count)
                prefix.append(contentsOf: rest.prefix(count))
                rest = rest.dropFirst(count)
                guard prefix.count == MessageFrame.prefixBytes else { return }
                try readPrefix()
            }
            guard let length = expected else { return }
            let count = min(length - message.count, rest.count)
            message.append(contentsOf: rest.prefix(count))
            rest = rest.dropFirst(count)
            guard message.count == length else { return }
            let whole = message
            message = []
            expected = nil
            deliver(whole)
        }
        assert(message.count <= messageBytesMax)
    }

    private mutating func readPrefix() throws(RPCStatus) {
        let length = prefix[1...].reduce(0) { $0 << 8 | Int($1) }
        let flag = prefix[0]
        prefix.removeAll(keepingCapacity: true)
        guard flag == 0 else {
            throw RPCStatus(
                .internalError,
                flag == 1 ? "a compressed message without an agreed encoding" : "bad frame flag"
            )
        }
        guard length <= messageBytesMax else {
            throw RPCStatus(
                .resourceExhausted,
                "a message of \(length) bytes; the limit is \(messageBytesMax)"
            )
        }
        expected = length
        message.reserveCapacity(min(length, 65_536))
    }
}
