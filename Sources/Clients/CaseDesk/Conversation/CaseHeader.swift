import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// The two lines above a conversation: the title with the next deadline, and the status and assignee
/// with the buttons.
struct CaseHeader: Component {
    let session: Session
    let forms: ActionForms
    let title: HTML
    /// The colleagues who are also viewing the case.
    let readers: [String]
    let hint: OtherCaseHint

    private var t: Language { session.t }
    private var record: Case { forms.record }
    private var content: Desk.Content { forms.content }

    var html: HTML {
        let name = t.staffName(content.name(of: record.assignee))
        let assignee: HTML =
            record.assignee.isEmpty
            ? #"<span class="soft cut unowned">· \#(t("Unassigned", context: "case"))</span>"#
            : #"<b class="cut">· \#(name)</b>"#
        let bar = ActionBar(
            forms: forms,
            hasFixedButtons: [.agent, .supervisor].contains(session.me.role)
        )
        let details = t("Customer and case details")
        return """
            <header><a class="button icon bare back" href="/desk/\(content.view.address)" aria-label="\(t("Back to the list"))">\
            \(Icon.back.html())</a><h1>\(title)</h1><span id="number" class="soft" translate="no">\(record.number)</span>
            <div id="moves" data-case="\(record.id)" data-version="\(record.version)">
            <div class="facts">\(Icon.of(record.channel).html(t.word(for: record.channel)))\(record.unverifiedMark(t))\(Frame.status(record.status, t)) \(assignee)</div>
            \(CaseDeadline(session: session, record: record))\(bar)</div>\(viewers)
            <a class="button icon bare about-case" href="#about" aria-label="\(details)" title="\(details)">\
            \(Icon.person.html())</a>\(hint)</header>
            """
    }

    private var viewers: HTML {
        let names = readers.map { content.name(of: $0) }.joined(separator: ", ")
        let sentence = t("Also viewing: \(names)")
        let words: HTML? =
            names.isEmpty
            ? nil
            : """
            \(Icon.eye.html())<span class="cut" aria-hidden="true" title="\(sentence)">\(names)</span>\
            <span class="unseen">\(sentence)</span>
            """
        return #"<small class="row" id="readers" role="status">\#(words)</small>"#
    }
}

/// The most pressing of a case's alert, its SLA targets, its timer and the customer's wait. An alert
/// takes a target's place only if it says that the case is overdue.
struct CaseDeadline: Component {
    let session: Session
    let record: Case

    private var t: Language { session.t }

    var html: HTML { #"<div class="deadline" id="deadline">\#(deadline)</div>"# }

    private var deadline: HTML? {
        func line(_ cssClass: String, _ icon: Icon, _ text: HTML) -> HTML {
            #"<span class="\#(cssClass)">\#(icon.html()) \#(text)</span>"#
        }
        let targets = record.status == .parked ? [] : SLADeadline.all(of: record)
        let target = targets.min { $0.at < $1.at }.map {
            line($0.cssClass(at: session.now), .clock, $0.text(t, at: session.now))
        }
        if let alert = record.alerts.first {
            let words = t.alert(alert.reason)
            let isOverdue = alert.reason == .responseOverdue || alert.reason == .resolutionOverdue
            guard let target, !isOverdue else { return line("late", .warning, "\(words)") }
            // The alert shrinks to its icon, as in the list, because a phone has no room for both.
            return #"<span class="late">\#(Icon.warning.html(words))</span> \#(target)"#
        }
        if let target { return target }
        if record.replyTimedOut { return line("soon", .clock, "\(t("No reply came"))") }
        let waiting = record.waitingSinceMs.map {
            line("soft", .clock, RelativeTime.waiting(since: $0, t, session.now).html)
        }
        guard record.nextTimerAtMs > 0 else { return waiting }
        let time = Frame.time(record.nextTimerAtMs)
        return switch record.status {
        case .assigned: line("soon", .clock, t.markup("Accept by \(time)"))
        case .parked: line("soft", .clock, t.markup("Parked until \(time)"))
        case .resolved: line("soft", .clock, t.markup("Closes \(time)"))
        case .deleted: line("soft", .clock, t.markup("Will be erased \(time)"))
        default: waiting
        }
    }
}

/// The time by which one of a case's SLA targets must be met.
struct SLADeadline {
    enum Target { case firstResponse, nextReply, resolution }

    /// A deadline is shown as near from this many seconds before it.
    private static let nearSeconds = Double(RelativeTime.soonMinutes * 60)

    let target: Target
    /// Milliseconds since 1970.
    let at: Int64

    static func all(of record: Case) -> [SLADeadline] {
        let reply: Target = record.firstResponseAtMs > 0 ? .nextReply : .firstResponse
        return [
            SLADeadline(target: reply, at: record.responseDueAtMs),
            SLADeadline(target: .resolution, at: record.resolutionDueAtMs),
        ].filter { $0.at > 0 }
    }

    private func secondsLeft(at now: Date) -> Double {
        Double(at) / 1_000 - now.timeIntervalSince1970
    }

    func cssClass(at now: Date) -> String {
        let left = secondsLeft(at: now)
        return left < 0 ? "late" : left < Self.nearSeconds ? "soon" : "soft"
    }

    func text(_ t: Language, at now: Date) -> HTML {
        let time = Frame.time(at)
        return switch (target, secondsLeft(at: now) < 0) {
        case (.firstResponse, false): t.markup("First response by \(time)")
        case (.nextReply, false): t.markup("Reply by \(time)")
        case (.resolution, false): t.markup("Resolve by \(time)")
        case (.firstResponse, true), (.nextReply, true): t.markup("Reply overdue since \(time)")
        case (.resolution, true): t.markup("Resolution overdue since \(time)")
        }
    }
}
