import CaseAPI
import CaseModel
import CaseStore
import Primitives

// The shard queries that are used to route an incoming email, chat or call to its case.

extension ReadRecord: ShardQuery {
    func read(_ shard: ShardReader) throws -> CaseRecord? { try shard.record(id) }
}

extension ReadKey: ShardQuery {
    func read(_ shard: ShardReader) throws -> KeyLookup {
        try shard.keyResult(scope, byIntake: !isClients)
    }
}

extension ReadClaim: ShardQuery {
    func read(_ shard: ShardReader) throws -> CaseID? {
        try shard.claim(key: ShardCommand.digest(ofName: key), channel: channel)?.caseID
    }
}

extension ReadContactLines: ShardQuery {
    /// The maximum number of history pages to read when checking which lines of a chat or call are
    /// already stored. Lines on later pages are missed, so they are stored a second time.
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
                // An empty line stands for each redacted one.
                let redacted = entry.event.interaction?.info.first {
                    $0.name == Interaction.redactedLines && entry.isRedacted
                }
                lines += repeatElement("", count: redacted.flatMap { Int($0.value) } ?? 0)
            }
        }
        return lines
    }
}

extension ListRejectedEmails: ShardQuery {
    typealias Answer = ListRejectedResponse

    func read(_ shard: ShardReader) throws -> ListRejectedResponse {
        let mails = try shard.rejectedEmails(through: through, limit: limit)
        return .with {
            $0.emails = mails.map { at, mail in
                .with {
                    $0.createdAtMs = at.rawValue
                    $0.from = mail.from
                    $0.reason = mail.reason
                }
            }
        }
    }
}

extension ReadLatestMail: ShardQuery {
    /// The number of most recently changed cases to search.
    private static let casesMax = 20

    /// The number of latest history entries to search per case. A bounce arrives within five days,
    /// and a case gets fewer entries than this in that time.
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
        // Read one case at a time, because the texts of all cases may not fit in memory.
        for record in cases {
            // Only staff's version of a reply has its Bcc recipients, whose copy may bounce too.
            let entries = try shard.entries(
                of: record.id,
                after: record.entryCount - min(record.entryCount, Self.entriesMax),
                limit: Int(Self.entriesMax),
                includeStaff: true
            ).filter { entry in
                guard entry.number > record.publicAfter else { return false }
                if case .repliesUnseen = entry.event { return true }
                return !entry.isInternal
            }
            for mail in entries.lazy.compactMap({ $0.event.outgoingMail?.mail })
            where mail.sentAt >= max(since, latest?.sentAt ?? .zero) && isFor(mail) {
                latest = mail
            }
        }
        return latest
    }

    private func isFor(_ mail: Interaction) -> Bool {
        addresses.isEmpty
            || ([mail.sentTo] + mail.allCopies).contains { addresses.contains($0.lowercased()) }
    }
}

extension CaseEvent {
    /// The event's message text, or an empty string if it has none.
    var message: String {
        switch self {
        case .created(let new): new.firstMessage.text
        case .commentAdded(let message, _): message.text
        case .noteAdded(let text, _): text
        default: ""
        }
    }
}
