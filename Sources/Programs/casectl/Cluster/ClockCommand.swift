import ArgumentParser
import CaseClient

/// Commands that confirm or refuse a clock jump in a single-node cluster.
struct ClockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clock",
        abstract: "Confirm or refuse a clock jump in a single-node cluster.",
        discussion: """
            With several nodes, the majority of clocks decides the time. A single node has only \
            its own clock. If that clock jumps ahead by more than a day while the node runs, or by \
            more than 30 days while it is stopped, cluster time ignores the jump. It continues \
            from its previous value until an admin confirms the jump or the clock is corrected. \
            People can keep working meanwhile. `casectl cluster status` shows such a jump.
            """,
        subcommands: [Confirm.self, Refuse.self]
    )

    struct Confirm: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "confirm",
            abstract: "Confirm the jump: cluster time follows the machine's clock.",
            discussion: """
                Takes effect immediately and can't be undone. Everything due by the new time is \
                carried out (cases close, reminders are sent), and tokens that expire by then stop \
                working.

                EXAMPLES
                  casectl cluster status
                  casectl clock confirm
                """
        )

        @OptionGroup var global: GlobalOptions

        func run() async throws { try await ClockCommand.judge(isRight: true, global) }
    }

    struct Refuse: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "refuse",
            abstract: "Refuse the jump: cluster time ignores the machine's clock.",
            discussion: """
                The node does not ask again until the clock has been corrected. Correct it soon: \
                other programs on the machine rely on it.
                """
        )

        @OptionGroup var global: GlobalOptions

        func run() async throws { try await ClockCommand.judge(isRight: false, global) }
    }

    private static func judge(isRight: Bool, _ global: GlobalOptions) async throws {
        try await Session.run(global) { session in
            let status = try await session.client.cluster.status()
            guard let step = status.clockJump else {
                throw Failure(
                    .refused,
                    "node \(status.nodeID) has no clock jump to confirm or refuse"
                )
            }
            let time = try await session.client.cluster.confirmClock(
                isRight: isRight,
                aheadMs: step.aheadMs
            ).milliseconds
            try session.show(
                ["confirmed": isRight, "time": Times.json(time)],
                isRight
                    ? "time goes on from \(Times.text(time))\n"
                    : "time goes on as before, from \(Times.text(time)): set the machine's clock right\n"
            )
        }
    }
}

extension ClockJump {
    /// The description of the clock jump in the output of `cluster status`.
    var text: String {
        // Round to the nearest minute, because the two clocks are not read at the same instant.
        let ahead = Times.length(UInt64(max(0, aheadMs + 30_000)))
        let shown = Times.text(timeMs + aheadMs)
        return
            "\(Times.text(timeMs)); the machine's clock is \(ahead) ahead (\(shown)) and not followed. "
            + (refused
                ? "Set it right"
                : "Is it right? casectl clock confirm, or casectl clock refuse")
    }
}
