import Primitives
import RPC
import Synchronization

/// Implements `grpc.health.v1`, which reports whether the server or one of its services accepts
/// calls.
///
/// The empty name means the whole server. Watchers receive each change, but a slow watcher receives
/// only the latest status.
package final class HealthService: Sendable {
    /// The maximum number of concurrent watchers. Each can hold a stream open indefinitely.
    package static let watchersMax = 1_000

    private typealias Status = HealthCheckResponse.ServingStatus

    private struct Watcher {
        let service: String
        let call: ServerStreamCall
        var sent: Status?
        var isBehind = false
    }

    private struct State {
        var statuses: [String: Bool] = [:]
        var watchers: [Int: Watcher] = [:]
        var nextWatcher = 0
        var isShutDown = false
    }

    private let state = Mutex(State())

    package init() {}

    /// Sets whether a service accepts calls. The empty name means the whole server.
    package func set(_ service: String, serving: Bool) {
        state.withLock { $0.statuses[service] = serving }
        notifyWatchers()
    }

    /// Marks all services as not serving and ends all watches. Call this before draining the
    /// server, or the drain would wait for the watches.
    package func shutDown() {
        let watchers = state.withLock { state in
            state.isShutDown = true
            for service in state.statuses.keys { state.statuses[service] = false }
            defer { state.watchers = [:] }
            return state.watchers.sorted { $0.key < $1.key }.map(\.value)
        }
        for watcher in watchers {
            watcher.call.writer.write(Self.encode(.notServing))
            watcher.call.writer.finish(RPCStatus(.unavailable, "the server shuts down"))
        }
    }

    /// Registers the `Check` and `Watch` methods.
    package func register(in router: inout RPCRouter) {
        router.unary("/grpc.health.v1.Health/Check") { call in self.check(call) }
        router.serverStream("/grpc.health.v1.Health/Watch") { call in self.watch(call) }
    }

    private static func encode(_ status: Status) -> [UInt8] {
        HealthCheckResponse.with { $0.status = status }.encodedBytes
    }

    /// Skips unknown fields, because gRPC owns this message, and a newer load balancer must not take
    /// every node for unhealthy.
    private static func service(in request: [UInt8]) throws(RPCStatus) -> String {
        do { return try HealthCheckRequest(decoding: request, from: .response).service } catch {
            throw RPCStatus(.invalidArgument, "not a HealthCheckRequest")
        }
    }

    private func check(_ call: UnaryCall) {
        do throws(RPCStatus) {
            let service = try Self.service(in: call.message)
            guard let isServing = state.withLock({ $0.statuses[service] }) else {
                throw RPCStatus(.notFound, "no such service")
            }
            call.complete(Self.encode(isServing ? .serving : .notServing))
        } catch {
            call.fail(error)
        }
    }

    private func watch(_ call: ServerStreamCall) {
        let service: String
        do throws(RPCStatus) {
            service = try Self.service(in: call.message)
        } catch {
            return call.writer.finish(error)
        }
        let id = state.withLock { state -> Int? in
            guard state.watchers.count < Self.watchersMax, !state.isShutDown else { return nil }
            state.nextWatcher += 1
            state.watchers[state.nextWatcher] = Watcher(service: service, call: call)
            return state.nextWatcher
        }
        guard let id else {
            return call.writer.finish(RPCStatus(.resourceExhausted, "too many watchers"))
        }
        call.context.onCancel { [weak self] in self?.remove(id) }
        notifyWatchers()
    }

    private func remove(_ id: Int) {
        let watcher = state.withLock { $0.watchers.removeValue(forKey: id) }
        watcher?.call.writer.finish(RPCStatus(.cancelled))
    }

    /// Sends status changes to the watchers. A lagging watcher gets the current status when it
    /// catches up.
    private func notifyWatchers() {
        let due = state.withLock { state -> [(id: Int, call: ServerStreamCall, status: Status)] in
            var due: [(id: Int, call: ServerStreamCall, status: Status)] = []
            for id in state.watchers.keys.sorted() {
                guard var watcher = state.watchers[id], !watcher.isBehind else { continue }
                let status: Status =
                    switch state.statuses[watcher.service] {
                    case .some(true): .serving
                    case .some(false): .notServing
                    case .none: .serviceUnknown
                    }
                guard watcher.sent != status else { continue }
                watcher.sent = status
                watcher.isBehind = true
                state.watchers[id] = watcher
                due.append((id, watcher.call, status))
            }
            return due
        }
        for (id, call, status) in due {
            call.writer.write(Self.encode(status))
            call.writer.onDrained { [weak self] in self?.caughtUp(id) }
        }
    }

    private func caughtUp(_ id: Int) {
        let isThere = state.withLock { state in
            state.watchers[id]?.isBehind = false
            return state.watchers[id] != nil
        }
        if isThere { notifyWatchers() }
    }
}
