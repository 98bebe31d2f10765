import CaseClient
import CaseLabels
import Foundation
import Translations

/// One case in a list. Pages and live updates use the same markup, so the script can replace a row
/// with its update.
struct CaseRow {
    let record: Case
    let t: Language
    /// True if the signed-in user owns the case.
    let isOwners: Bool
    /// True if the signed-in user has been alerted to help with this case.
    var callsReader = false
    /// The node's current time, used to decide whether a deadline has passed.
    let now: Date

    /// An empty row for a case that the user can no longer see.
    static func gone(_ caseID: String) -> HTML { #"<li id="case-\#(caseID)"></li>"# }

    /// Renders the row for the list `view`, highlighted if `isOpen`. Live updates can use the
    /// defaults, because the browser's script sets both when it inserts the row.
    func html(in view: DeskView = .mine, isOpen: Bool = false) -> HTML {
        guard !record.isOutline else { return outline }
        let last = record.lastMessage ?? LastMessage()
        // The format of `from` depends on the author. A third party has a plain mail address. A
        // staff member in a chat has their chat name. A customer has their directory name or a URI
        // such as `mailto:ann@example.com`.
        let isNamed = last.from != record.requester.principal.rawValue && !last.from.contains(":")
        let isOthers = isNamed && last.from.contains("@")
        let isCustomer = last.customers && !isNamed
        let name =
            isCustomer
            ? t.customer(of: record) : last.fromName.isEmpty ? last.from : last.fromName
        let who = name.isEmpty ? "" : "\(name): "
        let isWaiting = last.customers || isOthers
        let isTurn = [.new, .escalated, .assigned, .open].contains(record.status)
        let mark: HTML = isOpen ? #" aria-current="true""# : .nothing
        let hasEnded = [.resolved, .closed, .archived].contains(record.status)
        let state: HTML =
            hasEnded
            ? Icon.solved.html(t.word(for: record.status)) : #"<span class="dot"></span>"#
        return """
            <li id="case-\(record.id)"\(listAttributes) class="\(isWaiting && isTurn ? "unread" : "")">\
            <a href="/desk/\(view.address)/\(record.id)"\(mark)>\(state)<b class="cut">\(record.title)</b>\(due)\
            \(Icon.of(record.channel).html(t.word(for: record.channel)))<p class="cut">\(who)\(last.text)</p>\(urgency)</a></li>
            """
    }

    /// The row for a customer's case that belongs to another team. The user cannot open it.
    private var outline: HTML {
        """
        <li id="case-\(record.id)"\(listAttributes)><a title="\(t("Another team has it"))">\(Icon.people.html(t("Another team has it")))\
        <b class="cut">\(record.title)</b>\(due)<p class="cut">\(t.customer(of: record))</p></a></li>
        """
    }

    // MARK: Its place

    /// Data attributes that name the lists containing the case, and its sort keys.
    private var listAttributes: HTML {
        let ranks = DeskView.Order.allCases.compactMap { order -> HTML? in
            rank(in: order).map { #" data-\#(order.rawValue)="\#($0)""# }
        }
        return
            #" data-version="\#(record.version)" data-lists="\#(lists.joined(separator: " "))"\#(ranks)"#
    }

    private var lists: [String] {
        let sla =
            (rank(in: .due) == nil ? [] : [DeskView.due.address])
            + (callsReader ? [DeskView.help.address] : [])
        switch record.status {
        case .new, .escalated:
            return sla + [DeskView.waiting.address, DeskView.queue(record.queue).address]
        case .assigned, .open, .parked, .pending:
            return sla + [DeskView.owner(record.owner).address]
        case .resolved, .closed:
            let own = record.unread ? [DeskView.owner(record.owner).address] : []
            return sla + own + [Self.solved(by: record.owner)]
        case .archived where record.unread: return [DeskView.owner(record.owner).address]
        // The recycle bin lists only cases that can be restored. A deleted case without a due time
        // has been permanently erased.
        case .deleted: return record.dueAtMs > 0 ? [DeskView.bin.address] : []
        default: return sla
        }
    }

    /// The groups in an owner's list, in display order. Cases are grouped by the action they need.
    enum Stage: Int, CaseIterable { case answer, offered, read, waiting, parked }

    private var stage: Stage? {
        switch record.status {
        case .assigned: record.dueAtMs > 0 ? .offered : .answer
        case .open: .answer
        case .pending: .waiting
        case .parked: .parked
        case .closed where record.unread, .archived where record.unread: .read
        default: nil
        }
    }

    /// The heading above one group of an agent's cases, such as those that need a reply. It is
    /// hidden while the group is empty.
    static func heading(_ stage: Stage, _ t: Language, of view: DeskView) -> HTML {
        let title =
            switch stage {
            case .answer: t("To answer")
            case .offered: view == .mine ? t("Offered to you") : t("Offered")
            case .read: t("To read")
            case .waiting: t("Waiting for somebody")
            case .parked: t("Parked")
            }
        return #"<li class="group" data-stage="\#(stage.rawValue)">\#(title)</li>"#
    }

    /// The internal name of the list of cases that `owner` has solved. No URL lets other users open
    /// this list.
    static func solved(by owner: String) -> String { "solved.\(DeskView.owner(owner).address)" }

    /// Returns the case's sort key (smallest first), or nil if the case cannot appear in a list
    /// with this order.
    func rank(in order: DeskView.Order) -> String? {
        switch order {
        case .latest: return Self.digits(-record.updatedAtMs)
        case .turn:
            // Sort in the order in which waiting cases are assigned to agents.
            guard record.status == .new || record.status == .escalated else { return nil }
            return
                "\(9 - (record.priority?.rawValue ?? 0))\(9 - record.turn)\(Self.digits(record.queuedAtMs))"
        case .stage:
            // Cases with a service-level deadline come first, earliest deadline on top.
            guard let stage else { return nil }
            let latest = Self.digits(-record.updatedAtMs)
            return "\(stage.rawValue)\(slaDeadline.map { "0\(Self.digits($0))" } ?? "1\(latest)")"
        case .due: return slaDeadline.map(Self.digits)
        case .found:
            let hasEnded = record.closedAtMs > 0
            return hasEnded
                ? Self.endedRank + Self.digits(-record.closedAtMs)
                : "0\(Self.digits(-record.createdAtMs))"
        }
    }

    /// The sort key of the heading above ended cases in search results. The heading is hidden if no
    /// ended case was found.
    static let endedRank = "1"

    static func ended(_ t: Language) -> HTML {
        #"<li class="group" data-found="\#(endedRank)">\#(t("Ended"))</li>"#
    }

    /// The earlier of the reply deadline and the solution deadline.
    private var slaDeadline: Int64? {
        [record.answerDueMs, record.solutionDueMs].filter { $0 > 0 }.min()
    }

    /// Formats a timestamp with a fixed number of digits, so that it sorts as text.
    static func digits(_ milliseconds: Int64) -> String {
        String(50_000_000_000_000 + milliseconds)
    }

    // MARK: The row's status line

    /// Renders the next service-level deadline for the case page.
    static func slaDeadline(_ record: Case, _ t: Language, at now: Date) -> HTML {
        let slaTargets = [
            (record.answerDueMs, t("answer by")), (record.solutionDueMs, t("solve by")),
        ]
        guard let (at, words) = slaTargets.filter({ $0.0 > 0 }).min(by: { $0.0 < $1.0 }) else {
            return .nothing
        }
        return """
            <span class="due \(isLate(at, now) ? "late" : "soon")">\(Icon.clock.html()) \(words) \(Frame.time(at))</span>
            """
    }

    private static func isLate(_ milliseconds: Int64, _ now: Date) -> Bool {
        Double(milliseconds) / 1_000 < now.timeIntervalSince1970
    }

    /// Shows why the case needs help, and since when.
    static func help(_ record: Case, _ t: Language) -> HTML {
        guard let call = record.helpCalls.first else { return .nothing }
        return """
            <span class="late">\(Icon.warning.html()) \(t("Needs help")): \(t.word(for: call.reason)) \
            \(Frame.time(call.sinceMs, .short))</span>
            """
    }

    private var urgency: HTML {
        let call = record.helpCalls.first.map { call -> HTML in
            let words = "\(t("Needs help")): \(t.word(for: call.reason))"
            return #"<span class="late">\#(Icon.warning.html(words))</span>"#
        }
        let reason = record.escalation?.reason ?? ""
        let handedUp =
            record.status == .escalated
            ? Icon.escalated.html("\(t.word(for: record.status)): \(reason)") : .nothing
        let marks: HTML = "\(call ?? .nothing)\(handedUp)"
        guard record.priority == .urgent || record.priority == .high else { return marks }
        let cssClass = record.priority == .urgent ? "late" : "soon"
        return
            #"<span class="\#(cssClass)">\#(t.word(for: record.priority)) \#(marks)</span>"#
    }

    /// The time at the right of the row: the due time if there is one, otherwise the last activity.
    private var due: HTML {
        func until(_ words: String) -> HTML {
            #"<span class="due">\#(words) \#(Frame.time(record.dueAtMs, .short))</span>"#
        }
        switch record.status {
        case .parked where record.dueAtMs > 0, .pending where record.dueAtMs > 0:
            return until(t("back"))
        case .resolved where record.dueAtMs > 0: return until(t("closes"))
        case .deleted where record.dueAtMs > 0: return until(t("will be erased"))
        default:
            let isOffer = record.status == .assigned && isOwners && record.dueAtMs > 0
            guard let at = isOffer ? record.dueAtMs : slaDeadline else {
                return #"<span class="due">\#(Frame.time(record.shownAt, .short))</span>"#
            }
            let cssClass = Self.isLate(at, now) ? "late" : "soon"
            return #"<span class="due \#(cssClass)">\#(Frame.time(at, .due))</span>"#
        }
    }
}

extension Case {
    /// The time shown in lists: when the case ended, or otherwise its last update. For another
    /// team's case, this is the creation time.
    var shownAt: Int64 { closedAtMs > 0 ? closedAtMs : max(updatedAtMs, createdAtMs) }
}

extension Language {
    /// Returns the display text for the reason why a case needs a supervisor's help. `label` is
    /// that reason as stored in a history entry.
    func reason(ofHelp label: String) -> String {
        HelpReason.allCases.first { $0.label == label }.map(word) ?? label
    }

    func word(for reason: HelpReason?) -> String {
        switch reason {
        case .answerLate: self("the answer is late")
        case .solutionLate: self("the solution is late")
        case .urgent: self("urgent")
        case nil: ""
        }
    }

    /// The customer's name, falling back to address, phone number or principal.
    func customer(of record: Case) -> String {
        let requester = record.requester
        return [requester.name, requester.address, requester.phone, requester.principal.rawValue]
            .first { !$0.isEmpty } ?? self("Customer")
    }
}
