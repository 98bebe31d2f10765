import HTTP2Server
import HTTP2Transport
import NIOCore
import RPC

/// The server side of one call. Use it only on the connection's event loop.
final class ServerStream: HTTP2StreamDelegate {
    private enum Phase {
        case waitingForHead
        /// An asynchronous access check is in progress. Incoming data is buffered in `early`.
        case atGate(RPCRouter.Route, RPCContext)
        /// The server is receiving the call's single request message.
        case receiving(RPCRouter.Route, RPCContext)
        /// The call has been passed to the handler.
        case running(RPCContext)
        case over
    }

    /// A request of up to this many bytes does not count toward an `ArrivalBudget`, so ordinary
    /// calls never fail for lack of one.
    private static let smallRequestBytes = 4 << 10

    private let server: ServerConnection
    private var arrival: (budget: ArrivalBudget, ticket: ArrivalBudget.Ticket)?
    private var phase = Phase.waitingForHead
    private var deframer: MessageDeframer
    private var request: [UInt8]?
    /// The data received before the access check finished. The client gets no new flow-control
    /// credit meanwhile, so this buffer cannot exceed the stream's window size.
    private var early: (bytes: [UInt8], hasEnded: Bool) = ([], false)
    private var inbox: RPCInbox?
    private var flow = InboundFlow()
    private var writer: WriterCore?
    private var hasHead = false
    /// True if anybody could make this call.
    private var isAnonymous = false
    /// The call's path and start time. Cleared once the observer has been notified of the call's
    /// end.
    private var observed: (path: String, began: NIODeadline)?

    init(server: ServerConnection) {
        self.server = server
        deframer = MessageDeframer(messageBytesMax: server.limits.messageBytesMax)
    }

    /// Reports the call's final status to the observer, at most once.
    private func observeEnd(_ code: RPCStatusCode) {
        guard let (path, began) = observed, let observer = server.observer else { return }
        observed = nil
        let time = NIODeadline.now() - began
        observer.callEnded(path, code, nanoseconds: UInt64(max(0, time.nanoseconds)))
    }

    // MARK: - From the wire

    func received(_ headers: HTTP2Headers, on stream: HTTP2Stream) {
        guard case .waitingForHead = phase else { return }  // Ignore request trailers.
        switch RequestHead.parse(headers, now: server.eventLoop.now) {
        case .refused(let head, let trailers):
            phase = .over
            stream.respond(head, trailers, endStream: true)
            stream.workFinished()
        case .accepted(let head):
            accept(head, stream)
        }
    }

    private func accept(_ head: RequestHead, _ stream: HTTP2Stream) {
        guard let method = server.router.method(head.path) else {
            return refuse(RPCStatus(.unimplemented, "no method \(head.path)"), stream)
        }
        if let observer = server.observer {
            observed = (head.path, .now())
            observer.callBegan(head.path)
        }
        let context = RPCContext(
            path: head.path,
            metadata: head.metadata,
            peer: server.peer,
            deadline: head.deadline,
            eventLoop: server.eventLoop
        )
        deframer = MessageDeframer(
            messageBytesMax: method.messageBytesMax ?? server.limits.messageBytesMax
        )
        guard let gate = method.gate else {
            isAnonymous = server.caller != .staff
            return open(method.route, context, stream)
        }
        switch gate(context) {
        case .granted(let caller):
            isAnonymous = caller == .anonymous
            server.callerIsKnown(as: caller)
            open(method.route, context, stream)
        case .refused(let status): refuse(status, stream)
        case .asked(let ask):
            phase = .atGate(method.route, context)
            setDeadlineOfRequest(context, stream)
            let target = makeTarget(stream)
            ask { target.decided($0) }
        }
    }

    private func setDeadlineOfRequest(_ context: RPCContext, _ stream: HTTP2Stream) {
        let latest = server.eventLoop.now + server.limits.requestTime
        stream.setDeadline(min(context.deadline ?? latest, latest))
    }

