import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import Primitives
import ShardRuntime

/// Tries one trigger on the latest cases as they were at its moment, with the matcher of the real run.
///
/// Profiles and business hours are today's, because they have no history.
struct TriggerTest: Sendable {
    static let casesMax = 1_000
    /// The number of cases that are read at once. Each may bring a raw email of 4 MiB.
    private static let concurrentMax = 4

    private let trigger: Trigger
    private let set: TriggerSet
    private let intake: IntakeService

    private var context: ServiceContext { intake.context }

    init(_ trigger: Trigger, _ intake: IntakeService) {
        (self.trigger, self.set, self.intake) = (trigger, TriggerSet([trigger]), intake)
    }

    func run(by actor: Actor) async throws -> TestTriggerResponse {
        var response = TestTriggerResponse()
        var query = CaseQuery(scope: actor)
        (query.statuses, query.sort) = (Array(CaseStatus.allCases), .createdDescending)
        repeat {
            query.limit = min(Self.casesMax - Int(response.tested), CasesService.pageMax)
            let pages = try await context.queryAll(ListCases(query))
            let page = ListService.merge(pages, query.sort, limit: query.limit)
            response.matches += try await matches(among: page.records)
            response.tested += UInt32(page.records.count)
            query.after = page.next
        } while query.after != nil && response.tested < Self.casesMax
        return response
    }

    /// Counts the cases that a trigger on time would act on now.
    func countDue() async throws -> UInt32 {
        guard let wait = set.waits.first else { return 0 }
        // Business hours never pass faster than the calendar's.
        let latest = context.clock.now() - wait.span
        let stays = wait.statuses.map {
            ReadDueCases.Stays(status: $0, from: .zero, through: latest)
        }
        var count = 0
        for shard in context.shards {
            try await context.forEachDue(ReadDueCases(ranges: stays), in: shard) { records in
                for record in records where record.runsTriggers {
                    if try await isMatch(record) { count += 1 }
                }
            }
        }
        return UInt32(clamping: count)
    }

    private func matches(among records: [CaseRecord]) async throws -> [TriggerMatch] {
        try await withThrowingTaskGroup(of: CaseID?.self) { group in
            var found: Set<CaseID?> = []
            for (index, record) in records.enumerated() {
                if index >= Self.concurrentMax, let id = try await group.next() { found.insert(id) }
                try Task.checkCancellation()
                group.addTask { try await isMatch(record) ? record.id : nil }
            }
            for try await id in group { found.insert(id) }
            return records.filter { found.contains($0.id) }.map(TriggerMatch.init)
        }
    }

    private func isMatch(_ record: CaseRecord) async throws -> Bool {
        let found: [Trigger]
        switch trigger.runsOn {
        case .created: return try await !matchOnCreation(record).isEmpty
        case .timeInStatus: found = matchOnTime(record)
        default: found = try await matchOnChanges(record)
        }
        return try await !context.matchingCompany(found, of: record.requester).isEmpty
    }

    private func matchOnTime(_ record: CaseRecord) -> [Trigger] {
        let (state, ran) = (context.system.machine.state, record.triggerMarks?.waits ?? [])
        return set.due(record, since: record.statusSince, ran: ran, at: context.clock.now(), state)
    }

    private func matchOnChanges(_ record: CaseRecord) async throws -> [Trigger] {
        guard record.version > 1, let shard = context.shard(of: record.id) else { return [] }
        let query = ReadLatestVersions(id: record.id, lastEntry: record.entryCount)
        let versions = try await context.query(query, of: shard)
        let state = context.system.machine.state
        for index in versions.indices {
            guard let cause = TriggerCause(versions[index...], of: record, isLate: false) else {
                continue
            }
            let found = set.candidates(for: cause.event, of: record, state)
            if !found.isEmpty { return found }
        }
        return []
    }

