import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import Synchronization

/// Reads one webhook's events, adds the parts that their shard does not have, and sends them.
struct WebhookSender: Sendable {
    /// The profiles whose events are on their way.
    ///
    /// A merge is a row in one shard, but concerns two profiles. Each event holds its profiles from
    /// reading them until it is answered, so an older state never arrives after a newer one.
    final class Claims: Sendable {
        fileprivate let profiles = Mutex<Set<String>>([])
    }

    /// Another event of the same profile is on its way. Try again soon.
    struct Busy: Error {}

    /// The result of reading a feed up to the next wanted event.
    struct Attempt {
        /// The last position that was read.
        let position: UInt64
        let hasMore: Bool
        /// The ID of the case or profile of the event at `position`.
        let subject: String
        /// Nil if no event was found.
        var delivery: WebhookDelivery?
    }

    /// The number of refusals after which an event may be set aside.
    private static let refusalsMax: UInt32 = 3

    let webhook: WebhookRecord
    /// The actor whose rights decide what is sent.
    let reader: Actor
    let client: WebhookClient
    var claims = Claims()

    private var context: ServiceContext { client.accounts.context }

    /// Sends a shard's next event. If that is refused once too often, also tries the next event of
    /// another case, which tells a bad event from a broken receiver.
    func perform(_ step: FeedSchedule.Step) async throws -> FeedSchedule.Outcome {
        var query = query(after: step.after)
        (query.held, query.heldThrough) = (
            step.overtake?.subject ?? "", step.overtake?.through ?? 0
        )
        let first = try await send(query, in: step.shard, after: step.failure)
        var probe: FeedSchedule.Probe?
        if let delivery = first.delivery, step.maySetAside, delivery.isRefusal,
            delivery.refusals >= Self.refusalsMax
        {
            (query.held, query.skipsHeld) = (first.subject, true)
            query.after = max(first.position, query.heldThrough)
            probe = await overtake(query, in: step.shard)
        }
        return .read(
            position: first.position,
            hasMore: first.hasMore,
            delivery: first.delivery,
            probe: probe
        )
    }

    /// Sends an event that is set aside. Returns nil if there is nothing to send any more.
    func resend(_ last: WebhookDelivery) async throws -> WebhookDelivery? {
        guard let source = last.source else { return nil }
        var query = query(after: source.position - 1)
        query.isResend = true
        return try await send(query, in: source.shard, after: last).delivery
    }

    private func query(after position: UInt64) -> ReadWebhookEvent {
        var query = ReadWebhookEvent(caller: reader, after: position, events: webhook.events)
        (query.isForPeople, query.webhook) = (webhook.format != .json, webhook.serial)
        return query
    }

    private func overtake(_ first: ReadWebhookEvent, in shard: Int) async -> FeedSchedule.Probe {
        var query = first
        var probe = FeedSchedule.Probe(subject: query.held, through: query.after)
        // A failed read only postpones the probe: the next step reports a shard that stays unreadable.
        while !Task.isCancelled, let found = try? await send(query, in: shard, after: nil) {
            (probe.through, probe.delivery) = (found.position, found.delivery)
            guard found.delivery == nil, found.hasMore else { break }
            query.after = found.position
        }
        return probe
    }

    /// Reads the next event and makes one attempt. `last` is the attempt before, if it is of the same
    /// event.
    private func send(
        _ query: ReadWebhookEvent,
        in shard: Int,
        after last: WebhookDelivery?
    ) async throws -> Attempt {
        let found = try await context.query(query, of: context.shards[shard])
        var attempt = Attempt(
            position: found.position,
            hasMore: found.hasMore,
            subject: found.subject
        )
        guard var event = found.event, let change = event.data else { return attempt }
        let isOfCase = !change.caseIDText.isEmpty
        let profiles: Set<String> =
            isOfCase ? [] : Set([found.subject, change.mergedFrom?.id ?? ""]).subtracting([""])
        let isFree = claims.profiles.withLock { held in
            guard held.isDisjoint(with: profiles) else { return false }
            held.formUnion(profiles)
            return true
        }
        guard isFree else { throw Busy() }
        defer { claims.profiles.withLock { $0.subtract(profiles) } }
        event.data = try await isOfCase ? completing(ofCase: change) : completing(ofProfile: change)
        if let former = change.previous?.requester.identity, !former.isEmpty,
            try await mayBeErased(UserID(former), since: event.timestampMs)
        {
            event.data?.forgetFormerCustomer()
        }
        guard let type = event.data?.firstType(among: webhook.events) else { return attempt }
        // A resent event keeps its ID, also after a restore has given the others new ones.
        let id = webhook.progress.eventID(shard: shard, position: found.position)
        (event.id, event.type) = (query.isResend ? last?.eventID ?? id : id, type)
        event.describe(context.system.machine.state)
        let before = last?.eventID == event.id ? last : nil
        attempt.delivery = await client.send(event, to: webhook, after: before)
        return attempt
    }

