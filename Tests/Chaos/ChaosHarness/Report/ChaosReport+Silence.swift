extension ChaosReport {
    /// Returns the longest gap between acknowledged writes during each fault of this kind, in
    /// milliseconds. A gap that extends beyond the fault counts in full.
    package func silences(during kind: FaultKind) -> [Int] {
        made.filter { $0.fault.kind == kind }.map { silence(during: $0) }
    }

    /// Returns the longest gap between acknowledged writes during one fault, in milliseconds.
    func silence(during made: Journal.Made) -> Int {
        if let measured = made.shardSilence { return Int(measured / .milliseconds(1)) }
        let end = made.to ?? ended
        let first = lower(made.from)
        var previous = first > 0 ? writes[first - 1] : made.from
        var longest: Int64 = 0
        for position in first..<writes.count {
            longest = max(longest, writes[position] - previous)
            previous = writes[position]
            if writes[position] > end { break }
        }
        return Int(longest / 1_000)
    }

    /// Returns the index of the first write acknowledged at or after `time`.
    private func lower(_ time: Int64) -> Int {
        var (low, high) = (0, writes.count)
        while low < high {
            let middle = (low + high) / 2
            if writes[middle] < time { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// The number of times that each rare event occurred.
    package var rarities: [String: Int] {
        Journal.Encounter.allCases.reduce(into: [:]) { $0[$1.rawValue] = encounters[$1] ?? 0 }
    }
}
