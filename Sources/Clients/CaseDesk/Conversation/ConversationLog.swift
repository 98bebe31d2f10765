import CaseClient
import CaseLabels
import CaseModel
import Translations

/// Renders a case's history as a conversation. Each message shows its author, on a background that
/// depends on its `Side`. Events appear as grey lines.
struct ConversationLog {
    let t: Language
    let record: Case
    /// The customer's name.
    let customer: String
    /// Returns a colleague's display name, given their principal.
    let name: (String) -> String
    /// The help desk's queues, for their display names.
    let queues: [Queue]
    var senders: SenderButtons?
    /// The number of the entry that last changed the customer, or 0.
    var customerChangedAt: UInt64 = 0

    /// The sides of a conversation. Each has its own background.
    private enum Side {
        /// The customer and other external senders.
        case theirs
        case ours
        /// Internal notes, visible only to staff.
        case notes
        case machine

        var cssClass: String {
            switch self {
            case .theirs: ""
            case .ours: " us"
            case .notes: " note"
            case .machine: " machine"
            }
        }
    }

    private struct Step {
        let entry: CaseEntry
        let text: HTML
    }

    func entries(_ entries: [CaseEntry]) -> [HTML] {
        let arrived = Set(
            entries.filter { $0.kind == .delivery && $0.text.isEmpty }.map(\.from)
        )
        var lines: [HTML] = []
        var steps: [Step] = []
        for entry in entries {
            if let text = step(entry) {
                steps.append(Step(entry: entry, text: text))
            } else if let said = said(entry, hasArrived: arrived.contains("\(entry.number)")) {
                lines += folded(steps) + [said]
                steps = []
            }
        }
        return links { $0 != .followedUpBy } + lines + folded(steps) + links { $0 == .followedUpBy }
    }

    /// Renders links to related cases. Follow-up cases appear after the conversation, all others
    /// before it.
    private func links(_ isThere: (LinkKind?) -> Bool) -> [HTML] {
        record.links.filter { isThere($0.kind) && $0.entry == 0 }.map { link in
            let words =
                switch link.kind {
                case .followUpOf: t("Follows")
                case .followedUpBy: t("Goes on in")
                default: t("See also")
                }
            return """
                <li class="entry event"><span>\(words) <a class="link" href="\(link.caseID)">\(link.caseID)</a></span></li>
                """
        }
    }

    // MARK: Words

    private func said(_ entry: CaseEntry, hasArrived: Bool) -> HTML? {
        switch entry.kind {
        case .created, .comment, .interaction, .note, .review:
            guard entry.chat.isEmpty else {
                return "\(entry.chat.map { said($0, isFormer: isFromBeforeChange(entry)) })"
            }
            return text(of: entry, hasArrived)
        case .delivery where !entry.text.isEmpty:
            return """
                <li class="entry event late">\(Icon.warning.html())<span>\(t("Not delivered")) \(Frame.time(entry.atMs))<br>
                <small>\(t("The mail server says")): \(entry.text)</small></span></li>
                """
        default: return nil
        }
    }

    private func text(of entry: CaseEntry, _ hasArrived: Bool) -> HTML {
        let side = side(of: entry)
        let author = author(entry)
        let body = MessageBody(t: t, caseID: record.id, entry: entry)
        return """
            <li class="entry\(side.cssClass)">\(Frame.face(author, isOurs: side != .theirs))<header><b>\(author)</b>\(Frame.time(entry.arrivedAtMs > 0 ? entry.arrivedAtMs : entry.atMs))
            \(channel(of: entry))<span>\(remarks(entry, side).joined(separator: " · "))</span>\(warning(entry))\(delivery(of: entry, hasArrived))</header>
            \(body.html)\(senders?.html(below: entry) ?? .nothing)</li>
            """
    }

