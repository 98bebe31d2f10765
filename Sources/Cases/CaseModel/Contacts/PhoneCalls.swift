import Primitives

// A phone system reports a call as events, which may arrive in any order and at any node. Each
// event only adds a fact, so the same set of events gives the same call. Repeats are recognised by
// their idempotency keys before they get here.

extension PhoneCallRecord {
    /// A ringing call counts as missed after this time without a hangup.
    package static let ringingTimeMax = TimeSpan.seconds(600)
    /// An answered call counts as ended after this time without a hangup.
    package static let talkingTimeMax = TimeSpan.seconds(4 * 3_600)

    package var state: CallState {
        switch (isAnswered: answeredAt != nil, isOver: isOver) {
        case (false, false): .ringing
        case (true, false): .answered
        case (true, true): .ended
        case (false, true): .missed
        }
    }

    package var isOver: Bool { endedAt != nil || hasVoicemail || isTimedOut }

    /// The time at which the call times out. Nil if it is over.
    var timeoutAt: Timestamp? {
        guard !isOver else { return nil }
        return answeredAt.map { $0 + Self.talkingTimeMax } ?? startedAt + Self.ringingTimeMax
    }

    /// Adds an event that happened at `at`.
    fileprivate mutating func add(_ report: CallReport, at: Timestamp) {
        startedAt = min(startedAt, at)
        if report.event == .answer || isOutbound && answeringNumber.isEmpty {
            (agent, answeringNumber) = (report.agent?.id, report.answeringNumber)
        }
        switch report.event {
        case .newCall: break
        case .answer:
            // The caller may have waited for longer than the timeout.
            if answeredAt == nil { isTimedOut = false }
            answeredAt = min(answeredAt ?? at, at)
        case .hangup: endedAt = endedAt ?? at
        case .voicemail: hasVoicemail = true
        case .timeout: isTimedOut = true
        }
    }
}

extension CaseCalls {
    /// The number of calls whose state a case keeps. Events come within hours of their call, and
    /// the history has the older calls.
    static let recentMax = 16

    /// The latest call that is in progress, or else the latest call.
    package var current: PhoneCallRecord? { recent.last { !$0.isOver } ?? recent.last }

    /// True if a call was missed, and staff have not spoken with the customer since it began.
    package var needsCallBack: Bool {
        let spokeAt = recent.compactMap(\.answeredAt).max()
        return recent.contains { call in
            call.state == .missed && !call.isOutbound && spokeAt.map { $0 < call.startedAt } ?? true
        }
    }

    package subscript(id: String) -> PhoneCallRecord? {
        recent.first { $0.id.hasSameBytes(as: id) }
    }

    var timeoutAt: Timestamp? { recent.compactMap(\.timeoutAt).min() }

    fileprivate var title: String { needsCallBack ? titles.callBack : titles.plain }

    fileprivate mutating func put(_ call: PhoneCallRecord) {
        if let index = recent.firstIndex(where: { $0.id.hasSameBytes(as: call.id) }) {
            recent[index] = call
            return
        }
        if !call.isOutbound { count += 1 }
        recent = recent.suffix(Self.recentMax - 1) + [call]
    }
}

extension CaseRecord {
    /// True while a phone call of the case rings, or was answered and goes on.
    package var isInCall: Bool { status != .deleted && calls?.timeoutAt != nil }

    /// Applies one event of a phone call.
    mutating func apply(_ change: CallChange, at: Timestamp) {
        let (call, before) = (change.call, calls?[change.call.id])
        var all = calls ?? CaseCalls(titles: CallTitles())
        let isCreation = calls == nil && change.caller != nil
        let isTitleOurs = isCreation || title.hasSameBytes(as: all.title)
        // The creation assumed that a call is a conversation. Here only an answer says so.
        if isCreation { hasSpoken = false }
        if let caller = change.caller {
            (requester, channelInfo) = (caller.requester, caller.channelInfo)
            (all.titles, all.awaitsCaller) = (caller.titles, caller.isMissing)
        }
        all.put(call)
        calls = all
        if isTitleOurs { title = all.title }
        if call.answeredAt != nil, before?.answeredAt == nil {
            (hasSpoken, isUnanswered, waitsSince) = (true, false, nil)
            firstResponseAt = firstResponseAt ?? at
            answers += 1
            endAlerts(.urgent)
        }
        if change.leavesCustomerWaiting { waitsSince = waitsSince ?? at }
    }
}

