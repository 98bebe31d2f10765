import CaseAPI
import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseStore
import Mail
import Primitives
import ShardRuntime
import Translations

/// Takes one event of a phone call to the call's case.
///
/// A call's events may arrive at several nodes at once. They all ask the call's claim for the case,
/// and the first case that is recorded there stays. A creation records its case atomically, so the
/// loser of a race leaves no second case.
struct CallJob: Sendable {
    /// The number of a caller's cases that each shard returns, live ones first.
    private static let casesMax = 20

    let call: ReportedCall
    /// The job of the event's contact. It supplies the keys, the actor and the queue.
    let job: IntakeJob

    private var context: ServiceContext { job.context }
    private var state: SystemState { context.system.machine.state }

    func run() async throws -> SubmitResponse {
        if let id = try await claimedCase() { return try await report(on: id) }
        guard !isInternal else { return ignored }
        let cases = try await customersCases()
        if let waiting = cases.first(where: isJoined(byCall:)) {
            return try await report(on: try await claim(for: waiting.id))
        }
        if let target = try await mergeTarget(among: cases) {
            return try await report(on: try await claim(for: target))
        }
        guard call.direction == .inbound else { return ignored }
        if let response = try await create(caller(among: cases)) { return response }
        guard let id = try await claimedCase() else {
            // A record of the whole call has the claim, and is still on its way to its case.
            throw WireError(ReplicaFailure.outcomeUnknown)
        }
        return try await report(on: id)
    }

    private var ignored: SubmitResponse {
        .with { ($0.outcome, $0.externalKey) = (.ignored, job.key) }
    }

    // MARK: Which case

    /// True if both ends of the call are colleagues. A teammate who tries a queue's number is not.
    private var isInternal: Bool {
        func isInside(_ party: CallParty) -> Bool {
            if case .inner = party { return true }
            return state.staff(calledBy: [party.text]) != nil
        }
        let queues = state.allQueueFacts(forRecipients: [call.dialled.text], channel: .call)
        return call.direction == .internal
            || call.direction == .inbound && queues.isEmpty && isInside(call.caller)
                && isInside(call.dialled)
    }

    /// Whether the case waits for a call back that this call repeats or makes. A call to another
    /// team's number is about something else.
    private func isJoined(byCall record: CaseRecord) -> Bool {
        record.status.isLive && isRepeated(on: record)
    }

    /// Returns the live case that has taken over a call back from a merged case.
    private func mergeTarget(among cases: [CaseRecord]) async throws -> CaseID? {
        for source in cases where source.mergedInto != nil && isRepeated(on: source) {
            guard let target = try await context.mergeTargets(of: source).last,
                target.status.isLive
            else { continue }
            let spokeAt = target.calls?.recent.compactMap(\.answeredAt).max() ?? .zero
            if spokeAt < source.calls?.current?.startedAt ?? .zero { return target.id }
        }
        return nil
    }

    private func isRepeated(on record: CaseRecord) -> Bool {
        guard record.calls?.needsCallBack == true else { return false }
        return call.direction == .outbound || record.team == job.queue.team
            || record.channelInfo.contains(NamedValue("to", call.dialled.text))
    }

    private var principal: PrincipalID {
        if case .name = call.customer { return .unverified(job.contact.sender.address.value) }
        return job.senderActor.id
    }

    /// Returns the customer's latest cases, newest first.
    private func customersCases() async throws -> [CaseRecord] {
        guard call.customer != .withheld else { return [] }
        var query = CaseQuery(scope: nil)
        query.requesters = [principal] + job.senderActor.aliases
        return try await list(query)
    }

    private func list(_ query: CaseQuery) async throws -> [CaseRecord] {
        var query = query
        (query.sort, query.limit) = (.liveFirst, Self.casesMax)
        return try await context.queryAll(ListCases(query)).flatMap(\.records)
            .sorted { ($0.createdAt, $0.id) > ($1.createdAt, $1.id) }
    }

    private func claimedCase() async throws -> CaseID? {
        try await context.query(ReadClaim(key: job.key, channel: job.channel), of: job.home)
    }

    /// Records `id` as the call's case. Returns the case that was recorded first.
    private func claim(for id: CaseID) async throws -> CaseID {
        // This is refused if a record of the whole call has the claim, which serves as well.
        _ = try await context.propose(
            .claim(key: job.key, channel: job.channel, contentHash: .zero),
            to: job.home
        )
        return try await context.propose(
            .recordClaim(key: job.key, channel: job.channel, caseID: id),
            to: job.home
        ).refusalAsError.get().caseID ?? id
    }

    // MARK: The caller

    /// Describes the caller. `cases` are the customer's, newest first.
    private func caller(among cases: [CaseRecord]) async throws -> Caller {
        let t = state.settings.language(preferring: nil)
        let address = job.contact.sender.address
        let known = context.directory.details(of: principal)
        let names = [
            await job.profileName(),
            known.name.isEmpty ? try await name(among: cases) : known.name, call.callerName,
            call.caller.text,
        ]
        let name = names.first { !$0.isEmpty } ?? t("Withheld number")
        return Caller(
            requester: Requester(
                principal: principal,
                name: name,
                address: known.address,
                phone: address.kind == .phone ? address.value : ""
            ),
            titles: CallTitles(plain: t("Call from \(name)"), callBack: t("Call back: \(name)")),
            queue: job.queue,
            channelInfo: job.contact.recipients.map { NamedValue("to", $0.value) }
                + [NamedValue("direction", call.direction.rawValue)],
            isMissing: call.isBare
        )
    }

