/// A time window of a fault plan that once exposed a bug. Every full test run replays it as a
/// regression test. The timing is not exactly reproducible, but the same faults overlap again.
package struct KnownPiece: Sendable {
    /// The seed of the plan.
    package let seed: UInt64
    /// The whole plan's length, in milliseconds.
    package let lasts: Int
    /// The part of the plan to replay, in milliseconds.
    package let window: Range<Int>
    /// A description of the bug that was found.
    package let found: String
    /// The kinds of faults from which the plan was drawn. Another list gives another plan.
    package var kinds = FaultKind.allCases.filter { $0 != .rollback }

    /// All fault sequences that are replayed as regression tests, oldest first.
    package static let all = [
        KnownPiece(
            seed: 430_169_956,
            lasts: 2 * 60_000,
            window: 36_000..<58_000,
            found:
                "closed early: one disk lost, another node's clock half an hour behind, the earlier one followed"
        ),
        KnownPiece(
            seed: 512_629_171,
            lasts: 6 * 60_000,
            window: 291_000..<310_000,
            found: "a node ended: reads on a store that a snapshot replaces"
        ),
        KnownPiece(
            seed: 606_728_462,
            lasts: 60_000,
            window: 19_000..<21_000,
            found:
                "the harness waited for itself: a disk replaced, another failed, and a power cut that held its node"
        ),
        KnownPiece(
            seed: 20_270_103,
            lasts: 6 * 60_000,
            window: 270_000..<340_000,
            found: "a node crashed: its start failed on a full disk, which also held its output",
            kinds: FaultKind.allCases
        ),
        KnownPiece(
            seed: 1_548,
            lasts: 60_000,
            window: 0..<5_000,
            found:
                "the check asked too much: two nodes restart, and one clock has lost less than the outage lasted",
            kinds: [.killAll, .cutNode, .clockDrift]
        ),
    ]
}
