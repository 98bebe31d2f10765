import Primitives

/// All faults of a run, generated from a seed before the run starts. The same seed and settings
/// always give the same plan, regardless of how the cluster behaves.
///
/// A plan never includes these faults, because the product does not promise to survive them:
/// - Loss of durable data on a majority. One disk is wiped at a time, and the harness waits for its
///   replacement to finish before wiping the next. Unsynced data may be lost on all nodes at once.
/// - Wrong clocks on a majority. Only one clock is wrong at a time.
package struct FaultPlan: Hashable, Codable, Sendable {
    /// The inputs from which a plan is generated.
    package struct Settings: Hashable, Codable, Sendable {
        /// The seed for all random choices.
        package var seed: UInt64
        /// The plan's duration, in milliseconds.
        package var lasts: Int
        /// The number of nodes.
        package var nodes = 3
        /// The kinds of faults to include.
        package var kinds = FaultKind.allCases
    }

    /// The settings from which the plan was generated.
    package let settings: Settings
    /// The faults, sorted by start time.
    package let faults: [PlannedFault]

    /// The maximum number of concurrent faults. With more, too few calls would succeed for the
    /// checks to be meaningful.
    static let togetherMax = 3
    /// The range of the pause before the next fault begins, in milliseconds.
    static let pauseMilliseconds = 300...2_500
    /// The percentage of faults that begin without waiting for earlier faults to end.
    static let percentTogether = 55

    /// The fault kinds that are injected twice as often as the rest. `suspend` is included because
    /// no other fault makes a replaced leader keep answering clients.
    static let twice: Set<FaultKind> = [.suspend]

    /// The time that a node needs after a fault to participate in the cluster again, in
    /// milliseconds.
    static let recovery = 2_000

    /// Generates a plan from the seed in `settings`.
    package init(_ settings: Settings) {
        self.settings = settings
        var drawing = Drawing(settings)
        faults = drawing.run()
    }

    private init(settings: Settings, faults: [PlannedFault]) {
        self.settings = settings
        self.faults = faults
    }

    /// Returns a plan with only the faults that start in `window` (in milliseconds). Times are
    /// shifted so that the window starts at 0.
    package func piece(_ window: Range<Int>) -> FaultPlan {
        var faults = faults.filter { window.contains($0.startsAt) }
        for position in faults.indices {
            faults[position].number = position
            faults[position].startsAt -= window.lowerBound
        }
        var settings = settings
        settings.lasts = max(window.count, faults.map(\.endsAt).max() ?? 0)
        return FaultPlan(settings: settings, faults: faults)
    }

    /// The number of faults of each kind.
    package var counts: [FaultKind: Int] {
        faults.reduce(into: [:]) { $0[$1.kind, default: 0] += 1 }
    }

    /// Returns whether a process started in `slot` at `time` will end in a power cut. If so, it
    /// must run on a disk that discards unsynced writes.
    func losesUnsynced(slot: Int, from time: Int) -> Bool {
        let next = faults.first {
            $0.kind.stopsProcess && $0.slots.contains(slot) && $0.startsAt >= time
        }
        return next?.kind.losesUnsynced ?? false
    }
}

/// Generates a plan's random faults one by one.
private struct Drawing {
    let settings: FaultPlan.Settings
    var random: SeededGenerator
    var faults: [PlannedFault] = []
    /// The fault kinds not yet used in the current round. A round uses every kind at least once, in
    /// random order, so that no kind is rare.
    var hand: [FaultKind] = []

    init(_ settings: FaultPlan.Settings) {
        self.settings = settings
        random = SeededGenerator(seed: settings.seed)
    }

    mutating func run() -> [PlannedFault] {
        guard !settings.kinds.isEmpty else { return [] }
        var time = Int.random(in: FaultPlan.pauseMilliseconds, using: &random)
        while let fault = draw(at: time), fault.endsAt <= settings.lasts {
            faults.append(fault)
            let isTogether = Int.random(in: 0..<100, using: &random) < FaultPlan.percentTogether
            let pause = Int.random(in: FaultPlan.pauseMilliseconds, using: &random)
            time = isTogether ? time + pause : max(time, busyUntil) + pause
        }
        faults.sort { ($0.startsAt, $0.number) < ($1.startsAt, $1.number) }
        for number in faults.indices { faults[number].number = number }
        return faults
    }

    private var busyUntil: Int { faults.map(\.endsAt).max() ?? 0 }

    /// Returns the next fault, starting at or after `time`. Returns nil if it does not fit before
    /// the end of the plan.
    private mutating func draw(at time: Int) -> PlannedFault? {
        if hand.isEmpty {
            let again = settings.kinds.filter { FaultPlan.twice.contains($0) }
            hand = (settings.kinds + again).shuffled(using: &random)
        }
        let kind = hand.removeLast()
        var fault = PlannedFault(
            number: faults.count,
            kind: kind,
            startsAt: time,
            lasts: Int.random(in: kind.lastsMilliseconds, using: &random),
            slots: slots(for: kind),
            strength: strength(of: kind)
        )
        while let conflict = conflict(with: fault) {
            let recovery = conflict.disturbs(fault) ? FaultPlan.recovery : 0
            fault.startsAt = conflict.endsAt + recovery + 1
            guard fault.endsAt <= settings.lasts else { return nil }
        }
        return fault
    }

    /// Returns a planned fault that prevents `fault` from running at its current start time.
    private func conflict(with fault: PlannedFault) -> PlannedFault? {
        let running = faults.filter {
            $0.startsAt <= fault.endsAt && $0.endsAt >= fault.startsAt
        }
        if let alone = faults.first(where: { $0.disturbs(fault) }) { return alone }
        if running.count >= FaultPlan.togetherMax { return running.min { $0.endsAt < $1.endsAt } }
        return running.first { other in
            guard other.kind.means == fault.kind.means else { return false }
            // The whole cluster has at most one clock fault, one partition and one link quality
            // fault at a time. Process and disk faults conflict only if they affect the same node.
            switch fault.kind.means {
            case .clock, .cuts, .quality: return true
            case .process, .disk: return !Set(other.slots).isDisjoint(with: fault.slots)
            }
        }
    }

    private mutating func slots(for kind: FaultKind) -> [Int] {
        let all = Array(0..<settings.nodes).shuffled(using: &random)
        switch kind {
        case .killAll, .powerCutAll: return all.sorted()
        case .cutHalves: return Array(all.prefix(settings.nodes / 2)).sorted()
        case .cutOneWay, .bridge: return Array(all.prefix(2))
        case .delay, .jitter, .loss:
            return Array(all.prefix(Int.random(in: 1...settings.nodes, using: &random))).sorted()
        default: return [all[0]]
        }
    }

    private mutating func strength(of kind: FaultKind) -> Int {
        switch kind {
        case .delay: Int.random(in: 20...250, using: &random)
        case .jitter: Int.random(in: 20...400, using: &random)
        case .loss: Int.random(in: 2...20, using: &random)
        case .diskSlow: Int.random(in: 20...600, using: &random)
        case .clockJump:
            Int.random(in: 1_000...3_600_000, using: &random)
                * (Bool.random(using: &random) ? 1 : -1)
        case .clockDrift:
            Int.random(in: 10...500, using: &random) * (Bool.random(using: &random) ? 1 : -1)
        default: 0
        }
    }
}
