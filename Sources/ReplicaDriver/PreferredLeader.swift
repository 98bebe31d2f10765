/// Decides when to transfer leadership back to the group's preferred leader.
///
/// After a failure, the surviving nodes lead all groups, and would keep them after the other nodes
/// recover. The leader therefore transfers leadership once the preferred leader has been responsive
/// and caught up for a while. The preferred leader may keep giving up leadership because of its
/// disk or clock. The delay between transfers then grows exponentially, until that node has led for
/// a long time.
///
/// The preferred leader does not simply campaign: a deposed leader fails its in-flight requests,
/// whereas a transfer lets them finish.
struct PreferredLeader {
    /// The preferred leader's condition at one tick.
    enum Standing {
        case leads
        /// This replica leads, and the preferred leader is caught up and has responded recently.
        case fit
        /// The preferred leader is caught up, but has not responded since the last quorum check.
        case silent
        /// The preferred leader is lagging or is not a voter.
        case unfit
    }

    /// The number of ticks for which the preferred leader must be `fit` before leadership is
    /// transferred to it.
    private let fitTicksMin: Int
    /// The initial delay between two transfers to the preferred leader, in ticks. The delay doubles
    /// after each transfer.
    private let pauseMin: Int
    private let pauseMax: Int
    /// `fitTicks` is reset if the preferred leader does not respond for more than this many ticks.
    private let silentTicksMax: Int
    private var pause = 0
    private var fitTicks = 0
    private var silentTicks = 0
    /// The ticks since the last transfer to the preferred leader, capped at `pauseMax`.
    private var sinceReturn = 0
    /// Consecutive ticks for which the preferred leader has led, capped at `pauseMax`.
    private var ledTicks = 0

    init(fitTicks: Int, pauseMin: Int, pauseMax: Int, silentTicksMax: Int) {
        fitTicksMin = fitTicks
        self.pauseMin = pauseMin
        self.pauseMax = pauseMax
        self.silentTicksMax = silentTicksMax
    }

    /// Advances by one tick.
    /// - Parameter standing: The preferred leader's condition. Nil if a third node leads, there is
    ///   no leader, or this replica is the preferred leader.
    /// - Returns: Whether to transfer leadership now.
    mutating func tick(_ standing: Standing?) -> Bool {
        sinceReturn = min(sinceReturn + 1, pauseMax)
        ledTicks = standing == .leads ? min(ledTicks + 1, pauseMax) : 0
        if ledTicks == pauseMax { pause = 0 }
        switch standing {
        case .fit:
            fitTicks += 1
            silentTicks = 0
        case .silent:
            silentTicks += 1
            if silentTicks > silentTicksMax { fitTicks = 0 }
        case .leads, .unfit, nil: fitTicks = 0
        }
        guard standing == .fit, fitTicks >= fitTicksMin, sinceReturn >= pause else { return false }
        pause = min(max(2 * pause, pauseMin), pauseMax)
        fitTicks = 0
        sinceReturn = 0
        return true
    }
}
