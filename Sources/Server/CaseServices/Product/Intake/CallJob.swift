import CaseAPI
import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseRuntime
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
    let call: ReportedCall
    /// The job of the event's contact. It supplies the keys and the actor.
    let job: IntakeJob
    /// The time of the event.
    let at: Timestamp

    var context: ServiceContext { job.context }
    var state: SystemState { context.system.machine.state }

    func run() async throws -> SubmitResponse {
        if let id = try await claimedCase() { return try await report(on: id) }
        guard !isInternal else { return ignored }
        let cases = try await customersCases()
        if let joined = try await joinedCase(among: cases) {
            return try await report(on: try await claim(for: joined))
        }
        if let response = try await create(caller(among: cases)) { return response }
        guard let id = try await claimedCase() else {
            // A record of the whole call has the claim, and is still on its way to its case.
            throw WireError(ReplicaFailure.outcomeUnknown)
        }
        return try await report(on: id)
    }

    /// Reports a whole call to the case that has got its record, unless the record says no more
    /// than that a customer waits in a case of their own. `isContinued` is true for a later record.
    func follow(_ response: SubmitResponse, isContinued: Bool) async throws -> SubmitResponse {
        guard let id = response.id, let shard = context.shard(of: id),
            let record = try await job.read(id)
        else { return response }
        var report = report(from: nil)
        report.interaction = nil
        if isContinued { report.queue = transferQueue(on: record) }
        let isOwnCase = record.channelInfo.contains(NamedValue("startedAt", at.description))
        let hasJoined = !isOwnCase && (!isContinued || response.duplicate)
        let isNews = record.calls?[call.id] == nil && (hasJoined || call.direction == .outbound)
        guard isNews || report.agent != nil || report.queue != nil else { return response }
        _ = try await propose(report, on: record, to: shard)
        var latest = response
        latest.status = try await job.read(id)?.status
        return latest
    }

    private var ignored: SubmitResponse {
        .with { ($0.outcome, $0.externalKey) = (.ignored, job.key) }
    }

    // MARK: The claim

    func claimedCase() async throws -> CaseID? {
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

    /// Describes the customer. `cases` are theirs, newest first.
    private func caller(among cases: [CaseRecord]) async throws -> Caller {
        let t = state.settings.language(preferring: nil)
        let (user, phone) = (job.senderActor.id, call.customer.validNumber ?? "")
        let isOutbound = call.direction == .outbound
        let known = context.directory.details(of: user)
        let names: [String] = [
            await job.profileName(),
            known.name.isEmpty ? try await name(among: cases) : known.name,
            isOutbound ? "" : call.callerName, call.customer.text,
        ]
        let name = names.first { !$0.isEmpty } ?? t("Withheld number")
        let plain: String = isOutbound ? t("Call to \(name)") : t("Call from \(name)")
        let missed: String = phone.isEmpty ? t("Missed call: \(name)") : t("Call back: \(name)")
        return Caller(
            requester: Requester(
                identity: user,
                name: name,
                email: known.address,
                phone: phone
            ),
            titles: CallTitles(plain: plain, callBack: missed),
            queue: queue,
            channelInfo: job.contact.recipients.map { NamedValue("to", $0.value) }
                + [NamedValue("direction", call.direction.rawValue)],
            isMissing: call.isBare
        )
    }

    /// Returns the name on the number's latest case that has one, or an empty string.
    private func name(among cases: [CaseRecord]) async throws -> String {
        guard let number = call.customer.validNumber else { return "" }
        func name(_ cases: [CaseRecord]) -> String? {
            cases.filter { !$0.isUnverified }.map(\.requester).first {
                $0.phone == number && !$0.name.isEmpty && $0.name != number
            }?.name
        }
        if let found = name(cases) { return found }
        // A profile without a name of its own shows that of its emails.
        let named = cases.filter { !$0.isUnverified && $0.channel != .phone }.map(\.requester)
            .first { !$0.name.isEmpty && $0.name != $0.email && $0.name != number }
        if let named { return named.name }
        // The number may stand on a case that began as an email. Only a search finds that.
        let query = TextQuery(filter: Self.latestCases, customer: SearchTerm.terms(in: number))
        let found = try await context.queryAll(SearchTexts(query)).flatMap(\.records)
        return name(found.sorted { $0.id > $1.id }) ?? ""
    }

    // MARK: Commands

    /// The event's idempotency scope. A transfer repeats events with another number or leg, and a
    /// second voicemail has other bytes. The case itself tells a repeated answer from a transfer.
    var scope: IdempotencyScope {
        var parts: [String] = [job.key, call.event.label, call.leg]
        switch call.event {
        case .newCall: parts.append(call.dialled.text)
        case .answer: parts += call.staffSide + [call.dialled.text, at.description]
        default: parts += job.contact.attachments.map(\.digest.description)
        }
        let key = ShardCommand.digest(ofName: parts.joined(separator: " "))
        return job.scope(key, "/\(IntakeService.name)/CallEvent")
    }

    private func report(from caller: Caller?) -> CallReport {
        CallReport(
            id: call.id,
            event: call.event,
            at: at,
            isOutbound: call.direction == .outbound,
            answeringNumber: call.staffSide.first ?? "",
            agent: agent,
            caller: caller,
            interaction: job.contact.interaction(raw: job.raw, beside: ""),
            dialledNumber: ringingNumber.text,
            leg: call.leg,
            endedAt: call.endedAt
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
            channel: .phone,
            channelInfo: caller.channelInfo,
            firstMessage: CaseMessage(text: "", interaction: beginning),
            queue: caller.queue
        )
        let isRouted = job.isRoutedByAddress && call.direction != .outbound
        await context.runTriggers(on: &new, keeping: isRouted ? [] : .queue)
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
        var event = report(from: caller)
        if record.calls?[call.id] != nil { event.queue = transferQueue(on: record) }
        let isNew = try await propose(event, on: record, to: shard)
        var answer = try await respond(id, .attached, after: record.calls?[call.id]?.agent)
        answer.duplicate = !isNew
        return answer
    }

    /// Returns false if the case has the event already.
    private func propose(
        _ report: CallReport,
        on record: CaseRecord,
        to shard: GroupRoute<ShardMachine>
    ) async throws -> Bool {
        let action = CaseAction.reportCall(try await limiting(report, on: record))
        let command = context.command(job.intakeActor, target: record.id, action: action)
        switch try await job.propose(command, as: { .onCase($0, scope) }, to: shard) {
        // A deleted case takes no events, and the rest of its call must not make a new one.
        case .success, .failure(.wrongStatus): return true
        case .failure(.alreadyDone): return false
        case .failure(let refusal): throw WireError(refusal)
        }
    }

    /// Answers, and notes that the agent who speaks is present. `former` spoke before the event.
    private func respond(
        _ id: CaseID,
        _ outcome: SubmitOutcome,
        after former: UserID? = nil
    ) async throws -> SubmitResponse {
        guard let record = try await job.read(id) else { throw WireError.notFound }
        if let known = record.calls?[call.id], at + PresenceLog.contactTime > context.clock.now() {
            if let former, former != known.agent, former != known.aiAgent {
                context.presence.talked(former, in: job.key, hasEnded: true)
            }
            if let agent = known.agent, !known.isUnattended {
                context.presence.talked(agent, in: job.key, hasEnded: known.isOver)
            }
        }
        return response(record, outcome)
    }

    private func response(_ record: CaseRecord, _ outcome: SubmitOutcome) -> SubmitResponse {
        .with {
            ($0.idText, $0.outcome) = (record.id.description, outcome)
            $0.number = record.number
            ($0.externalKey, $0.status) = (job.key, record.status)
        }
    }
}