    /// Handles the result of an asynchronous access check. Nil admits the call.
    func decided(_ refusal: RPCStatus?, _ stream: HTTP2Stream) {
        guard case .atGate(let route, let context) = phase else { return }
        if let refusal { return refuse(refusal, stream) }
        // The asynchronous access check does not report whether the caller is a customer or staff,
        // so assume a customer. If that is wrong, the next call on this connection corrects it.
        server.callerIsKnown(as: .customer)
        open(route, context, stream)
        let early = early
        self.early = ([], false)
        if !early.bytes.isEmpty { early.bytes.withUnsafeBytes { received($0, on: stream) } }
        if early.hasEnded { receivedEnd(on: stream) }
    }

    private func open(_ route: RPCRouter.Route, _ context: RPCContext, _ stream: HTTP2Stream) {
        switch route {
        case .unary, .serverStream:
            phase = .receiving(route, context)
            setDeadlineOfRequest(context, stream)
        case .stream(let handler):
            stream.setDeadline(context.deadline)
            let inbox = RPCInbox()
            self.inbox = inbox
            let target = makeTarget(stream)
            inbox.attach { target.taken($0) }
            let writer = startWriter(target)
            phase = .running(context)
            handler(
                StreamCall(
                    context: context,
                    messages: RPCMessages(inbox: inbox, owner: nil),
                    writer: writer
                )
            )
        }
    }

    func received(_ bytes: UnsafeRawBufferPointer, on stream: HTTP2Stream) {
        switch phase {
        case .atGate:
            early.bytes.append(contentsOf: bytes)
            if stream.isShortOfMemory { end(.overloaded, stream) }
            return
        case .over: return letGo(bytes.count, stream)
        case .waitingForHead, .receiving, .running: break
        }
        var completed: [[UInt8]] = []
        do {
            try deframer.append(bytes) { completed.append($0) }
        } catch {
            return end(error, stream)
        }
        switch phase {
        case .receiving(_, let context):
            guard completed.count + (request == nil ? 0 : 1) <= 1 else {
                return end(RPCStatus(.internalError, "more than one request message"), stream)
            }
            request = completed.first ?? request
            let isShort = stream.isShortOfMemory || isAnonymous && stream.isShortOfAnonymousMemory
            if isShort || !fitsShare(context, stream) {
                return end(.overloaded, stream)
            }
            if request == nil {
                stream.grantCredit(bytes.count)
            } else {
                stream.messageCompleted()
            }
        case .running where inbox != nil:
            flow.received(bytes.count, completed: completed.count, on: stream)
            for message in completed { inbox?.push(message) }
        case .waitingForHead, .atGate, .running, .over: letGo(bytes.count, stream)
        }
    }

    /// Counts the bytes received so far toward the caller's share, if the access check named one.
    private func fitsShare(_ context: RPCContext, _ stream: HTTP2Stream) -> Bool {
        let bytes = stream.heldBytes
        guard bytes > Self.smallRequestBytes else { return true }
        let now = server.eventLoop.now
        if arrival == nil, let (budget, holder) = context.share {
            let target = makeTarget(stream)
            let ticket = budget.begin(for: holder, now: now) { target.cutOff() }
            budget.watch(ticket, on: server.eventLoop)
            arrival = (budget, ticket)
        }
        guard let (budget, ticket) = arrival else { return true }
        return budget.grow(ticket, to: bytes, of: deframer.expected ?? bytes, now: now)
    }

    private func endArrival() {
        if let (budget, ticket) = arrival { budget.end(ticket) }
        arrival = nil
    }

    /// Ends a call whose request arrives too slowly, or must give way to others.
    func cutOff(_ stream: HTTP2Stream) {
        if case .receiving = phase { end(.overloaded, stream) }
    }

    /// Discards bytes that will not be read, and returns their flow-control credit.
    private func letGo(_ bytes: Int, _ stream: HTTP2Stream) {
        stream.grantCredit(bytes)
        stream.releaseHeld(bytes)
    }

