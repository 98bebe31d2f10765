import CaseClient
import CaseLabels
import CaseModel
import Foundation
import Translations
import WebPages

/// One case in a list. Pages and live updates use the same markup, so the script can replace a row
/// with its update.
struct CaseRow {
    let record: Case
    let t: Language
    /// True if the signed-in user owns the case.
    let isForAssignee: Bool
    /// The node's current time.
    let now: Date

    /// An empty row for a case that the user can no longer see.
    static func gone(_ caseID: String) -> HTML { #"<li id="case-\#(caseID)"></li>"# }

    /// Renders the row for the list `view`, highlighted if `isOpen`. Live updates use the defaults,
    /// because the browser's script sets all three when it inserts the row.
    func html(in view: DeskView = .mine, rank: String = "", isOpen: Bool = false) -> HTML {
        let last = record.lastMessage ?? LastMessage()
        // The format of `from` depends on the author. A third party has a plain email address. A
        // staff member in a chat has their chat name. A customer has their directory name or a URI
        // such as `mailto:ann@example.com`.
        let isNamed = last.from != record.requester.identity.rawValue && !last.from.contains(":")
        let isOthers = isNamed && last.from.contains("@")
        let isCustomer = last.fromCustomer && !isNamed
        let name =
            isCustomer
            ? t.customer(of: record)
            : last.fromName.isEmpty ? t.staffName(last.from) : last.fromName
        let who = name.isEmpty ? "" : "\(name): "
        let isOurs = record.lastMessage != nil && !last.fromCustomer && !isOthers
        // After our reply, only a rejection or a bounce makes the customer wait without a message.
        let isBack = isOurs && record.status == .open && record.stage == .toAnswer
        let isRejected = isBack && record.isRejected
        // The AI agent's message is no first response, so a person who takes over has yet to answer.
        let hasBounced = isBack && record.firstResponseAtMs > 0
        let bounced: HTML = #"<span class="late">\#(t("Not delivered"))</span> · "#
        let text: HTML =
            if let spam = record.spam {
                "\(t.words(for: spam)) · \(t.customer(of: record))"
            } else if record.lastMessage == nil, record.call?.hasVoicemail == true {
                "\(t("Missed call with voicemail"))"
            } else if record.lastMessage == nil {
                "\(t.customer(of: record))"
            } else if isRejected {
                "\(t("Solution rejected by \(t.customer(of: record))"))"
            } else if isOurs {
                "\(hasBounced ? bounced : nil)\(who)\(last.text)"
            } else {
                "\(who)\(record.preview)"
            }
        // A caller without a number can't be called back, but may have left a voicemail.
        let hasVoicemail = record.call?.hasVoicemail == true && record.firstResponseAtMs == 0
        // A phone call may have answered the customer's last message.
        let isUnanswered = last.fromCustomer && record.stage != .toFollowUp
        let isWaiting =
            isUnanswered || isOthers || isBack || record.needsCallBack || hasVoicemail
        let mark: HTML = isOpen ? #" aria-current="true""# : .nothing
        let hasEnded = [.resolved, .closed, .archived].contains(record.status)
        let state: HTML =
            hasEnded
            ? Icon.solved.html(t.word(for: record.status)) : #"<span class="dot"></span>"#
        return """
            <li \(attributes(rank)) class="\(isWaiting && isTurn ? "unread" : "")">\(BulkBar.checkbox(record, t))\
            <a href="\(view.path)/\(record.id)"\(mark)>\(state)<b class="cut">\(record.title)</b>\(due)\
            \(Icon.of(record.channel).html(t.word(for: record.channel)))<div><p class="cut">\(text)</p>\(marks)</div></a></li>
            """
    }

    private var isTurn: Bool { [.new, .escalated, .assigned, .open].contains(record.status) }

    /// The facts that the list's script needs. Only a page knows the sort key; the event that
    /// brings a live row has it beside the row.
    private func attributes(_ rank: String) -> HTML {
        let queued: HTML? =
            record.stage == .unassigned ? #" data-queued="\#(record.queuedAtMs)""# : nil
        return """
            id="case-\(record.id)" data-version="\(record.version)" data-rank="\(rank)" \
            data-stage="\(record.stage.label)"\(isForAssignee ? " data-own" : "")\(queued)
            """
    }

    /// The marks at the end of the second line: calls, priority, alert, escalation and the assignee.
    private var marks: HTML {
        let priority: HTML? =
            switch record.priority {
            case .urgent: #"<span class="late">\#(t.word(for: record.priority))</span>"#
            case .high: #"<span class="soon">\#(t.word(for: record.priority))</span>"#
            default: nil
            }
        let alert = record.alerts.isEmpty ? nil : Icon.warning.html(t("Supervisor alert"))
        let escalated =
            record.status == .escalated ? Icon.escalated.html(t.word(for: record.status)) : nil
        let assigned = t("Assigned to \(t.staffName(record.assigneeName))")
        let assignee: HTML? =
            isForAssignee || record.assignee.isEmpty
            ? nil
            : #"<span role="img" aria-label="\#(assigned)" title="\#(assigned)">\#(Frame.face(record.assigneeName, isOurs: true))</span>"#
        let rating: HTML? =
            record.satisfactionRating?.isBad == true
            ? #"<span class="late">\#(t("Bad rating"))</span>"# : nil
        let count = Int(record.callCount)
        var calls: HTML? =
            count > 1 ? "<span>\(t("\(count) call", "\(count) calls", count: count))</span>" : nil
        // A call's own case says so in its title.
        if record.needsCallBack, record.channel != .phone {
            calls = #"<span class="soon">\#(t("Call back"))</span>"#
        }
        return
            #"<span class="marks">\#(record.unverifiedMark(t))\#(calls)\#(ScheduledCard.mark(of: record, t))\#(rating)\#(priority)\#(alert)\#(escalated)\#(assignee)</span>"#
    }

    private var due: HTML {
        #"<span class="due">\#(record.moment(t, now, isForAssignee: isForAssignee))</span>"#
    }
}

extension Case {
    /// The time shown in lists: when the case ended, or otherwise its last update.
    var shownAt: Int64 { closedAtMs > 0 ? closedAtMs : max(updatedAtMs, createdAtMs) }

    /// The start of the last message. The chat's button for a person says nothing about the matter,
    /// so the title, which is the visitor's question, stands in for its words.
    var preview: String {
        guard let text = lastMessage?.text else { return title }
        guard chat != nil, Language.all.contains(where: { t in t("Talk to a person") == text })
        else { return text }
        let who = requester.name.isEmpty ? requester.email : requester.name
        let hasQuestion = Language.all.allSatisfy { t in
            title != t("Chat with a visitor") && title != t("Chat with \(who)")
        }
        return hasQuestion ? title : text
    }
}

extension Language {
    /// The customer's name, falling back to address, phone number or user.
    func customer(of record: Case) -> String {
        let (requester, id) = (record.requester, record.requester.identity.rawValue)
        let unnamed = id.hasPrefix("visitor:") ? words(forIdentity: id).text : id
        return [requester.name, requester.email, requester.phone, unnamed]
            .first { !$0.isEmpty } ?? self("Customer")
    }
}
