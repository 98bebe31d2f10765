import Primitives

// A phone system reports a call as events, which may arrive in any order and at any node. Each
// event only adds a fact, so the same set of events gives the same call. Their times order the
// transfers. Repeats are recognised by their idempotency keys before they get here, except answers:
// a call may be transferred back to a phone that has had it.

extension PhoneCallRecord {
    /// A call that no person has taken is over after this time without a hangup.
    package static let ringingTimeMax = TimeSpan.seconds(600)
    /// An answered call counts as ended after this time without a hangup.
    package static let talkingTimeMax = TimeSpan.seconds(4 * 3_600)
    static let dialledNumbersMax = 8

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
        guard let answeredAt, !isUnattended else {
            return (movedAt ?? startedAt) + Self.ringingTimeMax
        }
        return answeredAt + Self.talkingTimeMax
    }

    /// True if the customer has asked for staff, and no person has the call.
    fileprivate var isUnserved: Bool { !isOutbound && (state == .missed || isUnattended) }

    /// False if the call was answered or transferred after `time`.
    fileprivate func isLatest(_ time: Timestamp) -> Bool { movedAt.map { $0 <= time } ?? true }

    /// True for an answer by the party that has the call already.
    fileprivate func isRepeated(by report: CallReport) -> Bool {
        guard report.event == .answer, answeredAt != nil, report.queue == nil,
            isUnattended != report.reachesPerson
        else { return false }
        let isSame = report.answeringNumber.hasSameBytes(as: answeringNumber)
        guard let answerer = report.agent else { return isSame || report.answeringNumber.isEmpty }
        return answerer.id == agent
    }

    /// Adds an event that happened at `at`.
    fileprivate mutating func add(_ report: CallReport, at: Timestamp) {
        startedAt = min(startedAt, at)
        addDialledNumber(of: report)
        if isOutbound, answeredAt == nil, answeringNumber.isEmpty {
            (agent, answeringNumber) = (report.agent?.id, report.answeringNumber)
        }
        switch report.event {
        case .newCall:
            guard report.queue != nil, isLatest(at) else { break }
            move(to: report.leg, at: at)
            if answeredAt != nil { (agent, answeringNumber, isUnattended) = (nil, "", true) }
        case .answer:
            if isLatest(at) {
                move(to: report.leg, at: at)
                (agent, answeringNumber) = (report.agent?.id, report.answeringNumber)
                isUnattended = !report.reachesPerson
            }
            if report.agent?.role == .aiAgent { aiAgent = report.agent?.id }
            answeredAt = min(answeredAt ?? at, at)
            if report.reachesPerson { spokeAt = min(spokeAt ?? at, at) }
        case .hangup:
            let isFormer = !formerLeg.isEmpty && formerLeg.hasSameBytes(as: report.leg)
            if !isFormer { endedAt = max(endedAt ?? at, at) }
        case .voicemail: hasVoicemail = true
        case .timeout: isTimedOut = true
        }
        if let end = report.endedAt { endedAt = max(endedAt ?? end, end) }
    }

    private mutating func move(to next: String, at: Timestamp) {
        // The caller may have waited for longer than the timeout.
        if answeredAt == nil || isUnattended { isTimedOut = false }
        if movedAt != nil, !next.hasSameBytes(as: leg) { (formerLeg, endedAt) = (leg, nil) }
        (leg, movedAt) = (next, at)
    }

    private mutating func addDialledNumber(of report: CallReport) {
        let number = report.dialledNumber
        var numbers = dialledNumbers.filter { !$0.hasSameBytes(as: number) }
        guard !number.isEmpty, numbers.count == dialledNumbers.count || report.queue != nil else {
            return
        }
        numbers.append(number)
        dialledNumbers = Array(numbers.suffix(Self.dialledNumbersMax))
    }
}

extension CallReport {
    /// False for an AI agent's answer, and for the record of an incoming call that names no agent.
    fileprivate var reachesPerson: Bool { agent?.role.isPerson ?? (endedAt == nil || isOutbound) }
}

extension CaseCalls {
    /// The number of calls whose state a case keeps. Events come within hours of their call, and
    /// the history has the older calls.
    static let recentMax = 16

    /// The latest call that is in progress, or else the latest call.
    package var current: PhoneCallRecord? { recent.last { !$0.isOver } ?? recent.last }

