import NIOCore

/// Forwards one direction of a connection in order, with the link's delays. While the link is cut,
/// data is buffered and delivered afterwards, as TCP retransmission would do.
///
/// A pump is confined to its channel's event loop, which it shares with the pump for the other
/// direction.
final class Pump: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    /// Reading from the sender pauses above this many buffered bytes. The limit is far above an
    /// HTTP/2 flow-control window, so the buffer itself does not slow traffic down.
    static let waitingBytesMax = 1 << 20
    /// The interval for checking whether a cut link has been restored.
    static let pollInterval = TimeAmount.milliseconds(10)

    private enum Item {
        case bytes(ByteBuffer)
        case end
    }

    private let link: Link
    private var target: (any Channel)?
    private var waiting = CircularBuffer<(due: NIODeadline, item: Item)>()
    private var waitingBytes = 0
    private var isScheduled = false
    private var isPaused = false
    private var channel: (any Channel)?

    init(_ link: Link) { self.link = link }

    /// Sets the destination channel and starts forwarding.
    func connect(to target: any Channel) {
        self.target = target
        drain()
    }

    func handlerAdded(context: ChannelHandlerContext) { channel = context.channel }

    func handlerRemoved(context: ChannelHandlerContext) { channel = nil }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = unwrapInboundIn(data)
        switch link.fate() {
        case .reset:
            reset()
        case .late(let milliseconds):
            waitingBytes += bytes.readableBytes
            append(.bytes(bytes), late: milliseconds)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        append(.end, late: 0)
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // The connection was reset. `channelInactive` forwards the close.
        context.close(promise: nil)
    }

    /// Resets the connection by closing both channels immediately. Unlike a forwarded close, this
    /// does not wait for a blocked link to be restored.
    private func reset() {
        waiting.removeAll()
        target?.close(promise: nil)
        channel?.close(promise: nil)
    }

    private func append(_ item: Item, late milliseconds: Int) {
        var due = NIODeadline.now() + .milliseconds(Int64(milliseconds))
        // Preserve the order: an item is never due before the previous one.
        if let last = waiting.last, last.due > due { due = last.due }
        waiting.append((due, item))
        drain()
    }

    private func drain() {
        guard let target else { return }
        var hasWritten = false
        while let first = waiting.first {
            if link.isCut || !target.isWritable && target.isActive {
                schedule(in: Self.pollInterval)
                break
            }
            let now = NIODeadline.now()
            guard first.due <= now else {
                schedule(in: first.due - now)
                break
            }
            waiting.removeFirst()
            switch first.item {
            case .bytes(let bytes):
                waitingBytes -= bytes.readableBytes
                target.write(bytes, promise: nil)
                hasWritten = true
            case .end:
                target.flush()
                target.close(promise: nil)
            }
        }
        if hasWritten { target.flush() }
        throttle()
    }

    private func throttle() {
        let shouldPause = waitingBytes > Self.waitingBytesMax
        guard shouldPause != isPaused, let channel, channel.isActive else { return }
        isPaused = shouldPause
        channel.setOption(.autoRead, value: !shouldPause).whenFailure { _ in
            // Ignore the error: the channel has already closed.
        }
    }

    private func schedule(in time: TimeAmount) {
        guard !isScheduled, let target else { return }
        isScheduled = true
        target.eventLoop.assumeIsolated().scheduleTask(in: time) { [self] in
            isScheduled = false
            drain()
        }
    }
}
