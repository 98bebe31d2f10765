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
    func look() {
        let (step, hasChanged) = clock.changedStep()
        guard hasChanged else { return }
        if let step {
            logger.error(
                """
                this machine's clock has stepped ahead: time does not follow until an admin says that it is right \
                (casectl clock accept, or the desk), or it is set right
                """,
                metadata: ["time": "\(step.time)", "clock": "\(step.time + step.ahead)"]
            )
        } else {
            logger.notice("this machine's clock is followed again")
        }
        files.submit { [logger, markPath] state in
            guard case .active = state else { return }
            do {
                try DataDirectory.mark(markPath, step != nil)
            } catch {
                logger.error(
                    "a restart may take this machine's clock for right",
                    metadata: ["reason": "\(error)"]
                )
            }
        }
    }
}