    /// Renders one chat message.
    private func said(_ line: ChatLine, isFormer: Bool) -> HTML {
        let isOurs = line.role != .requester
        let mark: HTML = line.role == .aiAgent ? "<span>\(t("a program"))</span>" : .nothing
        let author = isOurs || isFormer ? line.name : customer
        return """
            <li class="entry\(isOurs ? " us" : "")">\(Frame.face(author, isOurs: isOurs))<header><b>\(author)</b>\(Frame.time(line.atMs))
            \(Icon.chat.html(t("Chat")))\(mark)</header><p class="text">\(MessageBody.blocks(of: line.text))</p></li>
            """
    }

    /// Returns the side of the conversation that an entry belongs to. An incoming mail is never
    /// `.ours`, because its sender can claim any address.
    private func side(of entry: CaseEntry) -> Side {
        if entry.fact("automatic") != nil { return .machine }
        if entry.fact("channel") == "call" || entry.role == .system { return .ours }
        if entry.kind == .review { return .notes }
        if entry.kind == .note { return entry.role == .intake ? .machine : .notes }
        if entry.kind == .created {
            let isForward = entry.fact("forwarded-from") != nil && isFromBeforeChange(entry)
            if entry.isByStaff || isForward { return .notes }
        }
        return entry.role == .requester || entry.role == .intake ? .theirs : .ours
    }

    private func isFromBeforeChange(_ entry: CaseEntry) -> Bool { entry.number < customerChangedAt }

    /// Warns of a mail that failed the sender check, or claims one of our addresses without proof.
    private func warning(_ entry: CaseEntry) -> HTML {
        guard ["forged", "own-address"].contains(entry.fact("sender")) else { return .nothing }
        return #"<span class="late">\#(Icon.warning.html()) \#(t("Unverified sender"))</span>"#
    }

    func author(_ entry: CaseEntry) -> String {
        if !entry.linkSentTo.isEmpty { return "\(t("Via the link sent to")) \(entry.linkSentTo)" }
        if entry.fact("channel") == "call" {
            return entry.fact("agent").map(name) ?? t("Record of a call")
        }
        switch entry.role {
        case .requester, .intake:
            // An entry keeps its author when the case gets another customer.
            let isCustomers =
                entry.role == .requester || entry.kind == .created && side(of: entry) == .theirs
            if isCustomers, !isFromBeforeChange(entry) { return customer }
            let signedIn =
                entry.role == .requester ? entry.actor.replacing("mailto:", with: "") : nil
            let address = entry.from.isEmpty ? entry.fact("from") ?? signedIn : entry.from
            guard let name = entry.fact("from-name") else { return address ?? t("by itself") }
            // Show the address too, because any sender can use a customer's name.
            return address.map { $0.contains("@") ? "\(name) (\($0))" : name } ?? name
        case .system: return t("Automatic mail")
        default: return entry.actorName.isEmpty ? name(entry.actor) : entry.actorName
        }
    }

    private func channel(of entry: CaseEntry) -> HTML {
        let name = entry.interaction.first { $0.name == "channel" }?.value ?? ""
        guard let channel = CaseChannel(label: name), channel != .api else { return .nothing }
        return Icon.of(channel).html(t.word(for: channel))
    }

    /// The labels next to the author, such as "Internal note".
    private func remarks(_ entry: CaseEntry, _ side: Side) -> [String] {
        var remarks: [String] = []
        if entry.kind == .review { remarks.append("\(t("Mark")) \(entry.to) / 5") }
        if side == .notes { remarks.append(t("Internal note")) }
        if side == .machine || entry.role == .aiAgent { remarks.append(t("a program")) }
        if side != .notes, isFromBeforeChange(entry) {
            remarks.append(t("Hidden from the new customer"))
        }
        return remarks
            + entry.interaction.compactMap { fact -> String? in
                switch (fact.name, fact.value) {
                case ("through", let address): "\(t("through")) \(address)"
                case ("to", let address) where entry.kind == .note && side == .notes:
                    "\(t("forwarded to")) \(address)"
                case ("answers-our-mail", "no"): t("answers none of our mails")
                default: nil
                }
            }
    }

