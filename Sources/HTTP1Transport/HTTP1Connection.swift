import HTTP2Transport
import HTTPTypes
import Hummingbird
import NIOCore

/// Gives a request handler access to the connection on which its request arrived.
package struct HTTP1Connection: Sendable {
    /// The connection of the request that the current task handles, or nil outside a request.
    @TaskLocal package static var current: HTTP1Connection?

    /// The maximum total size in bytes of the request bodies that a server reads concurrently. It
    /// fits sixty messages of maximum length. Half of it is reserved for staff.
    static let bodyBytesMax = 64 << 20
    /// Bodies up to this many bytes don't count toward `bodyBytesMax`, so large requests never
    /// block small ones.
    static let smallBodyBytes = 16 << 10

    /// The local port that the browser connected to, or nil once the connection is closed.
    package var localPort: Int? { channel.localAddress?.port }

    private let channel: any Channel
    private let connections: ConnectionTable
    private let memory: MemoryBudget
    private let turns: StrangersTurns
    /// The request's Cookie header.
    private let cookie: String?

    init(
        _ channel: any Channel,
        _ connections: ConnectionTable,
        _ memory: MemoryBudget,
        _ turns: StrangersTurns,
        cookie: String?
    ) {
        self.channel = channel
        self.turns = turns
        self.cookie = cookie
        self.connections = connections
        self.memory = memory
    }

    /// Authenticates the current request, and records the kind of caller on the connection. The
    /// connection can't be evicted during the check.
    /// - Parameters:
    ///   - caller: returns the kind of caller, such as staff, for an identity.
    ///   - ask: checks the request's token, and throws if it is rejected.
    /// - Returns: the identity returned by `ask`.
    /// - Throws: any error from `ask`.
    package static func identify<Identity>(
        as caller: (Identity) -> ConnectionTable.Caller,
        _ ask: () async throws -> Identity
    ) async throws -> Identity {
        guard let current else { return try await ask() }
        let (connections, channel) = (current.connections, current.channel)
        connections.keepsPlace(channel, true)
        do {
            let identity = try await ask()
            connections.isKnown(channel, as: caller(identity))
            if let cookie = current.cookie { current.turns.remember(cookie) }
            return identity
        } catch {
            connections.keepsPlace(channel, false)
            throw error
        }
    }

    /// Reads a request's body. The body must arrive within the listener's timeout, which restarts
    /// with this call.
    /// - Throws: an HTTP error: 413 if the body is too long, 503 if the memory budget is exhausted,
    ///   or 400 if the body is incomplete or malformed.
    package static func body(of request: Request, upTo bytesMax: Int) async throws -> ByteBuffer {
        try await withBody(of: request, upTo: bytesMax) { $0 }
    }

    /// Like `body`, and counts the bytes against the memory budget until `use` returns.
    package static func withBody<Value>(
        of request: Request,
        upTo bytesMax: Int,
        _ use: (ByteBuffer) async throws -> Value
    ) async throws -> Value {
        let bytes = request.headers[.contentLength].flatMap { Int($0) } ?? bytesMax
        guard bytes <= bytesMax else { throw HTTPError(.contentTooLarge) }
        guard let current else { return try await use(request.body.collect(upTo: bytesMax)) }
        let needed = bytes > smallBodyBytes ? bytes : 0
        // Callers other than staff must leave half of the memory budget free.
        let reserve =
            current.connections.caller(current.channel) == .staff ? 0 : current.memory.bytesMax / 2
        guard needed == 0 || current.memory.hasRoom(for: needed + reserve) else {
            throw HTTPError(.serviceUnavailable)
        }
        current.memory.change(by: needed)
        defer { current.memory.change(by: -needed) }
        return try await use(current.collect(request, upTo: bytesMax))
    }

    /// Reads the request body. The connection may be evicted during the read, so that slow clients
    /// cannot occupy all connection slots.
    private func collect(_ request: Request, upTo bytesMax: Int) async throws -> ByteBuffer {
        connections.keepsPlace(channel, false)
        defer { connections.keepsPlace(channel, connections.caller(channel) != .stranger) }
        do {
            return try await request.body.collect(upTo: bytesMax)
        } catch let error as any HTTPResponseError {
            throw error
        } catch {
            throw HTTPError(.badRequest)
        }
    }
}
