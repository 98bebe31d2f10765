import HTTP2Transport
import NIOCore

/// Holds a connection's handler for jobs submitted from other threads. Confined to the event loop.
package final class HandlerBox {
    /// Set in `connectionMade` and cleared in `connectionClosed`. See `ConnectionLink` for why it
    /// is not weak.
    package var handler: HTTP2Handler?
    package var isDraining = false

    package init() {}

    /// Runs the jobs, then writes their output to the socket in one batch.
    package func run(_ jobs: [LoopBatcher.Job]) {
        guard let handler else {
            // The connection is closed, so nothing can be sent. Run the jobs anyway, because they
            // also update the state of their calls.
            for job in jobs { job() }
            return
        }
        handler.batch { for job in jobs { job() } }
    }

    package func drain() {
        isDraining = true
        handler?.drain()
    }
}
