import CaseModel

/// Counts a node's watches per caller, and decides which watch to evict at a limit.
///
/// The oldest watch is evicted, because users are most likely looking at the newest. Customers'
/// watches are evicted first, so they cannot crowd out staff. The limit per caller keeps one
/// customer from crowding out others.
struct WatchPlaces {
    /// The maximum number of watch streams per caller. It is enough for all of a person's browsers,
    /// or for a program that opens many streams.
    static let callerMax = 64
    /// The maximum number of watches per node. Each watch stores a position for every shard.
    static let nodeMax = 10_000

    private struct Place {
        let caller: PrincipalID
        let isCustomer: Bool
    }

    private var last: UInt64 = 0
    private var places: [UInt64: Place] = [:]
    /// Each caller's watch IDs, oldest first.
    private var callers: [PrincipalID: [UInt64]] = [:]

    var count: Int { places.count }

    /// Registers a watch. Returns its ID, and the ID of a watch to evict if a limit is exceeded.
    /// The new watch itself is evicted if it may not displace any other.
    mutating func begin(
        _ caller: PrincipalID,
        isCustomer: Bool
    ) -> (id: UInt64, leaver: UInt64?) {
        last += 1
        places[last] = Place(caller: caller, isCustomer: isCustomer)
        callers[caller, default: []].append(last)
        if let own = callers[caller], own.count > Self.callerMax { return (last, own.first) }
        guard places.count > Self.nodeMax else { return (last, nil) }
        let customers = places.lazy.filter(\.value.isCustomer).map(\.key)
        return (last, customers.min() ?? places.keys.min())
    }

    mutating func end(_ id: UInt64) {
        guard let place = places.removeValue(forKey: id) else { return }
        callers[place.caller]?.removeAll { $0 == id }
        if callers[place.caller]?.isEmpty ?? false { callers[place.caller] = nil }
    }
}
