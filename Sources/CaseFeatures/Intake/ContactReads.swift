import CaseModel
import CaseProtocol
import CaseStore
import ClusterPrimitives

// What a contact on its way to its case asks of shards.

extension ReadRecord: ShardQuery {
    func read(_ shard: ShardReader) throws -> CaseRecord? { try shard.record(id) }
}

extension ReadKey: ShardQuery {
    func read(_ shard: ShardReader) throws -> KeyLookup {
        try shard.keyResult(scope, byIntake: true)
    }
}

extension ReadClaim: ShardQuery {
    func read(_ shard: ShardReader) throws -> CaseID? {
        try shard.claim(key: ShardCommand.digest(ofName: key), channel: channel)?.caseID
    }
}

extension ReadContactLines: ShardQuery {
    /// Pages of a history that are searched. What stands behind them is not found, and comes a second time.
    private static let pagesMax = 20

    func read(_ shard: ShardReader) throws -> [String] {
        var lines: [String] = []
        var after: UInt64 = 0
        for _ in 0..<Self.pagesMax {
            let page = try shard.entries(
                of: id,
                after: after,
                limit: CasesService.pageMax,
                includeStaff: true
            )
            guard let last = page.last else { break }
            after = last.number
            for entry in page where entry.event.interaction?.externalKey == key {
                lines += entry.event.message.split(separator: "\n").map(String.init)
            }
        }
        return lines
    }
}

extension ListRefusedMails: ShardQuery {
    typealias Answer = PBRefusedResponse

    func read(_ shard: ShardReader) throws -> PBRefusedResponse {
        let mails = try shard.refusedMails(limit: limit)
        return .with {
            $0.mails = mails.map { at, mail in
                .with {
                    $0.at = at.rawValue
                    $0.from = mail.from
                    $0.reason = mail.reason
                }
            }
        }
    }
}

extension ReadLatestMail: ShardQuery {
    /// Cases that are looked at, those that changed last.
    private static let casesMax = 20

    /// Entries of each that are looked at: more than five days bring.
    private static let entriesMax: UInt64 = 400

    func read(_ shard: ShardReader) throws -> Interaction? {
        var cases: [CaseRecord] = []
        if let id {
            cases = try shard.record(id).map { [$0] } ?? []
        } else {
            var query = CaseQuery(scope: nil)
            query.requesters = requesters
            query.updatedSince = since
            query.sort = .updatedDescending
            query.limit = Self.casesMax
            cases = try shard.list(query).records
        }
        var latest: Interaction?
        // Case by case: the texts of all may be too much for the memory.
        for record in cases {
            let entries = try shard.entries(
                of: record.id,
                after: record.entryCount - min(record.entryCount, Self.entriesMax),
                limit: Int(Self.entriesMax),
                includeStaff: false
            )
            for mail in entries.lazy.compactMap({ $0.event.outgoingMail?.mail })
            where mail.sentAt >= max(since, latest?.sentAt ?? .zero) && isFor(mail) {
                latest = mail
            }
        }
        return latest
    }

    private func isFor(_ mail: Interaction) -> Bool {
        addresses.isEmpty
            || ([mail.sentTo] + mail.copies).contains { addresses.contains($0.lowercased()) }
    }
}

extension CaseEvent {
    /// What somebody said or wrote in it; empty for any other event.
    fileprivate var message: String {
        switch self {
        case .created(let new): new.firstMessage.text
        case .commentAdded(let message, _): message.text
        case .noteAdded(let text, _): text
        default: ""
        }
    }
}
