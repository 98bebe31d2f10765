import CaseModel

/// Counts a node's watch streams per caller, and decides which stream to close when a limit is
/// reached.
///
/// Customers' streams are closed before staff's, so they cannot crowd out staff. Among the
/// candidates, the oldest is closed, because users are most likely looking at the newest. The limit
/// per caller keeps one customer from crowding out others.
struct WatchSlots {
    /// The maximum number of watch streams per caller. It is enough for all of a person's browsers,
    /// or for a program that opens many streams.
    static let callerMax = 64
    /// The maximum for a token of one case. Anybody gets such a token by beginning a chat, and the
    /// tabs of a browser share one stream.
    static let caseMax = 8
    /// The maximum number of watches per node. Each watch stores a position for every shard.
    static let nodeMax = 10_000

    private struct Slot {
        let caller: UserID
        let isCustomer: Bool
        let network: String?
    }

    private var last: UInt64 = 0
    private var slots: [UInt64: Slot] = [:]
    /// Each caller's watch IDs, oldest first.
    private var callers: [UserID: [UInt64]] = [:]
    /// The number of watches of each customer, or of each network address's visitors.
    private var networks: [String: Int] = [:]

    var count: Int { slots.count }

    /// Registers a watch. Returns its ID, and the ID of a watch to evict if a limit is exceeded. At
    /// the node's limit, customers' watches are evicted first, so a customer's new watch may itself
    /// be evicted. `network` names the customer, or a visitor's address: the one with the most watches
    /// gives way first.
    mutating func begin(
        _ caller: UserID,
        isCustomer: Bool,
        limit: Int = callerMax,
        network: String? = nil
    ) -> (id: UInt64, leaver: UInt64?) {
        last += 1
        slots[last] = Slot(caller: caller, isCustomer: isCustomer, network: network)
        if let network { networks[network, default: 0] += 1 }
        callers[caller, default: []].append(last)
        if let own = callers[caller], own.count > limit { return (last, own.first) }
        guard slots.count > Self.nodeMax else { return (last, nil) }
        let customers = slots.filter(\.value.isCustomer).map { id, slot in
            (rank: -(slot.network.flatMap { networks[$0] } ?? 1), id: id)
        }
        return (last, customers.min { $0 < $1 }?.id ?? slots.keys.min())
    }

    mutating func end(_ id: UInt64) {
        guard let slot = slots.removeValue(forKey: id) else { return }
        if let network = slot.network, let count = networks[network] {
            networks[network] = count > 1 ? count - 1 : nil
        }
        callers[slot.caller]?.removeAll { $0 == id }
        if callers[slot.caller]?.isEmpty ?? false { callers[slot.caller] = nil }
    }
}
