import Primitives

/// Tracks network links and decides whether a message is dropped, delayed or duplicated. `World`
/// performs the delivery.
///
/// Endpoints are numbers. Nodes use their ID, and clients use numbers from `clientsFrom` upward.
struct SimulatedNetwork {
    /// The lowest endpoint number for clients.
    static let clientsFrom: UInt64 = 1 << 32

    private let options: NetworkOptions
    private var isHealed = false
    /// The directed links that drop all messages.
    private var cut: Set<Link> = []

    /// A kind of connection between two endpoints. Each kind can fail independently.
    enum Channel: CaseIterable {
        /// Raft messages between replicas.
        case replicas
        /// RPCs, snapshots and client requests.
        case calls
    }

    private struct Link: Hashable {
        let from: UInt64
        let to: UInt64
        let channel: Channel
    }

    init(_ options: NetworkOptions) { self.options = options }

    /// Cuts a link in one direction.
    mutating func cutLink(_ from: UInt64, _ to: UInt64, _ channels: [Channel]) {
        for channel in channels { cut.insert(Link(from: from, to: to, channel: channel)) }
    }

    /// Restores all cut links.
    mutating func openAll() { cut = [] }

    /// Stops all network faults: messages are no longer dropped, duplicated or held back.
    mutating func heal() {
        isHealed = true
        cut = []
    }

    /// Returns the delay of each copy of a message, in microseconds. The result is empty if the
    /// message is lost.
    func fate(
        _ from: UInt64,
        _ to: UInt64,
        _ channel: Channel,
        _ random: inout SeededGenerator,
        _ coverage: inout Coverage
    ) -> [Int64] {
        let delay = Int64.random(in: options.delay, using: &random)
        guard !isHealed else { return [delay] }
        guard !cut.contains(Link(from: from, to: to, channel: channel)) else { return [] }
        func happens(_ perMille: Int) -> Bool {
            perMille > 0 && Int.random(in: 0..<1_000, using: &random) < perMille
        }
        if channel == .replicas || options.dropsCalls, happens(options.dropPerMille) {
            coverage[.droppedMessage] += 1
            return []
        }
        var arrivals = [delay]
        if happens(options.delayPerMille) {
            coverage[.delayedMessage] += 1
            arrivals = [Int64.random(in: 0...options.longDelay, using: &random)]
        }
        if happens(options.duplicatePerMille) {
            coverage[.duplicatedMessage] += 1
            arrivals.append(Int64.random(in: 0...options.longDelay, using: &random))
        }
        return arrivals
    }
}