    private func matchOnCreation(_ record: CaseRecord) async throws -> [Trigger] {
        let query = ReadCreation(
            id: record.id,
            withRaw: !trigger.words.isEmpty || !trigger.header.isEmpty
        )
        guard let shard = context.shard(of: record.id),
            var new = try await context.query(query, of: shard)?.new
        else { return [] }
        // A new desk has nothing but samples to try a trigger on.
        new.isSample = false
        let state = context.system.machine.state
        var found = set.candidates(for: new, saying: nil, at: record.createdAt, state)
        // The stored message has its quoted history. Only a match is worth parsing the email again.
        if !found.isEmpty, !trigger.words.isEmpty, let mail = new.firstMessage.interaction,
            mail.channel == .email, !mail.raw.isEmpty
        {
            let text = try await intake.parse(mail.raw, as: .email).contact.text
            found = set.candidates(for: new, saying: text, at: record.createdAt, state)
        }
        // The stored values are those that the triggers of that day left, except the queue.
        let values = TriggerValues(new, by: record.firstWorker)
        found = found.filter { $0.accepts(values) }
        return try await context.matchingCompany(found, of: new.requester)
    }
}

extension ReadLatestVersions: ShardQuery {
    private static let entriesMax: UInt64 = 200

    func read(_ shard: ShardReader) throws -> [CaseVersion] {
        guard let id else { return [] }
        let count = min(lastEntry, Self.entriesMax)
        let versions = try shard.versions(of: id, after: lastEntry - count, entriesMax: Int(count))
        // The first version is the creation, or may be cut.
        return versions.dropFirst().map { version in
            var short = version
            for (index, event) in version.events.enumerated() {
                guard case .commentAdded(var message, let byThirdParty) = event else { continue }
                message.interaction?.html = ""
                short.events[index] = .commentAdded(message, byThirdParty: byThirdParty)
            }
            return short
        }
    }
}

extension TriggerMatch {
    fileprivate init(_ record: CaseRecord) {
        self.init()
        let customer = record.requester
        (idText, number, title) = (record.id.description, record.number, record.title)
        from = [customer.email, customer.phone, customer.name].first { !$0.isEmpty } ?? ""
        createdAtMs = record.createdAt.rawValue
    }
}

extension ReadCreation: ShardQuery {
    /// The entries of a creation, and that of the triggers that acted, which may follow them.
    private static let entriesMax = 8
    /// The entries in which a chat's first real line is looked for.
    private static let chatEntriesMax = 50
    static let readsFile = true

    func read(_ shard: ShardReader) throws -> Creation? {
        guard let id else { return nil }
        let entries = try shard.entries(of: id, limit: Self.entriesMax, includeStaff: true)
        guard let first = entries.first, case .created(var new) = first.event else { return nil }
        // A shard runs no triggers on the cases that it creates itself: for a message that is split
        // off, which has no recipient, and for an archived case whose merge staff undo.
        let isSplit = first.role == .intake && first.via == nil && new.channelInfo.isEmpty
        let isUnmerged = first.role.isStaff && new.firstMessage.interaction?.attachments == []
        if isSplit && new.links.map(\.kind) == [.relatedTo] || isUnmerged { return nil }
        for case .triggered(let run) in entries.map(\.event) where !run.isMarked {
            new.queue.id = run.addressedTo
            break
        }
        new.firstMessage.interaction?.html = ""
        var original = FileContent.missing
        if withRaw, !first.isRedacted {
            original = try shard.original(of: id, entry: 1, includeStaff: true)
            new.firstMessage.interaction?.raw = original.bytes ?? []
        }
        var names: [String] = []
        if new.visitor?.awaitsTitle == true {
            let later = try shard.entries(of: id, limit: Self.chatEntriesMax, includeStaff: true)
            for case .triggered(let run) in later.map(\.event) { names += run.names }
            for entry in later {
                if case .fieldChanged(FieldName.title, _, _) = entry.event { break }
                guard case .commentAdded(let line, false) = entry.event, entry.role == .requester
                else { continue }
                new.firstMessage.text += "\n" + line.text
            }
        }
        return Creation(new: new, triggerNames: names, original: original.object)
    }

    func needsBucket(for answer: Creation?) -> Bool { answer?.original != nil }

    func fetch(
        into answer: inout Creation?,
        of shard: GroupRoute<ShardMachine>,
        _ context: ServiceContext
    ) async throws {
        guard let object = answer?.original else { return }
        answer?.new.firstMessage.interaction?.raw = try await context.content(of: object, in: shard)
    }
}
