import Primitives
import Synchronization

/// One endpoint of a simulated network link.
enum Party: Hashable, Sendable, CustomStringConvertible {
    /// The node in the given slot.
    case node(Int)
    /// All clients.
    case clients

    var description: String {
        switch self {
        case .node(let slot): "node \(slot + 1)"
        case .clients: "clients"
        }
    }
}

/// Simulates network faults in one direction between two parties. Thread-safe.
final class Link: Sendable {
    /// A link's delay, jitter and loss rate.
    struct Quality: Hashable, Sendable {
        /// The fixed delay of all data, in milliseconds.
        var delay = 0
        /// The maximum extra delay in milliseconds. Each chunk gets a random delay up to this
        /// value.
        var jitter = 0
        /// The percentage of chunks whose first transmission is lost.
        var lossPercent = 0
    }

    /// The outcome of sending one chunk of bytes.
    enum Fate: Equatable {
        /// The chunk arrives after this delay.
        case late(milliseconds: Int)
        /// The connection is reset.
        case reset
    }

    /// The retransmission delay of a lost chunk, in milliseconds. It ranges from Linux's minimum
    /// TCP timeout to the backoff after a few consecutive losses.
    static let resendMilliseconds = 200...1_200
    /// On average, one in this many lost chunks resets the connection.
    static let resetsPerLoss = 8

    private struct State {
        /// The IDs of the injected faults that currently block this link.
        var cuts: Set<Int> = []
        var qualities: [Int: Quality] = [:]
        var random: SeededGenerator
    }

    private let state: Mutex<State>

    init(seed: UInt64) { state = Mutex(State(random: SeededGenerator(seed: seed))) }

    /// Whether the link blocks all traffic.
    var isCut: Bool { state.withLock { !$0.cuts.isEmpty } }

    func cut(by fault: Int) { state.withLock { _ = $0.cuts.insert(fault) } }

    func mend(by fault: Int) {
        state.withLock {
            $0.cuts.remove(fault)
            $0.qualities[fault] = nil
        }
    }

    func heal() {
        state.withLock {
            $0.cuts = []
            $0.qualities = [:]
        }
    }

    func worsen(_ quality: Quality, by fault: Int) {
        state.withLock { $0.qualities[fault] = quality }
    }

    /// Randomly chooses the outcome for the next chunk.
    func fate() -> Fate {
        state.withLock { state in
            guard !state.qualities.isEmpty else { return .late(milliseconds: 0) }
            var late = 0
            for quality in state.qualities.values {
                late += quality.delay
                if quality.jitter > 0 {
                    late += Int.random(in: 0...quality.jitter, using: &state.random)
                }
                guard Int.random(in: 0..<100, using: &state.random) < quality.lossPercent else {
                    continue
                }
                if Int.random(in: 0..<Self.resetsPerLoss, using: &state.random) == 0 {
                    return .reset
                }
                late += Int.random(in: Self.resendMilliseconds, using: &state.random)
            }
            return .late(milliseconds: late)
        }
    }
}

/// All links between nodes, and between clients and nodes.
final class Fabric: Sendable {
    private let links: [Pair: Link]
    private struct Pair: Hashable { let from: Party, to: Party }

    /// Creates all links. `seed` determines their random jitter and losses.
    init(nodes: Int, seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        let parties = (0..<nodes).map { Party.node($0) } + [.clients]
        var links: [Pair: Link] = [:]
        for from in parties {
            for to in parties where from != to {
                links[Pair(from: from, to: to)] = Link(seed: random.next())
            }
        }
        self.links = links
    }

    /// Returns the link in the given direction, or nil if both parties are the same.
    func link(_ from: Party, _ to: Party) -> Link? { links[Pair(from: from, to: to)] }

    /// Returns the links in both directions between two parties.
    func both(_ one: Party, _ other: Party) -> [Link] {
        [link(one, other), link(other, one)].compactMap { $0 }
    }

    var all: [Link] { Array(links.values) }
}