    func receivedEnd(on stream: HTTP2Stream) {
        switch phase {
        case .atGate: early.hasEnded = true
        case .receiving(let route, let context):
            guard deframer.isAtBoundary, let request else {
                return end(RPCStatus(.internalError, "the request ended inside a message"), stream)
            }
            self.request = nil
            endArrival()
            stream.releaseHeld(stream.heldBytes)
            // Do not start the handler if the caller's deadline has already passed.
            if let deadline = context.deadline, deadline <= server.eventLoop.now {
                return deadlineReached(on: stream)
            }
            stream.setDeadline(context.deadline)
            phase = .running(context)
            start(route, context, request, stream)
        case .running:
            guard deframer.isAtBoundary else {
                return end(RPCStatus(.internalError, "the request ended inside a message"), stream)
            }
            inbox?.finish(.end)
        case .waitingForHead, .over:
            break
        }
    }

    private func start(
        _ route: RPCRouter.Route,
        _ context: RPCContext,
        _ request: [UInt8],
        _ stream: HTTP2Stream
    ) {
        let target = makeTarget(stream)
        switch route {
        case .unary(let handler):
            handler(UnaryCall(context: context, message: request, target: .stream(target)))
        case .serverStream(let handler):
            let writer = startWriter(target)
            handler(ServerStreamCall(context: context, message: request, writer: writer))
        case .stream:
            preconditionFailure("a streaming method has no single request")
        }
    }

    func sent(_ bytes: Int, on stream: HTTP2Stream) { writer?.sent(bytes) }

    func deadlineReached(on stream: HTTP2Stream) {
        switch phase {
        case .receiving(_, let context)
        where context.deadline.map({ $0 > server.eventLoop.now }) ?? true:
            end(RPCStatus(.deadlineExceeded, "the request took too long to arrive"), stream)
        default:
            end(RPCStatus(.deadlineExceeded, "the deadline has passed"), stream)
        }
    }

    func closed(_ end: HTTP2StreamEnd, on stream: HTTP2Stream) {
        switch phase {
        case .waitingForHead, .atGate, .receiving:
            stream.workFinished()  // No handler has started.
        case .running(let context):
            let status = RPCStatus(.cancelled, "the caller is gone")
            abandon(context, status)
        case .over:
            break
        }
        endArrival()
        observeEnd(.cancelled)
        phase = .over
        // Keep the handler's `RPCWriter` attached unless the whole connection is lost. Even a
        // closed stream must learn from it when the handler finishes.
        if end.isConnectionLost { writer?.detach() }
        writer = nil
        inbox = nil
    }

    // MARK: - To the wire

    private func makeTarget(_ stream: HTTP2Stream) -> ServerStreamTarget {
        ServerStreamTarget(
            batcher: server.batcher,
            call: NIOLoopBound(self, eventLoop: server.eventLoop),
            wire: NIOLoopBound(stream, eventLoop: server.eventLoop)
        )
    }

    private func startWriter(_ target: ServerStreamTarget) -> RPCWriter {
        let core = WriterCore(limits: server.limits)
        core.attach(target)
        writer = core
        return RPCWriter(core: core)
    }

    private func sendHead(_ stream: HTTP2Stream) {
        guard !hasHead else { return }
        hasHead = true
        stream.respond(WireHeaders.responseHead, HTTP2Headers(), endStream: false)
    }

    /// Sends the response or error of a unary call.
    func complete(
        _ result: Result<[UInt8], RPCStatus>,
        _ metadata: RPCMetadata,
        _ stream: HTTP2Stream
    ) {
        defer { stream.workFinished() }
        guard case .running(let context) = phase else { return }
        context.end()
        phase = .over
        switch result {
        case .failure(let status):
            refuse(status, stream)
        case .success(let message):
            observeEnd(.ok)
            sendHead(stream)
            do {
                try MessageFrame.write(message, to: stream)
            } catch {
                return stream.cutShort(
                    .none,
                    trailers: WireHeaders.trailers(.overloaded, metadata),
                    orReset: .enhanceYourCalm
                )
            }
            if metadata.isEmpty {
                stream.end(WireHeaders.okTrailers, trailers: HTTP2Headers())
            } else {
                stream.end(trailers: WireHeaders.trailers(.ok, metadata))
            }
        }
    }

    /// Sends one message of a streaming response.
    func write(_ message: [UInt8], _ stream: HTTP2Stream) {
        guard case .running = phase else { return }
        sendHead(stream)
        do {
            try MessageFrame.write(message, to: stream)
        } catch {
            overflow(
                RPCStatus(.resourceExhausted, "the connection's outbound queue is full"),
                stream
            )
        }
    }

