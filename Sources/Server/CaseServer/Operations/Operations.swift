import HTTP2Server
import HTTP2Transport
import Logging
import NIOCore
import Synchronization

/// Serves health probes and metrics on a separate port, without authentication. Runs from the
/// beginning of startup to the end of shutdown.
final class Operations: Sendable {
    /// The interval between liveness pings, in seconds. Each wakes every thread, and a probe sends its own.
    static let livenessCheckSeconds: Int64 = 5

    let health = NodeHealth()
    /// The listener's `host:port`. Nil if the listener is disabled or its default port was in use.
    let address: String?
    private let server: OperationsServer?
    private let watching = Mutex<RepeatedTask?>(nil)
    private let logger: Logger

    /// Starts listening on the configured port.
    /// - Throws: `ConfigurationError` if an explicitly configured port can't be bound.
    static func start(_ configuration: NodeConfiguration, logger: Logger) async throws -> Operations
    {
        try await Operations(configuration, logger)
    }

    private init(_ configuration: NodeConfiguration, _ logger: Logger) async throws {
        self.logger = logger
        guard let port = configuration.operationsPort else {
            server = nil
            address = nil
            return
        }
        let host = configuration.operationsListenHost
        do {
            let server = try await OperationsServer.start(
                host: host,
                port: port,
                connections: ConnectionTable(
                    descriptorsMax: DescriptorLimits.probes,
                    idleTimeouts: OperationsServer.idleTimeouts
                ),
                health: health,
                logger: logger
            )
            self.server = server
            address = host.contains(":") ? "[\(host)]:\(server.port)" : "\(host):\(server.port)"
        } catch {
            let reason = "can't listen on \(host):\(port): \(TransportError.systemWords(error))"
            // If the default monitoring port can't be bound, run without health probes and metrics.
            // Fail only if the operator chose the port explicitly.
            guard configuration.operationsListenPort == .derived else {
                throw ConfigurationError(option: "operations-listen-port", reason: reason)
            }
            logger.error(
                "health and metrics endpoints are disabled: choose another --operations-listen-port",
                metadata: ["reason": "\(reason)"]
            )
            server = nil
            address = nil
        }
    }

    /// Starts pinging the node's threads periodically to measure their delay.
    func watch(_ checks: [LivenessCheck]) {
        let delay = TimeAmount.seconds(Self.livenessCheckSeconds)
        let task = server?.eventLoop.scheduleRepeatedTask(initialDelay: delay, delay: delay) { _ in
            for check in checks { check.ask() }
        }
        watching.withLock { $0 = task }
    }

    /// Stops pinging the node's threads, which are about to exit. The listener keeps answering
    /// health probes.
    func leaveAlone() async {
        health.ends()
        let task = watching.withLock { task in
            defer { task = nil }
            return task
        }
        guard let task, let loop = server?.eventLoop else { return }
        let over = loop.makePromise(of: Void.self)
        task.cancel(promise: over)
        do {
            try await over.futureResult.get()
        } catch {
            logger.error("failed to stop the liveness check", metadata: ["error": "\(error)"])
        }
    }

    /// Stops the listener. This is the last step of a shutdown.
    func stop() async {
        await leaveAlone()
        await server?.stop()
    }
}