extension CallChange {
    /// True if the customer has asked for staff and got nobody, or has left a voicemail.
    fileprivate var leavesCustomerWaiting: Bool {
        !call.isOutbound && (call.state == .missed || call.hasVoicemail)
    }
}

extension CommandContext {
    private var report: CallReport? {
        if case .reportCall(let report) = command.action { report } else { nil }
    }

    /// The calls that the command changes, as it leaves them.
    private var callChanges: [CallChange] {
        guard var report else { return [] }
        if facts.candidateIsGone { report.agent = nil }
        guard report.event != .timeout else {
            // One timer serves all calls of a case.
            let due = record.calls?.recent.filter { $0.timeoutAt.map { $0 <= at } ?? false }
            return (due ?? []).map { call in
                var call = call
                call.add(report, at: at)
                return CallChange(event: .timeout, call: call)
            }
        }
        let time = min(report.at, at)
        var call =
            record.calls?[report.id]
            ?? PhoneCallRecord(id: report.id, isOutbound: report.isOutbound, startedAt: time)
        call.add(report, at: time)
        return [
            CallChange(
                event: report.event,
                call: call,
                caller: newCaller,
                interaction: report.interaction
            )
        ]
    }

    /// The report's caller, if the case has none yet. Details that staff have entered stay.
    private var newCaller: Caller? {
        guard let calls = record.calls else { return newID == record.id ? report?.caller : nil }
        let isUntouched = record.requester.phone.isEmpty && record.requester.address.isEmpty
        return calls.awaitsCaller && isUntouched && report?.caller?.isMissing == false
            ? report?.caller : nil
    }

    /// The dialled number's queue, if a voicemail without that number has put the case elsewhere.
    private var dialledQueue: QueueFacts? {
        guard record.status.isLive, let queue = newCaller?.queue, queue.id != record.queue else {
            return nil
        }
        return queue
    }

    /// Returns the events of `CaseAction.reportCall`, without the change of owner and status.
    func callEvents() throws(CaseRefusal) -> [CaseEvent] {
        guard (report?.event == .timeout) == (actor.role == .system) else {
            throw .wrongRole(action: .reportCall, role: actor.role)
        }
        let changes = callChanges
        guard !changes.isEmpty else {
            throw .notDue(dueAt: record.calls?.timeoutAt ?? .distantFuture)
        }
        let move = dialledQueue.map { CaseEvent.queueChanged(from: record.queue, to: $0) }
        return changes.map { .callChanged($0) } + (move.map { [$0] } ?? [])
    }

    /// See `Transition.Condition.agentAnswered`.
    var hasAgentAnswered: Bool {
        guard report != nil, let agent = command.action.agent, !facts.candidateIsGone else {
            return false
        }
        return record.status != .open || record.owner != agent.id
    }

    /// See `Transition.Condition.callerWaits`.
    var isCallerWaiting: Bool {
        guard report?.event != .answer else { return false }
        return callChanges.contains { change in
            let wasMissed = record.calls?[change.call.id]?.state == .missed
            return change.leavesCustomerWaiting
                && (change.event == .voicemail || change.call.state == .missed && !wasMissed)
        }
    }

    /// See `Transition.Condition.callChangesQueue`.
    var callChangesQueue: Bool { dialledQueue != nil }
}

extension CaseOutline {
    /// The status by which the dispatcher treats the case. The phone system distributes calls, so a
    /// case without an owner is as if parked until its call is over.
    package var dispatchStatus: CaseStatus { isInCall && owner == nil ? .parked : status }
}