    /// Returns the name on the number's latest case that has one, or an empty string.
    private func name(among cases: [CaseRecord]) async throws -> String {
        func name(_ cases: [CaseRecord]) -> String? {
            cases.map(\.requester.name).first { !$0.isEmpty && $0 != call.caller.text }
        }
        if let found = name(cases) { return found }
        guard case .number(let number) = call.caller else { return "" }
        // The number may stand on a case that began as an email. Only a search finds that.
        var query = CaseQuery(scope: nil)
        query.words = CaseWords(number)
        return name(try await list(query).filter { $0.requester.phone == number }) ?? ""
    }

    // MARK: Commands

    /// The event's idempotency scope. A second answer counts only from another phone, and a second
    /// voicemail only with other bytes.
    var scope: IdempotencyScope {
        let party = call.event == .answer ? call.staffSide : []
        let files = job.contact.attachments.map(\.digest.description)
        let key = ([job.key, call.event.label] + party + files).joined(separator: " ")
        return job.scope(ShardCommand.digest(ofName: key), "/\(IntakeService.name)/CallEvent")
    }

    private func report(from caller: Caller?) -> CallReport {
        CallReport(
            id: call.id,
            event: call.event,
            at: job.contact.sentAt ?? context.clock.now(),
            isOutbound: call.direction == .outbound,
            answeringNumber: call.staffSide.first ?? "",
            agent: state.staff(calledBy: call.staffSide).flatMap { state.agentFacts($0.id) },
            caller: caller,
            interaction: job.contact.interaction(raw: job.raw, beside: "")
        )
    }

    /// Creates the call's case. Returns nil if another event was faster.
    private func create(_ caller: Caller) async throws -> SubmitResponse? {
        var report = report(from: caller)
        var beginning = report.interaction
        beginning?.attachments = []
        beginning?.raw = []
        var new = NewCase(
            title: caller.titles.plain,
            requester: caller.requester,
            channel: .call,
            channelInfo: caller.channelInfo,
            firstMessage: CaseMessage(text: "", interaction: beginning),
            queue: caller.queue
        )
        await context.runTriggers(on: &new, keeping: job.isRoutedByAddress ? [] : .queue)
        // The event would otherwise take the case back to the dialled number's queue.
        report.caller?.queue = new.queue
        new.call = report
        var command = context.command(job.intakeActor, target: nil, action: .create(new))
        command.claim = ContactClaim(key: ShardCommand.digest(ofName: job.key), contentHash: .zero)
        switch try await job.propose(command, as: { .claimAndCreate($0, scope) }, to: job.home) {
        case .success(.created(let receipt)): return try await respond(receipt.id, .created)
        case .success(.alreadyClaimed), .failure(.keyReused): return nil
        case .failure(let refusal): throw WireError(refusal)
        }
    }

    private func report(on id: CaseID) async throws -> SubmitResponse {
        guard let shard = context.shard(of: id) else { throw WireError.notFound }
        async let earlier = context.query(ReadKey(scope), of: shard)
        guard let record = try await job.read(id) else { throw WireError.notFound }
        if case .remembered = try await earlier {
            var response = response(record, .attached)
            response.duplicate = true
            return response
        }
        // A voicemail can follow its missed call after a merge, and somebody must listen to it.
        if call.event == .voicemail, let target = try await context.mergeTargets(of: record).last,
            target.status.isLive || target.status == .resolved
        {
            return try await report(on: target.id)
        }
        let needsCaller = record.calls?.awaitsCaller == true && !call.isBare
        let caller = needsCaller ? try await caller(among: try await customersCases()) : nil
        let action = CaseAction.reportCall(report(from: caller))
        let command = context.command(job.intakeActor, target: id, action: action)
        switch try await job.propose(command, as: { .onCase($0, scope) }, to: shard) {
        // A deleted case takes no events, and the rest of its call must not make a new one.
        case .success, .failure(.wrongStatus):
            return try await respond(id, .attached, after: record.calls?[call.id]?.agent)
        case .failure(let refusal): throw WireError(refusal)
        }
    }

    /// Answers, and notes that the agent who speaks is present. `former` spoke before the event.
    private func respond(
        _ id: CaseID,
        _ outcome: SubmitOutcome,
        after former: PrincipalID? = nil
    ) async throws -> SubmitResponse {
        guard let record = try await job.read(id) else { throw WireError.notFound }
        let now = context.clock.now()
        if let known = record.calls?[call.id],
            (job.contact.sentAt ?? now) + PresenceLog.contactTime > now
        {
            if let former, former != known.agent {
                context.presence.talked(former, in: job.key, hasEnded: true)
            }
            if let agent = known.agent {
                context.presence.talked(agent, in: job.key, hasEnded: known.isOver)
            }
        }
        return response(record, outcome)
    }

    private func response(_ record: CaseRecord, _ outcome: SubmitOutcome) -> SubmitResponse {
        .with {
            ($0.caseIDText, $0.outcome) = (record.id.description, outcome)
            ($0.externalKey, $0.status) = (job.key, record.status)
        }
    }
}
