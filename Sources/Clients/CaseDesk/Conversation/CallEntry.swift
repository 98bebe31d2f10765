import CaseClient
import Translations
import WebPages

/// One phone call in a conversation. Each of its events is an entry, but they are shown as one.
struct CallEntry {
    let log: ConversationLog
    /// The entries of the call's events, oldest first. Never empty.
    let events: [Entry]
    /// The call as its last event left it.
    let call: PhoneCall

    private var t: Language { log.t }

    /// Returns the calls of a history, each under the number of its first entry.
    static func all(in entries: [Entry], _ log: ConversationLog) -> [UInt64: CallEntry] {
        var calls: [UInt64: CallEntry] = [:]
        for events in Dictionary(grouping: entries, by: \.call?.id).values {
            guard let first = events.first, let call = events.last?.call else { continue }
            calls[first.number] = CallEntry(log: log, events: events, call: call)
        }
        return calls
    }

    func html(_ mark: HTML?) -> HTML {
        let author = call.isOutbound ? agent ?? t("Call record") : log.customer
        let files = events.map { MessageBody(t: t, caseID: log.record.id, entry: $0).files }
        return """
            <li class="entry call"\(mark)>\(Frame.face(author, isOurs: call.isOutbound))<header><b>\(author)</b>\(Frame.time(call.startedAtMs))\(log.origin)</header>
            <p class="outcome-of-call" data-state="\(call.state.label)">\(Icon.call.html())<b>\(title)</b>\
            <span>\((details + callBack).joined(separator: " · "))</span></p>\(files)</li>
            """
    }

    private var agent: String? { call.agent.isEmpty ? nil : log.name(call.agent) }

    private var title: String {
        if call.isOutbound { return t("Outgoing call") }
        return switch call.state {
        case .missed: call.hasVoicemail ? t("Missed call with voicemail") : t("Missed call")
        default: t("Incoming call")
        }
    }

    private var details: [String] {
        switch call.state {
        case .ringing: [t("Ringing")]
        case .answered: answerer + [t("In progress")]
        case .ended: answerer + duration
        default: call.isOutbound ? [t("No answer")] : []
        }
    }

    /// A case that the call has joined keeps its title, so the entry says what is due.
    private var callBack: [String] {
        let record = log.record
        let isDue = record.needsCallBack && record.channel != .phone && record.call?.id == call.id
        return isDue && !call.isOutbound ? [t("Call back")] : []
    }

    /// The agents and phones that have had the call, in order.
    private var answerer: [String] {
        guard !call.isOutbound else { return [] }
        var lines: [String] = []
        var holder: PhoneCall?
        var waitsInQueue = false
        for event in events {
            guard let state = event.call, state.answeredAtMs > 0 else { continue }
            let isSame =
                holder?.agent == state.agent && holder?.answeringNumber == state.answeringNumber
            if event.field == "answer" { waitsInQueue = false }
            if isSame { continue }
            let party = state.agent.isEmpty ? state.answeringNumber : log.name(state.agent)
            if holder == nil {
                lines.append(firstAnswer(state))
            } else if party.isEmpty {
                waitsInQueue = event.field == "newCall"
            } else {
                lines.append(t("Transferred to \(party)"))
            }
            holder = state
        }
        return waitsInQueue && call.state == .ended ? lines + [t("Missed after a transfer")] : lines
    }

    private func firstAnswer(_ state: PhoneCall) -> String {
        if !state.agent.isEmpty { return t("Answered by \(log.name(state.agent))") }
        let number = state.answeringNumber
        return number.isEmpty ? t("Answered") : t("Answered at \(number)")
    }

    /// Empty if the phone system reported no hangup, or reported it before the answer.
    private var duration: [String] {
        guard call.answeredAtMs > 0, call.endedAtMs > call.answeredAtMs else { return [] }
        let (minutes, seconds) = ((call.endedAtMs - call.answeredAtMs + 999) / 1_000)
            .quotientAndRemainder(dividingBy: 60)
        return [minutes == 0 ? t("\(seconds) s") : t("\(minutes) min \(seconds) s")]
    }
}

extension Entry {
    /// True for the entries that a `CallEntry` shows. A case that a call's event created begins with
    /// an entry that says nothing.
    var isOfCall: Bool { call != nil || kind == .created && detail("event") != nil && text.isEmpty }
}