    private func delivery(of entry: CaseEntry, _ hasArrived: Bool) -> HTML {
        if hasArrived {
            return #"<span class="fine push">\#(Icon.check.html()) \#(t("delivered"))</span>"#
        }
        guard let mail = record.deliveries.first(where: { $0.number == entry.number }) else {
            return .nothing
        }
        let cssClass = mail.problem.isEmpty ? "" : "soon "
        return """
            <span class="\(cssClass)push" title="\(mail.problem)">\(Icon.clock.html()) \(t("on its way"))</span>
            """
    }

    // MARK: Steps

    /// Collapses consecutive events into one expandable line.
    private func folded(_ steps: [Step]) -> [HTML] {
        guard let last = steps.last else { return [] }
        let time = Frame.time(last.entry.atMs)
        guard steps.count > 1 else {
            return [#"<li class="entry event"><span>\#(last.text) \#(time)</span></li>"#]
        }
        let all = steps.dropFirst().reduce(steps[0].text) { "\($0) · \($1.text)" as HTML }
        let lines = steps.map { "<li>\($0.text) \(Frame.time($0.entry.atMs))</li>" as HTML }
        return [
            """
            <li class="entry event"><details id="steps-\(steps[0].entry.number)"><summary class="row">\(Icon.down.html())<span class="cut">\(all)</span>
            \(time)</summary><ul>\(lines)</ul></details></li>
            """
        ]
    }

    /// Describes an event in one line. Returns nil for messages and for events that another line
    /// already covers.
    private func step(_ entry: CaseEntry) -> HTML? {
        func by(_ words: String, _ reason: String = "") -> HTML {
            let link =
                "\(t("via the link sent to")) \(entry.linkSentTo)"
            let person = entry.linkSentTo.isEmpty ? "\(t("by")) \(author(entry))" : link
            let actor = entry.role == .system ? t("by itself") : person
            return "\(words) \(actor)\(reason.isEmpty ? "" : ": \(reason)")"
        }
        switch (entry.kind, entry.field) {
        case (.created, _) where entry.isByStaff && entry.text.isEmpty:
            return by(t("Created"))
        case (.comment, _) where entry.role == .intake && entry.from.isEmpty:
            return "\(t("Acknowledged by mail"))"
        case (.status, "status"):
            let action = ActionName(label: entry.action)
            return action.flatMap { t.step($0) }.map { by($0, entry.text) }
        case (.status, "help"):
            return "\(t("Needs help")): \(t.reason(ofHelp: entry.to))"
        case (.status, "helped"): return by(t("Help is there"))
        case (.status, "escalation"): return by(t("Escalated"), entry.text)
        case (.status, "parked"): return by(t("Parked"), entry.text)
        case (.status, "waiting") where entry.to != "requester":
            return by("\(t("Waits for")) \(entry.to),", entry.text)
        // Skip self-assignment: the status line already names the agent who took the case.
        case (.assignment, "owner") where !entry.to.isEmpty && entry.to != entry.actor:
            return by("\(t("Given to")) \(name(entry.to))", entry.text)
        case (.assignment, "queue"):
            let queue = queues.first { $0.name == entry.to }?.title ?? entry.to
            return by("\(t("Moved to")) \(queue)", entry.text)
        // Hide the change of the requester's ID. The history already shows the changes of name and
        // address that come with it.
        case (.field, "requester"): return nil
        case (.field, "sender"):
            let kind = SenderKind(label: entry.to)
            let words = t.words(for: kind, sender: entry.from, customer: customer)
            return by(kind == .participant ? "\(words)," : "\(entry.from): \(words),")
        case (.field, let field):
            // Skip links to other cases. They are shown separately, before and after the
            // conversation.
            return LinkKind(label: field) == nil ? by(change(entry)) : nil
        case (.erased, _): return by(t("Erased"), entry.text)
        default: return nil
        }
    }

    private func change(_ entry: CaseEntry) -> String {
        let title = t.title(ofField: entry.field)
        guard !entry.to.isEmpty else { return "\(title): \(t("without")) \(entry.from)" }
        let priority = entry.field == "priority" ? Priority(label: entry.to) : nil
        return "\(title): \(priority.map { t.word(for: $0) } ?? entry.to)"
    }
}
