import HTTP2Server
import HTTP2Transport
import HTTPTypes
import Hummingbird
import NIOCore
import Primitives
import Synchronization

/// Gives a request handler access to the connection on which its request arrived.
package struct HTTP1Connection: Sendable {
    /// The connection of the request that the current task handles, or nil outside a request.
    @TaskLocal package static var current: HTTP1Connection?

    /// The memory for the request bodies of one server. Each class of caller has its own, which the
    /// others can't use up.
    struct Budgets: Sendable {
        /// The limit of each budget. It fits sixty messages of maximum length.
        private static let bytesMax = 64 << 20
        /// The share of one sender: the largest file, and a message beside it.
        fileprivate static let shareBytes = 26 << 20
        /// Staff may also send the largest file in base64.
        fileprivate static let staffShareBytes = 36 << 20
        /// The rate of large bodies from a stranger's network address, which bounds the processor
        /// time for them.
        static let strangerBytesPerSecond: Int64 = 1 << 20
        /// The least charge for a part of a chunked body, since a tiny one takes as long to read.
        fileprivate static let chunkBytesMin = 1 << 10

        let strangers = CallRates(burstSeconds: 300)
        let staff = ArrivalBudget(bytesMax: bytesMax, shareBytes: staffShareBytes)
        let customers = ArrivalBudget(bytesMax: bytesMax, shareBytes: shareBytes)
        let anonymous = ArrivalBudget(bytesMax: bytesMax, shareBytes: shareBytes)

        func of(_ caller: ConnectionTable.Caller) -> ArrivalBudget {
            switch caller {
            case .staff: staff
            case .customer: customers
            case .anonymous: anonymous
            }
        }
    }

    package enum Scheme: String, Sendable {
        case http, https
    }

    /// The sender of a request.
    package struct Sender: Sendable {
        let caller: ConnectionTable.Caller
        let name: String
        /// True if anybody can be such a sender.
        fileprivate var isStranger: Bool

        /// Requests of the same `name` have one share of the memory for bodies.
        package init(_ caller: ConnectionTable.Caller, name: String) {
            (self.caller, self.name, isStranger) = (caller, name, caller == .anonymous)
        }
    }

    private final class SenderBox: Sendable {
        let value = Mutex<Sender?>(nil)
    }

    /// Bodies up to this many bytes don't count toward a budget, so large requests never block
    /// small ones. The number of connections limits their memory.
    static let smallBodyBytes = 16 << 10

    package var eventLoop: any EventLoop { channel.eventLoop }

    /// The local port that the browser connected to, or nil once the connection is closed.
    package var localPort: Int? { channel.localAddress?.port }

    /// The browser's address: the peer's, or the one that trusted proxies name with the PROXY
    /// protocol or in `X-Forwarded-For`.
    package var senderAddress: HostAddress? {
        guard let peer = peer?.ipAddress.flatMap({ HostAddress($0) }) else { return nil }
        let forwarded = (HTTPField.Name("X-Forwarded-For").map { headers[values: $0] } ?? [])
            .flatMap { $0.utf8.split(separator: UInt8(ascii: ",")).map(Substring.init) }
        let source = connections.proxySource(channel).map { [$0[...]] } ?? []
        return .sender(
            peer: peer,
            earlier: source + forwarded.reversed(),
            proxies: trustedProxies()
        )
    }

    /// The browser's scheme, if a trusted proxy names it in `X-Forwarded-Proto`.
    package var forwardedScheme: Scheme? {
        guard let said = HTTPField.Name("X-Forwarded-Proto").flatMap({ headers[$0] }),
            let peer = peer?.ipAddress
        else { return nil }
        // With the PROXY protocol, the peer passes on the headers that its source has written.
        let hops = [peer] + (connections.proxySource(channel).map { [$0] } ?? [])
        let proxies = trustedProxies()
        for hop in hops {
            guard let address = HostAddress(hop) ?? HostAddress(withPort: hop),
                proxies.contains(where: { $0.contains(address) })
            else { return nil }
        }
        // In a chain of proxies, the first is the one that the browser reached.
        return Scheme(rawValue: said.prefix { $0 != "," && $0 != " " }.lowercased())
    }

    /// The host and port that the browser asked for, if it came through a trusted proxy.
    package var forwardedHost: String? { forwardedScheme == nil ? nil : head.authority }

    /// The scheme by which the browser reached the current request's port, or the trusted proxy
    /// before it.
    package static var scheme: Scheme {
        current.map { $0.forwardedScheme ?? $0.portScheme } ?? .http
    }

    private var network: String { senderAddress?.quotaName ?? "" }
    private var sender: Sender {
        identified.value.withLock { $0 } ?? Sender(.anonymous, name: network)
    }

    private let channel: any Channel
    /// Kept here, because a closed channel forgets it.
    private let peer: SocketAddress?
    private let connections: ConnectionTable
    private let memory: Budgets
    private let identified = SenderBox()
    private let turns: AnonymousThrottle
    private let head: HTTPRequest
    private var headers: HTTPFields { head.headerFields }
    private let portScheme: Scheme
    private let trustedProxies: @Sendable () -> [AddressRange]

    init(
        _ channel: any Channel,
        _ connections: ConnectionTable,
        _ memory: Budgets,
        _ turns: AnonymousThrottle,
        peer: SocketAddress?,
        head: HTTPRequest,
        portScheme: Scheme,
        trustedProxies: @escaping @Sendable () -> [AddressRange]
    ) {
        self.channel = channel
        self.turns = turns
        self.peer = peer
        self.head = head
        self.portScheme = portScheme
        self.trustedProxies = trustedProxies
        self.connections = connections
        self.memory = memory
    }

    /// Closes the connection. A request without one has the listener's channel, which stays open.
    private func hangUp() { if channel.parent != nil { channel.close(promise: nil) } }

    /// Authenticates the current request, and records the kind of caller on the connection. The
    /// connection can't be evicted during the check.
    /// - Parameters:
    ///   - sender: returns the kind of caller, such as staff, and their name, for an identity.
    ///   - ask: checks the request's token, and throws if it is rejected.
    /// - Returns: the identity returned by `ask`.
    /// - Throws: any error from `ask`.
    package static func identify<Identity>(
        as sender: (Identity) -> Sender,
        _ ask: () async throws -> Identity
    ) async throws -> Identity {
        let identity = try await authenticate(as: sender, ask)
        if let current, let cookie = current.headers[.cookie] { current.turns.remember(cookie) }
        return identity
    }

    /// Like `identify`, for a chat's visitor, who counts as a customer. Anybody can become one, and
    /// many times. So their new connections are throttled, and their share is their address's.
    package static func identifyVisitor<Identity>(
        _ ask: () async throws -> Identity
    ) async throws -> Identity {
        var sender = Sender(.customer, name: "network \(current?.network ?? "")")
        sender.isStranger = true
        return try await authenticate(as: { _ in sender }, ask)
    }

    private static func authenticate<Identity>(
        as sender: (Identity) -> Sender,
        _ ask: () async throws -> Identity
    ) async throws -> Identity {
        guard let current else { return try await ask() }
        let (connections, channel) = (current.connections, current.channel)
        connections.setBusy(channel, true)
        do {
            let identity = try await ask()
            let known = sender(identity)
            current.identified.value.withLock { $0 = known }
            connections.isKnown(channel, as: known.caller)
            return identity
        } catch {
            connections.setBusy(channel, false)
            throw error
        }
    }

    /// Reads a request's body. A small body must arrive within the listener's timeout, which
    /// restarts with this call. A larger one is subject to an `ArrivalBudget`, which closes the
    /// connection if the body is too slow.
    /// - Throws: an HTTP error: 413 if the body is too long, 429 if a stranger's address has sent too
    ///   much, 503 if the memory budget is exhausted, or 400 if the body is incomplete or malformed.
    package static func body(of request: Request, upTo bytesMax: Int) async throws -> ByteBuffer {
        try await withBody(of: request, upTo: bytesMax) { $0 }
    }

    /// Like `body`, and counts the bytes against the memory budget until `use` returns. Bytes after
    /// the first `keptMax` are read and dropped.
    package static func withBody<Value>(
        of request: Request,
        upTo bytesMax: Int,
        keeping keptMax: Int = .max,
        _ use: (ByteBuffer) async throws -> Value
    ) async throws -> Value {
        let bytes = request.headers[.contentLength].flatMap { Int($0) } ?? bytesMax
        guard bytes <= bytesMax else { throw HTTPError(.contentTooLarge) }
        guard let current else { return try await use(request.body.collect(upTo: bytesMax)) }
        guard bytes > smallBodyBytes else {
            return try await use(current.collect(request, upTo: bytes) { _ in true })
        }
        let sender = current.sender
        let share = sender.caller == .staff ? Budgets.staffShareBytes : Budgets.shareBytes
        guard request.headers[.contentLength] == nil || min(bytes, keptMax) <= share else {
            throw HTTPError(.contentTooLarge)
        }
        // Charging before the read makes a refusal cost nothing.
        if request.headers[.contentLength] != nil { try current.charge(bytes) }
        let (channel, budget) = (current.channel, current.memory.of(sender.caller))
        let ticket = budget.begin(for: sender.name, now: .now()) { current.hangUp() }
        defer { budget.end(ticket) }
        budget.watch(ticket, on: channel.eventLoop)
        let body = try await current.collect(request, upTo: bytes, keeping: keptMax) { count in
            count <= smallBodyBytes
                || budget.grow(
                    ticket,
                    to: min(count, keptMax),
                    of: min(bytes, keptMax),
                    now: .now()
                )
        } onStep: {
            budget.touch(ticket, now: .now())
        }
        budget.complete(ticket)
        return try await use(body)
    }

    /// Makes a response's body of about `bytes` bytes. Unless it is small or for staff, it counts
    /// against the sender's rate and memory until it is written, and must be read at the least speed.
    /// - Throws: an HTTP error, 429 or 503, as `body` does.
    package func responseBody(
        about bytes: Int,
        _ make: () async throws -> ByteBuffer
    ) async throws -> ResponseBody {
        guard bytes > Self.smallBodyBytes, sender.caller != .staff else {
            return .init(byteBuffer: try await make())
        }
        try charge(bytes)
        let (budget, ticket) = beginResponse()
        try Self.reserve(bytes, ticket, in: budget)
        let body = try await make()
        try Self.reserve(bytes + body.readableBytes, ticket, in: budget)
        return ResponseBody(contentLength: body.readableBytes) { writer in
            defer { budget.end(ticket) }
            try await Self.write(body.readableBytesView, to: &writer, ticket, in: budget)
            try await writer.finish(nil)
        }
    }

    /// Makes a response's body of `length` bytes from parts, none larger than the first. `part`
    /// returns the one with a number from 1 on. The parts in memory count against the sender's share,
    /// and must be read at the least speed. The caller limits the rate.
    /// - Throws: the HTTP error 503.
    package func responseBody(
        length: Int,
        first: [UInt8],
        part: @escaping @Sendable (UInt32) async throws -> [UInt8]
    ) throws -> ResponseBody {
        let (budget, ticket) = beginResponse()
        try Self.reserve(min(length, 2 * first.count), ticket, in: budget)
        return ResponseBody(contentLength: length) { writer in
            defer { budget.end(ticket) }
            var (written, number): (Int, UInt32) = (0, 0)
            while written < length {
                let bytes = number == 0 ? first : try await part(number)
                guard !bytes.isEmpty else { throw HTTPError(.internalServerError) }
                try await Self.write(bytes[...], to: &writer, ticket, in: budget)
                (written, number) = (written + bytes.count, number + 1)
            }
            try await writer.finish(nil)
        }
    }

    private func beginResponse() -> (ArrivalBudget, ArrivalBudget.Ticket) {
        let budget = memory.of(sender.caller)
        let ticket = budget.begin(for: sender.name, now: .now()) { hangUp() }
        // This also frees the ticket of a body that is never written.
        budget.watch(ticket, on: eventLoop)
        return (budget, ticket)
    }

    private static func reserve(
        _ bytes: Int,
        _ ticket: ArrivalBudget.Ticket,
        in budget: ArrivalBudget
    ) throws {
        if budget.grow(ticket, to: bytes, of: bytes, now: .now()) { return }
        budget.end(ticket)
        throw HTTPError(.serviceUnavailable)
    }

    private static func write<Bytes: Collection<UInt8>>(
        _ bytes: Bytes,
        to writer: inout any ResponseBodyWriter,
        _ ticket: ArrivalBudget.Ticket,
        in budget: ArrivalBudget
    ) async throws {
        var rest = bytes[...]
        while !rest.isEmpty {
            // A slice would keep the whole body in memory after its ticket has ended.
            try await writer.write(ByteBuffer(bytes: rest.prefix(ArrivalBudget.stepBytes)))
            rest = rest.dropFirst(ArrivalBudget.stepBytes)
            budget.touch(ticket, now: .now())
        }
    }

    /// Charges the work on `bytes` bytes to the sender's network address, if they are a stranger.
    /// - Throws: the HTTP error 429.
    package func charge(_ bytes: Int) throws {
        guard sender.isStranger else { return }
        let wait = memory.strangers.take(
            network,
            cost: Int64(bytes),
            perSecond: Budgets.strangerBytesPerSecond,
            now: Int64(NIODeadline.now().uptimeNanoseconds)
        )
        guard let wait else { return }
        throw HTTPError(.tooManyRequests, headers: [.retryAfter: "\(wait / 1_000 + 1)"])
    }

    /// Reads the request body, and asks `hasCapacity` for each new size. The connection may be evicted
    /// during the read, so that slow clients cannot occupy all connection slots.
    private func collect(
        _ request: Request,
        upTo bytesMax: Int,
        keeping keptMax: Int = .max,
        hasCapacity: (Int) -> Bool,
        onStep: () -> Void = {}
    ) async throws -> ByteBuffer {
        connections.setBusy(channel, false)
        defer { connections.setBusy(channel, connections.caller(channel) != .anonymous) }
        var (body, count) = (ByteBuffer(), 0)
        do {
            for try await part in request.body {
                let before = count
                count += part.readableBytes
                guard count <= bytesMax else { throw HTTPError(.contentTooLarge) }
                if headers[.contentLength] == nil {
                    try charge(max(part.readableBytes, Budgets.chunkBytesMin))
                }
                guard hasCapacity(count) else { throw HTTPError(.serviceUnavailable) }
                // Restart the idle timeout while a large file makes progress on a slow line.
                if count / ArrivalBudget.stepBytes > before / ArrivalBudget.stepBytes {
                    connections.touch(channel)
                    onStep()
                }
                if before < keptMax { body.writeImmutableBuffer(part) }
            }
        } catch let error as any HTTPResponseError {
            throw error
        } catch {
            throw HTTPError(.badRequest)
        }
        return body
    }
}
