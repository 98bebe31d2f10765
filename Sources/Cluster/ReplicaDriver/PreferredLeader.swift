/// Decides when to transfer leadership back to the group's preferred leader.
///
/// When a node fails, other nodes take over the groups that it led. To rebalance the load, they
/// transfer leadership back once the node has been responsive and caught up for a while.
///
/// A node with a bad disk or clock may lose leadership repeatedly. The delay between transfers
/// therefore grows exponentially. It is reset once the node has led for a long time.
///
/// A transfer is used instead of an election, because it lets the old leader's in-flight requests
/// finish.
struct PreferredLeader {
    /// The preferred leader's condition at one tick.
    enum PeerStatus {
        case leads
        /// The preferred leader could take over from this replica: it has caught up and has
        /// responded recently.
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
    /// If the preferred leader does not respond for more than this many ticks, the count of its
    /// healthy ticks (`fitTicks`) starts over.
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
    /// - Parameter peerStatus: The preferred leader's condition. Nil if this replica is the preferred
    ///   leader, or if neither of the two leads.
    /// - Returns: Whether to transfer leadership now.
    mutating func tick(_ peerStatus: PeerStatus?) -> Bool {
        sinceReturn = min(sinceReturn + 1, pauseMax)
        ledTicks = peerStatus == .leads ? min(ledTicks + 1, pauseMax) : 0
        if ledTicks == pauseMax { pause = 0 }
        switch peerStatus {
        case .fit:
            fitTicks += 1
            silentTicks = 0
        case .silent:
            silentTicks += 1
            if silentTicks > silentTicksMax { fitTicks = 0 }
        case .leads, .unfit, nil: fitTicks = 0
        }
        guard peerStatus == .fit, fitTicks >= fitTicksMin, sinceReturn >= pause else {
            return false
        }
        pause = min(max(2 * pause, pauseMin), pauseMax)
        fitTicks = 0
        sinceReturn = 0
        return true
    }
}
