import CaseModel
import CaseStore
import Primitives
import ReplicaStore
import ShardRuntime

/// Compares the stores with the book at the end, and reads each case as each customer.
extension MergeBook {
    func check() {
        for id in caseIDs {
            let leader = world.leader(of: GroupID(shard: id.shard))
            guard let replica = leader as? ReplicaHost<CheckedShard>, let known = cases[id] else {
                return world.fail("shard \(id.shard) has no leader to ask in the end")
            }
            do throws(StoreError) {
                try replica.machine.machine.store.read { reader throws(StoreError) in
                    guard let record = try reader.record(id) else {
                        return world.fail("case \(id) is gone")
                    }
                    guard !record.isErased else { return }
                    try compare(record, with: known, reader)
                    for customer in Self.customers {
                        try checkView(
                            of: record,
                            by: customer,
                            isTheirs: customer == known.customer,
                            reader
                        )
                    }
                }
            } catch {
                world.fail("case \(id) can't be looked at in the end: \(error)")
            }
        }
    }

    private func compare(
        _ record: CaseRecord,
        with known: Case,
        _ reader: ShardReader
    ) throws(StoreError) {
        if record.mergedInto != known.target
            || record.mergeSources.map(\.id).sorted() != known.sources.keys.sorted()
        {
            world.fail("case \(record.id) has other merges than were committed")
        }
        let stored = try events(of: record.id, forStaff: true, reader).compactMap {
            event -> String? in
            guard case .commentAdded(let message, _) = event else { return nil }
            return message.text
        }
        if let lost = comments(in: record.id).first(where: { !stored.contains($0) }) {
            world.fail("case \(record.id): staff don't see '\(lost)'")
        }
    }

    /// A customer reads their own cases, all of their own words there, and nothing of anybody else.
    private func checkView(
        of record: CaseRecord,
        by customer: Actor,
        isTheirs: Bool,
        _ reader: ShardReader
    ) throws(StoreError) {
        let id = record.id
        let maySee = CaseMachine.maySee(customer, record)
        guard maySee == (isTheirs && record.status != .deleted) else {
            return world.fail("\(customer.id) has the wrong access to case \(id)")
        }
        guard maySee else { return }
        let (shown, events) = (
            record.redactedForRequester(), try events(of: id, forStaff: false, reader)
        )
        let bytes = shown.encodedBytes + events.flatMap(\.encodedBytes)
        func isShown(_ text: String) -> Bool { bytes.firstRange(of: Array(text.utf8)) != nil }
        for other in Self.customers + [Self.supervisor]
        where other != customer && isShown(Self.tag(of: other)) {
            world.fail("\(customer.id) reads words for \(other.id) in case \(id)")
        }
        let tellsOfMerge = events.contains { event in
            switch event {
            case .mergedInto, .mergeUndone, .mergeReceived, .mergeUnlinked: true
            default: false
            }
        }
        if tellsOfMerge || shown.merge != nil || !shown.mergeSources.isEmpty {
            world.fail("\(customer.id) learns of another case from the merges of case \(id)")
        }
        for text in comments(in: id) where text.hasPrefix(Self.tag(of: customer)) && !isShown(text)
        {
            world.fail("\(customer.id) can't read their own '\(text)' in case \(id)")
        }
    }

    private func events(
        of id: CaseID,
        forStaff: Bool,
        _ reader: ShardReader
    ) throws(StoreError) -> [CaseEvent] {
        var entries: [HistoryEntry] = []
        while true {
            let page = try reader.entries(
                of: id,
                after: entries.last?.number ?? 0,
                limit: StoreLimits.readPageMax,
                includeStaff: forStaff
            )
            guard !page.isEmpty else { return entries.map(\.event) }
            entries += page
        }
    }
}
