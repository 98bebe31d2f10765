import Logging
import NIOPosix
import Primitives
import ShardRuntime

/// Logs that the machine's clock has jumped and that an admin must confirm the new time. Also
/// writes a marker file, so that the node still waits for that confirmation after a restart.
struct ClockStepReport: Sendable {
    private let clock: SystemClock
    private let files: NIOThreadPool
    private let markPath: String
    private let logger: Logger

    init(_ parts: NodeAssembly) {
        clock = parts.clock
        files = parts.readers
        markPath = parts.directory.clockStepPath
        logger = parts.logger
    }

    /// Reports if the clock has jumped since the last call, or if an earlier jump has been
    /// resolved. Safe to call from any thread.
    func poll() {
        let (step, hasChanged) = clock.changedStep()
        guard hasChanged else { return }
        if let step {
            logger.error(
                """
                system clock jumped ahead: ignoring it until it is corrected, or until an admin \
                accepts the jump (casectl clock confirm, or the desk)
                """,
                metadata: ["time": "\(step.time)", "clock": "\(step.time + step.ahead)"]
            )
        } else {
            logger.notice("following the system clock again")
        }
        files.submit { [logger, markPath] state in
            guard case .active = state else { return }
            do {
                try DataDirectory.mark(markPath, step != nil)
            } catch {
                logger.error(
                    "failed to record the clock jump; a restart may accept it unconfirmed",
                    metadata: ["reason": "\(error)"]
                )
            }
        }
    }
}
