import CaseAPI
import NIOCore
import Primitives
import RPC

/// A live sequence of case changes that has no gaps, even if connections or nodes fail.
///
/// Each event carries a resume token. The sequence reconnects automatically from the last token,
/// and another process can resume from it too. Cancel the task to end the sequence. It throws only
/// if a retry cannot help:
/// - The token is too old (`outOfRange`). Reload the state and start without a token.
/// - The caller lacks permission.
/// - No node responds within the `timeout` passed to `CaseClient.Cases.watch`.
///
/// The sequence applies backpressure: it buffers no more than the connection's flow-control window.
public struct CaseWatch: AsyncSequence, Sendable {
    let client: CaseClient
    let request: WatchRequest
    let timeout: Duration
    let includesHeartbeats: Bool
    /// The access token to watch with. Nil uses the configuration's token.
    let token: String?
    /// The visitor's network address, as in `CaseCallOptions.sender`.
    package var sender: HostAddress?

    /// The maximum lifetime of a stream, after which it is reopened from the last token. This
    /// bounds the time needed to detect a silently dead connection.
    static let streamLifeMax: Duration = .seconds(300)
    /// The stream lifetime for this watch.
    var streamLife: Duration = Self.streamLifeMax

    /// Starts from the request's token.
    public func makeAsyncIterator() -> Iterator {
        Iterator(self)
    }

    /// Iterates over case changes as they happen.
    public struct Iterator: AsyncIteratorProtocol {
        private let client: CaseClient
        private let timeout: Duration
        private let includesHeartbeats: Bool
        private let streamLife: Duration
        private let token: String?
        private let sender: HostAddress?
        private var request: WatchRequest
        private var feed: Feed?
        private var failures = 0
        private var silentSince = NIODeadline.now()

        init(_ watch: CaseWatch) {
            client = watch.client
            request = watch.request
            timeout = watch.timeout
            includesHeartbeats = watch.includesHeartbeats
            streamLife = watch.streamLife
            token = watch.token
            sender = watch.sender
        }

        /// The resume token of the last event or heartbeat. Empty before the first one.
        public var resumeToken: String { request.resumeToken }

        /// The next event; nil only after the task was cancelled.
        public mutating func next(
            isolation actor: isolated (any Actor)? = #isolation
        ) async throws(CaseClientError) -> WatchEvent? {
            while !Task.isCancelled {
                let feed = try open()
                do {
                    if let event = try await feed.next(isolation: actor) {
                        take(event)
                        if includesHeartbeats || !event.heartbeat { return event }
                    } else {
                        // The server closed the stream gracefully, for a restart or because its
                        // lifetime ended.
                        self.feed = nil
                        try await pauseAndMoveOn(from: feed, nil, isolation: actor)
                    }
                } catch {
                    self.feed = nil
                    try await pauseAndMoveOn(from: feed, error, isolation: actor)
                }
            }
            return nil
        }

        private mutating func open() throws(CaseClientError) -> Feed {
            if let feed { return feed }
            let identity = try CaseClient.metadata(token ?? client.configuration.token)
            let opened = Feed(
                client,
                client.nodes.preferred(),
                request,
                metadata: identity,
                sender: sender,
                life: streamLife
            )
            feed = opened
            return opened
        }

        private mutating func take(_ event: WatchEvent) {
            if !event.resumeToken.isEmpty {
                request.resumeToken = event.resumeToken
                request.fromStart = false
            }
            failures = 0
            silentSince = .now()
        }

        private mutating func pauseAndMoveOn(
            from feed: Feed,
            _ error: CaseClientError?,
            isolation actor: isolated (any Actor)?
        ) async throws(CaseClientError) {
            if let error {
                guard !Task.isCancelled else { return }
                let isSilence = error.code == .unavailable || error.code == .deadlineExceeded
                guard isSilence, !error.refused else { throw error }
                if feed.hasOutlived {
                    // The stream reached its maximum lifetime. This is expected, so do not count it
                    // as a node failure.
                    silentSince = .now()
                } else {
                    guard NIODeadline.now() < silentSince + TimeAmount(timeout) else {
                        throw error
                    }
                    client.nodes.moveOn(from: feed.node)
                }
            }
            failures += 1
            let pause = client.pause(afterAttempt: failures, advised: error?.retryAfter)
            do {
                try await Task.sleep(for: pause)
            } catch {
                return  // The caller's loop detects the cancellation.
            }
        }
    }
}

/// One stream of events. Releasing it cancels the call.
private final class Feed {
    let node: Nodes.Node
    private var messages: RPCMessages.AsyncIterator
    private let endOfLife: NIODeadline

    var hasOutlived: Bool { NIODeadline.now() >= endOfLife }

    init(
        _ client: CaseClient,
        _ node: Nodes.Node,
        _ request: WatchRequest,
        metadata: RPCMetadata,
        sender: HostAddress?,
        life: Duration
    ) {
        let bytes = request.encodedBytes
        self.node = node
        endOfLife = .now() + TimeAmount(life)
        let call = RPCRequest(
            CasesMethods.watch.path,
            bytes,
            metadata: metadata,
            deadline: endOfLife,
            sender: sender
        )
        messages = node.rpc.serverStream(call).makeAsyncIterator()
    }

    func next(
        isolation actor: isolated (any Actor)?
    ) async throws(CaseClientError) -> WatchEvent? {
        let bytes: [UInt8]?
        do {
            bytes = try await messages.next(isolation: actor)
        } catch {
            throw CaseClientError(error)
        }
        guard let bytes else { return nil }
        return try CaseClient.decode(bytes)
    }
}

extension CaseClient.Cases {
    /// Watches cases for changes.
    ///
    /// - Parameters:
    ///   - request: the starting position and filter. The default watches all visible cases from
    ///     now on.
    ///   - timeout: how long to keep retrying while no node responds, at the start or later.
    ///   - includesHeartbeats: whether to also return events that only advance the resume token.
    ///   - token: overrides the configuration's token, so that a program can watch for many users.
    /// - Returns: the events. The call starts when they are iterated.
    /// - Throws: an error if the request has conflicting options. Nothing has been sent at that
    ///   point.
    public func watch(
        _ request: WatchRequest = WatchRequest(),
        timeout: Duration = .seconds(60),
        includesHeartbeats: Bool = false,
        token: String? = nil
    ) throws(CaseClientError) -> CaseWatch {
        guard request.resumeToken.isEmpty || !request.fromStart else {
            throw .misconfigured(
                "a watch begins from the start or from a token, not both",
                field: "from_start"
            )
        }
        return CaseWatch(
            client: client,
            request: request,
            timeout: timeout,
            includesHeartbeats: includesHeartbeats,
            token: token
        )
    }
}