    /// True if a call has ended without a person, and none has spoken with the customer since.
    package var needsCallBack: Bool {
        recent.contains { call in
            let since = call.movedAt ?? call.startedAt
            return call.isOver && call.isUnserved
                && !recent.contains { $0.spokeAt.map { $0 >= since } == true && $0.id != call.id }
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

    /// True while the customer of a missed call waits, and has a number that staff can call.
    package var needsCallBack: Bool {
        calls?.needsCallBack == true && waitsSince != nil
            && (channel != .phone || !requester.phone.isEmpty)
    }

    /// True if the case began with a call that staff made, so that its customer has asked nothing.
    var beganWithOutgoingCall: Bool {
        channel == .phone && channelInfo.contains(NamedValue("direction", "outbound"))
    }

    /// Puts the caller's name in place of the number that stood for it in the titles of a call's case.
    mutating func nameCaller(_ name: String) {
        let number = requester.name
        guard var all = calls, !name.isEmpty, !number.isEmpty,
            number.hasSameBytes(as: requester.phone)
        else { return }
        func named(_ text: String) -> String {
            guard text.utf8.reversed().starts(with: number.utf8.reversed()) else { return text }
            return String(decoding: text.utf8.dropLast(number.utf8.count), as: UTF8.self) + name
        }
        let isTitleOurs = title.hasSameBytes(as: all.title)
        all.titles = CallTitles(
            plain: named(all.titles.plain),
            callBack: named(all.titles.callBack)
        )
        calls = all
        if isTitleOurs { title = all.title }
    }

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
        if call.spokeAt != nil, before?.spokeAt == nil {
            (hasSpoken, isUnanswered, waitsSince) = (true, false, nil)
            firstResponseAt = firstResponseAt ?? at
            answers += 1
            endAlerts(.urgent)
        } else if before?.isUnattended == true, !call.isUnattended {
            waitsSince = nil
        }
        if call.isUnserved || call.hasVoicemail && !call.isOutbound {
            waitsSince = waitsSince ?? at
        }
    }
}

extension CommandContext {
    private var report: CallReport? {
        if case .reportCall(let report) = command.action { report } else { nil }
    }

    /// The calls that the command changes, as it leaves them.
    private var callChanges: [CallChange] {
        guard var report else { return [] }
        if facts.candidateIsRemoved { report.agent = nil }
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
        report.endedAt = report.endedAt.map { min($0, at) }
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
        let isUntouched = record.requester.phone.isEmpty && record.requester.email.isEmpty
        return calls.awaitsCaller && isUntouched && report?.caller?.isMissing == false
            ? report?.caller : nil
    }

    /// The dialled number's queue, if a voicemail without that number has put the case elsewhere.
    private var dialledQueue: QueueRef? {
        guard record.status.isLive, let queue = newCaller?.queue, queue.id != record.queue else {
            return nil
        }
        return queue
    }

    /// False if the report is older than the call's latest answer or transfer.
    private var isLatest: Bool {
        guard let report else { return false }
        return record.calls?[report.id]?.isLatest(min(report.at, at)) ?? true
    }

    /// The queue to which the report transfers the call.
    private var transferQueue: QueueRef? {
        record.status.isLive && isLatest ? report?.queue : nil
    }

    /// Returns the events of `CaseAction.reportCall`, without the change of assignee and status.
    func callEvents() throws(CaseRefusal) -> [CaseEvent] {
        guard (report?.event == .timeout) == (actor.role == .system) else {
            throw .wrongRole(action: .reportCall, role: actor.role)
        }
        if let report, record.calls?[report.id]?.isRepeated(by: report) == true {
            throw .alreadyDone(action: .reportCall)
        }
        let changes = callChanges
        guard !changes.isEmpty else {
            throw .notDue(dueAt: record.calls?.timeoutAt ?? .distantFuture)
        }
        var events: [CaseEvent] = changes.map { .callChanged($0) }
        if let queue = transferQueue ?? dialledQueue, queue.id != record.queue {
            events.append(.queueChanged(from: record.queue, to: queue))
        }
        return events
    }

    /// The agent who gets the case, if the command names one and the new status has an assignee.
    var namedAssignee: AgentInfo? { report == nil || hasAgentAnswered ? command.action.agent : nil }

    /// See `Transition.Condition.agentAnswered`.
    var hasAgentAnswered: Bool {
        guard let report, let agent = command.action.agent, !facts.candidateIsRemoved, isLatest
        else {
            return false
        }
        let before = record.calls?[report.id]
        let isOfTeam = agent.teams.contains(transferQueue?.team ?? record.team)
        guard report.event == .answer else {
            return agent.role.isPerson && record.calls == nil && record.beganWithOutgoingCall
        }
        // An AI agent takes no case from a person, and has one only while it speaks.
        guard agent.role.isPerson else {
            let goesOn = before?.isOver != true && report.endedAt == nil
            return goesOn && isOfTeam && record.status == .new
        }
        if transferQueue != nil { return true }
        if record.assignee == agent.id { return record.status == .assigned }
        if before?.answeredAt != nil { return true }
        if record.isForSupervisors, agent.role != .supervisor { return false }
        // An agent of another team could not read the case without owning it.
        let mayRead = isOfTeam || agent.role == .supervisor
        return !record.isAccepted || !mayRead || facts.assigneeIsRemoved
    }

    /// See `Transition.Condition.callerWaits`.
    var isCallerWaiting: Bool {
        callChanges.contains { change in
            let (call, before) = (change.call, record.calls?[change.call.id])
            if call.isOutbound { return false }
            if change.event == .voicemail { return true }
            if call.isUnserved { return before?.isUnserved != true }
            return record.status.isLive && call.spokeAt != nil && before?.spokeAt == nil
        }
    }

    /// See `Transition.Condition.callChangesQueue`.
    var callChangesQueue: Bool {
        transferQueue != nil || record.status == .assigned && dialledQueue != nil
    }

    /// See `Transition.Condition.answeredItsCall`.
    var hasAnsweredItsCall: Bool {
        record.calls?.recent.contains { $0.aiAgent == actor.id } ?? false
    }
}

extension CaseOutline {
    /// The status by which the dispatcher treats the case. The phone system distributes calls, so a
    /// new case is as if parked until its call is over.
    package var dispatchStatus: CaseStatus { isInCall && status == .new ? .parked : status }
}