    /// Ends a streaming response with `status`.
    func finish(_ status: RPCStatus, _ metadata: RPCMetadata, _ stream: HTTP2Stream) {
        defer { stream.workFinished() }
        guard case .running(let context) = phase else { return }
        context.end()
        inbox?.finish(.end)
        phase = .over
        observeEnd(status.code)
        let trailers = WireHeaders.trailers(status, metadata)
        if hasHead {
            stream.end(trailers: trailers)
        } else {
            stream.respond(WireHeaders.responseHead, trailers, endStream: true)
        }
    }

    /// Ends the call because the client reads too slowly.
    func overflow(_ status: RPCStatus, _ stream: HTTP2Stream) {
        guard case .running = phase else { return }
        end(status, stream)
    }

    /// Returns flow-control credit after the handler has consumed a message.
    func taken(_ messageBytes: Int, _ stream: HTTP2Stream) {
        flow.taken(messageBytes, on: stream)
    }

    /// Ends the call from the server's side, even if its handler is still running.
    private func end(_ status: RPCStatus, _ stream: HTTP2Stream) {
        switch phase {
        case .over: return
        case .waitingForHead, .atGate, .receiving: stream.workFinished()
        case .running(let context): abandon(context, status)
        }
        endArrival()
        phase = .over
        refuse(status, stream)
    }

    /// Cancels a running handler. The handler counts against the connection's limits until it
    /// reports that it has finished.
    private func abandon(_ context: RPCContext, _ status: RPCStatus) {
        context.cancel()
        inbox?.finish(.failed(status))
        writer?.close(status)
    }

    private func refuse(_ status: RPCStatus, _ stream: HTTP2Stream) {
        observeEnd(status.code)
        switch phase {
        case .waitingForHead, .atGate:
            stream.workFinished()
            phase = .over
        case .receiving, .running, .over: break
        }
        let trailers = WireHeaders.trailers(status)
        if hasHead {
            // Clients map these two reset codes to RESOURCE_EXHAUSTED and CANCELLED.
            let code: HTTP2ErrorCode =
                status.code == .resourceExhausted ? .enhanceYourCalm : .cancel
            stream.cutShort(.none, trailers: trailers, orReset: code)
        } else {
            hasHead = true
            stream.respond(WireHeaders.responseHead, trailers, endStream: true)
        }
    }
}

extension RPCStatus {
    /// The status for a large message that exceeds the server's free buffer capacity.
    static let overloaded = RPCStatus(
        .resourceExhausted,
        "the server holds too many large messages: try again in a while",
        metadata: [pushback: "1000"]
    )
}

/// A thread-safe handle to a `ServerStream`.
struct ServerStreamTarget: WriterTarget {
    let batcher: LoopBatcher
    let call: NIOLoopBound<ServerStream>
    let wire: NIOLoopBound<HTTP2Stream>

    func decided(_ refusal: RPCStatus?) {
        // Always enqueue the access check's result. Handling it directly could re-enter the
        // `ServerStream` method that started the check.
        batcher.enqueue { [call, wire] in call.value.decided(refusal, wire.value) }
    }

    func cutOff() { batcher.enqueue { [call, wire] in call.value.cutOff(wire.value) } }

    func complete(_ result: Result<[UInt8], RPCStatus>, _ metadata: RPCMetadata) {
        batcher.submit { [call, wire] in call.value.complete(result, metadata, wire.value) }
    }

    func write(_ message: [UInt8]) {
        batcher.enqueue { [call, wire] in call.value.write(message, wire.value) }
    }

    func finish(_ status: RPCStatus, _ metadata: RPCMetadata) {
        batcher.enqueue { [call, wire] in call.value.finish(status, metadata, wire.value) }
    }

    func overflow(_ status: RPCStatus) {
        batcher.enqueue { [call, wire] in call.value.overflow(status, wire.value) }
    }

    func taken(_ messageBytes: Int) {
        batcher.submit { [call, wire] in call.value.taken(messageBytes, wire.value) }
    }
}