    // MARK: Completing

    private func completing(ofCase found: WebhookChange) async throws -> WebhookChange? {
        guard var record = found.case else { return found }
        var (change, history) = (found, ListEntriesResponse())
        history.entries = change.entries
        GetCase.finish(&record, for: reader.role, context)
        GetHistory.finish(&history, for: reader.role, context)
        change.case = record
        guard webhook.format == .json else { return change }
        let others = GetCase.otherCases(in: record) + GetHistory.otherCases(in: history)
        if !others.isEmpty {
            let numbers = await context.numbers(of: others)
            GetCase.add(numbers: numbers, to: &record)
            GetHistory.add(numbers: numbers, to: &history)
        }
        (change.case, change.entries) = (record, history.entries)
        var customer = WebhookCustomer()
        (customer.id, customer.name) = (record.requester.identity.rawValue, record.requester.name)
        if reader.role.keepsProfiles || reader.role == .reviewer,
            let profile = try await context.profiles(of: [record.requester.identity]).first
        {
            let details = profile.details
            customer.id = KnownCustomer.id(of: profile.id)
            (customer.externalID, customer.company) = (details.externalID, details.company)
            if !details.name.isEmpty { customer.name = details.name }
        }
        change.customer = customer
        return change
    }

    /// Returns nil if the reader may not see the customer, or the event would bring back a profile
    /// that has been merged away or erased since.
    private func completing(ofProfile found: WebhookChange) async throws -> WebhookChange? {
        guard found.types != [WebhookEventType.customerErased.rawValue] else { return found }
        guard let id = found.customer?.id, let now = try await customer(id) else { return nil }
        var change = found
        if let other = change.mergedFrom?.id, KnownCustomer.profileID(in: other) != nil,
            try await customer(other)?.id == other
        {
            // The merge has been undone since.
            change = change.typed([.customerUpdated])
            change.mergedFrom = nil
        }
        if now.id == id {
            change.profile = now
        } else if change.mergedFrom == nil {
            return nil
        } else {
            change.previous = nil
        }
        change.customer = WebhookCustomer.with {
            ($0.id, $0.externalID) = (now.id, now.externalID)
            ($0.name, $0.company) = (now.name, now.company)
        }
        return change
    }

    /// True if a customer has been erased since the time, and nothing is left of this one. An erasure
    /// keeps no name to compare with, and does not reach a case that has another customer by then.
    private func mayBeErased(_ identity: UserID, since milliseconds: Int64) async throws -> Bool {
        let erasures = try await context.queryAll(ReadLatestErasure())
        guard erasures.contains(where: { $0.at.rawValue >= milliseconds }) else { return false }
        var cases = CaseQuery(scope: Actor(id: reader.id, role: .supervisor))
        (cases.statuses, cases.sort, cases.limit) = (CaseStatus.allCases, .activeFirst, 1)
        let known = try await context.customer(of: identity, cases: cases)
        return known.profile == nil && known.pages.allSatisfy { $0.records.isEmpty }
    }

    /// Reads the customer as the reader's own call would. A merged profile leads to the other one.
    private func customer(_ id: String) async throws -> Customer? {
        let request = GetCustomerRequest.with { $0.customer = id }
        do {
            return try await CustomerService(context: context).get(request, by: reader).customer
        } catch let error as WireError where error.code == WireError.Code.notFound {
            return nil
        }
    }
}

extension WebhookChange {
    /// Leaves out the name, address and number of the customer whom this change replaced.
    fileprivate mutating func forgetFormerCustomer() {
        previous?.requester = PreviousRequester()
        previous?.keys.removeAll { $0.hasPrefix("requester.") }
        for index in entries.indices where entries[index].field.hasPrefix(FieldName.requester) {
            entries[index].oldValue = ""
        }
    }
}

extension WebhookDelivery {
    /// True if the receiver has said that the request itself is at fault.
    var isRefusal: Bool { status / 100 == 4 && status != 408 && status != 429 }
}
