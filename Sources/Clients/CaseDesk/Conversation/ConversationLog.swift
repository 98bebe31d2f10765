import CaseClient
import CaseLabels
import CaseModel
import Translations
import WebPages

/// Renders a case's history as a conversation. Each message shows its author, on a background that
/// depends on its `Side`. Events appear as grey lines.
struct ConversationLog {
    let t: Language
    let record: Case
    /// The customer's name.
    let customer: String
    /// Returns a colleague's display name, given their user.
    let name: (String) -> String
    /// The help desk's queues, for their display names.
    let queues: [Queue]
    /// The definitions of custom fields, for their labels.
    var fields: [CustomField] = []
    var senders: SenderButtons?
    /// The number of the entry that last changed the customer, or 0.
    var customerChangedAt: UInt64 = 0
    /// True if the case is shown within the one that it is merged into.
    var isOfMergedCase = false
    /// True if replies have links that start or improve an article.
    var editsArticles = false
    /// True if the browser has the items up to that of the first entry, so that only the later ones are
    /// rendered. Each item that can be continued has `data-number`. One that will change without an
    /// entry of its own has `data-unsettled`, and so the browser asks for it again.
    var isContinuation = false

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
        let entry: Entry
        let text: HTML
    }

    /// The ID of a message's element. A search result links to it.
    /// The entries of merged cases have the same numbers, so their IDs also name the case.
    static func anchor(_ entry: UInt64, ofMerged id: CaseID?) -> String {
        "entry-\(entry)" + (id.map { "-\($0)" } ?? "")
    }

    func id(of entry: Entry) -> String {
        Self.anchor(entry.number, ofMerged: isOfMergedCase ? record.id : nil)
    }

    /// Renders the list items. The first message that `reader` has not read gets `data-unread`.
    func entries(_ entries: [Entry], for reader: String? = nil) -> [HTML] {
        let range = entries.indices.dropFirst(isContinuation ? 1 : 0)
        let before = isContinuation ? [] : linksBefore
        return before + self.entries(entries, in: range, for: reader) + linksAfter
    }

    /// The list's attribute that says where `entries` begin.
    func place(of entries: [Entry]) -> HTML {
        guard let first = entries.first else { return .nothing }
        return isContinuation
            ? #" data-after="\#(id(of: first))""# : #" data-first="\#(first.number)""#
    }

    /// Renders the entries in `range`. The others tell of their deliveries and calls.
    func entries(_ entries: [Entry], in range: Range<Int>, for reader: String? = nil) -> [HTML] {
        let reports = Dictionary(grouping: entries.filter { $0.kind == .delivery }, by: \.entry)
        // The cluster does not record reading. A message counts as read if the reader has written
        // since, or a colleague has answered it.
        var readUpTo = reader.map { reader in
            entries.last {
                $0.kind == .reply && $0.isByStaff || $0.kind == .note && $0.author.id == reader
            }?.number ?? 0
        }
        if let read = readUpTo,
            entries[..<range.lowerBound].contains(where: { $0.number > read && $0.isMessage })
        {
            readUpTo = nil
        }
        let transitions = Dictionary(
            entries.filter { $0.kind == .status && $0.field == "status" }.map { ($0.version, $0) }
        ) { first, _ in first }
        let calls = CallEntry.all(in: entries, self)
        var lines: [HTML] = []
        var steps: [Step] = []
        var chat = ChatMessageList(self, after: isContinuation ? entries.first : nil)
        let (articles, handOvers) = (
            ArticleLinks(self, entries), HandOverCard.all(in: entries, self)
        )
        // Triggers act in a visitor's command. Their one line stands for all that they have set.
        let triggered = Set(entries.filter { $0.triggerNames != nil }.map(\.version))
        for entry in entries[range] {
            if entry.role == .requester, triggered.contains(entry.version),
                ["queue", "priority", "tag"].contains(entry.field)
                    || entry.field.hasPrefix("fields.")
            {
                continue
            }
            // An imported case has an empty first entry unless its customer began it.
            if entry.isImported, entry.kind == .created, entry.text.isEmpty { continue }
            // The cluster notes in English why it released a case. An event says the same.
            if entry.kind == .note, transitions[entry.version]?.actionName == .release { continue }
            let isFirstUnread = readUpTo.map { entry.number > $0 } ?? false
            let mark: HTML? =
                #" id="\#(id(of: entry))"\#(isFirstUnread ? " data-unread" : "")"#
            if entry.isOfCall {
                guard let call = calls[entry.number] else { continue }
                lines += folded(steps) + chat.end() + [call.html(mark)]
                steps = []
                if isFirstUnread { readUpTo = nil }
                continue
            }
            let event = EventLine(log: self, entry: entry, transition: transitions[entry.version])
            if chat.contains(entry) {
                lines += folded(steps) + chat.add(entry) + articles.lines(below: entry)
                steps = []
            } else if let card = handOvers[entry.version], card.contains(entry) {
                guard entry.number == card.summary.number else { continue }
                lines += chat.end() + folded(steps) + [card.html(mark)]
                steps = []
                if isFirstUnread { readUpTo = nil }
            } else if let text = event.html {
                lines += chat.end()
                let step = Step(entry: entry, text: text)
                // The customer's verdicts are never folded away, nor is what a trigger left undone.
                let isUndone = !entry.refusedActions.isEmpty || entry.field == "triggers_stopped"
                if entry.kind == .rating || entry.actionName == .rejectSolution || isUndone {
                    lines += folded(steps) + folded([step], mark: mark)
                    if isFirstUnread { readUpTo = nil }
                    steps = []
                } else if entry.role == .system, entry.triggerNames != nil {
                    // A run begins a line of its own, or older events would hide it.
                    lines += folded(steps)
                    steps = [step]
                } else {
                    steps.append(step)
                }
            } else if let said = said(entry, mark, reports: reports[entry.number] ?? []) {
                lines += chat.end() + folded(steps) + [said] + articles.lines(below: entry)
                steps = []
                if isFirstUnread { readUpTo = nil }
            }
        }
        lines += chat.end()
        return lines + folded(steps)
    }

    /// The case's origin: an import, and the cases that it follows or relates to.
    var linksBefore: [HTML] {
        let earlier = links { ![.followedUpBy, .mergedInto, .mergedFrom].contains($0) }
        guard !record.importedFrom.isEmpty else { return earlier }
        let words = t("Imported from \(record.importedFrom) by \(name(record.importedBy))")
        let time = Frame.time(record.importedAtMs)
        return [#"<li class="entry event"><span>\#(words) · \#(time)</span></li>"#] + earlier
    }

    /// The links to the cases that continue this one.
    var linksAfter: [HTML] { links { $0 == .followedUpBy || $0 == .mergedInto } }

    /// Names the case beside a message of a merged case.
    var origin: HTML? {
        isOfMergedCase
            ? #"<span class="tag"><span class="cut">\#(t("From “\(record.title)”"))</span></span>"#
            : nil
    }

    private func links(_ isThere: (LinkKind?) -> Bool) -> [HTML] {
        record.links.filter { isThere($0.kind) && $0.entry == 0 }.map { link in
            let other = Frame.link(to: link.id, link.number.label)
            let words =
                switch link.kind {
                case .followUpOf: t.markup("Follow-up to case \(other)")
                case .followedUpBy: t.markup("Continued in case \(other)")
                case .mergedInto: t.markup("Merged into case \(other)")
                default: t.markup("Related to case \(other)")
                }
            return #"<li class="entry event"><span>\#(words)</span></li>"#
        }
    }

    // MARK: Words

    private func said(_ entry: Entry, _ mark: HTML?, reports: [Entry]) -> HTML? {
        switch entry.kind {
        case .created, .reply, .interaction, .note, .review:
            guard !entry.chat.isEmpty else { return text(of: entry, mark, reports) }
            let lines = entry.chat.enumerated().map { index, line in
                said(line, index == 0 ? mark : nil, of: entry)
            }
            return "\(lines)"
        case .delivery where !entry.text.isEmpty:
            let recipient = entry.to.first ?? ""
            return """
                <li class="entry event late"\(mark)>\(Icon.warning.html())<div>\(t("Not delivered to \(recipient)")) · \(Frame.time(entry.createdAtMs))\
                \(Frame.technicalDetails(entry.text, t, id: "failure-\(record.id)-\(entry.number)"))</div></li>
                """
        default: return nil
        }
    }

    private func text(of entry: Entry, _ mark: HTML?, _ reports: [Entry]) -> HTML {
        let side = side(of: entry)
        let author = author(entry)
        // An address in brackets gives no initials.
        let face = Frame.face(String(author.prefix { $0 != "(" }), isOurs: side != .theirs)
        let mentions = NoteMentions(entry: entry, name: name)
        let body = MessageBody(t: t, caseID: record.id, entry: entry, highlighted: mentions.text)
        return """
            <li class="entry\(side.cssClass)" data-number="\(entry.number)"\(mark)>\(face)<header><b>\(author)</b>\(Frame.time(entry.arrivedAtMs > 0 ? entry.arrivedAtMs : entry.createdAtMs))
            \(channel(of: entry))<span>\(remarks(entry, side).joined(separator: " · "))</span>\(origin)\(warning(entry))\(ArticleLinks.save(entry, in: self))\(delivery(of: entry, reports))</header>
            \(RecipientList(entry).markup(t))\(body.html)\(mentions.warning(t))\(delay(of: entry))\(senders?.html(below: entry) ?? .nothing)</li>
            """
    }

    /// Renders one chat message.
    private func said(_ line: ChatMessage, _ mark: HTML?, of entry: Entry) -> HTML {
        let (isOurs, isFormer) = (line.role != .requester, isFromBeforeChange(entry))
        let doubt: HTML? = isOurs ? nil : entry.unverifiedMark(t)
        let role: HTML? = line.role == .aiAgent ? "<span>\(t("AI agent"))</span>" : nil
        let author = isOurs || isFormer ? line.name : customer
        return """
            <li class="entry\(isOurs ? " us" : "")"\(mark)>\(Frame.face(author, isOurs: isOurs))<header><b>\(author)</b>\(Frame.time(line.createdAtMs))
            \(Icon.chat.html(t("Chat")))\(role)\(origin)\(doubt)</header><p class="text">\(MessageBody.blocks(of: line.text))</p></li>
            """
    }

    /// Returns the side of the conversation that an entry belongs to. An incoming email is never
    /// `.ours`, because its sender can claim any address.
    private func side(of entry: Entry) -> Side {
        if entry.detail("automated") != nil { return .machine }
        if entry.role == .system, entry.kind == .note, entry.channel == nil { return .notes }
        if entry.channel == .phone || entry.role == .system { return .ours }
        if entry.kind == .review { return .notes }
        if entry.kind == .note { return entry.role == .intake ? .machine : .notes }
        if entry.kind == .created {
            let isForward = entry.detail("forwarded_from") != nil && isFromBeforeChange(entry)
            if entry.isByStaff || isForward { return .notes }
        }
        return entry.role == .requester || entry.role == .intake ? .theirs : .ours
    }

    private func isFromBeforeChange(_ entry: Entry) -> Bool { entry.number < customerChangedAt }

    /// Warns of an email that failed the sender check, or claims one of our addresses without proof,
    /// and of an unverified customer's message.
    private func warning(_ entry: Entry) -> HTML {
        guard entry.detail("sender_warning") != nil else {
            return entry.unverifiedMark(t) ?? .nothing
        }
        return #"<span class="late">\#(Icon.warning.html()) \#(t("Unverified sender"))</span>"#
    }

    func author(_ entry: Entry) -> String {
        if entry.author.byLink {
            let isNamed = !record.requester.name.isEmpty && !isFromBeforeChange(entry)
            return isNamed
                ? t("\(customer) (via the link sent to \(entry.author.email))")
                : t("\(entry.author.email) (via email link)")
        }
        if entry.channel == .phone, !entry.isImported || entry.role == .system {
            return entry.detail("agent").map(name) ?? t("Call record")
        }
        switch entry.role {
        case .requester, .intake:
            // An entry keeps its author when the case gets another customer.
            let isCustomers =
                entry.role == .requester
                || entry.author.type == .customer && side(of: entry) == .theirs
            if isCustomers, !isFromBeforeChange(entry) { return customer }
            let (name, email) = (entry.author.name, entry.author.email)
            // Show the address too, because any sender can use a customer's name.
            if !name.isEmpty, !email.isEmpty, name != email { return "\(name) (\(email))" }
            let known = [name, email, entry.detail("from") ?? "", entry.author.id]
            return known.first { !$0.isEmpty } ?? t("Unknown sender")
        case .system where entry.isImported:
            let (name, email) = (entry.author.name, entry.detail("from") ?? "")
            if !name.isEmpty, !email.isEmpty, name != email { return "\(name) (\(email))" }
            return [name, email].first { !$0.isEmpty } ?? t("Automated message")
        case .system: return entry.kind == .reply ? t("Automatic email") : t("Trigger")
        case _ where !entry.author.name.isEmpty: return entry.author.name
        case _ where !entry.author.id.isEmpty: return name(entry.author.id)
        default: return entry.author.email.isEmpty ? t("Unknown sender") : entry.author.email
        }
    }

    private func channel(of entry: Entry) -> HTML {
        guard let channel = entry.channel else { return .nothing }
        return Icon.of(channel).html(t.word(for: channel))
    }

    /// The labels next to the author, such as "Internal note".
    private func remarks(_ entry: Entry, _ side: Side) -> [String] {
        var remarks: [String] = []
        if entry.kind == .review { remarks.append(t("Review: \(entry.newValue) out of 5")) }
        if side == .notes { remarks.append(t("Internal note")) }
        if side == .machine { remarks.append(t("Automated message")) }
        if entry.role == .aiAgent, !entry.isByBuiltInAIAgent { remarks.append(t("AI agent")) }
        if entry.role == .integration { remarks.append(t("Integration")) }
        if !entry.via.isEmpty { remarks.append(t("via \(entry.viaName)")) }
        if side != .notes, isFromBeforeChange(entry) {
            remarks.append(t("Hidden from the new customer"))
        }
        if let address = entry.detail("sent_via") { remarks.append(t("Via \(address)")) }
        if entry.kind == .note, side == .notes {
            remarks += entry.to.map { address in t("Forwarded to \(address)") }
        }
        if entry.isReply == false { remarks.append(t("Not a reply to one of our emails")) }
        return remarks
    }

    private func delivery(of entry: Entry, _ reports: [Entry]) -> HTML {
        // A bounce can follow the relay's acceptance. A failed copy has only its own line.
        if reports.contains(where: { !$0.text.isEmpty && $0.to == entry.to }) {
            return #"<span class="late push">\#(Icon.warning.html()) \#(t("Not delivered"))</span>"#
        }
        if reports.contains(where: \.text.isEmpty) {
            return """
                <a class="fine push" href="/email/preview?case=\(record.id)&amp;entry=\(entry.number)" \
                title="\(t("See the email"))">\(Icon.check.html()) \(t("Delivered"))</a>
                """
        }
        guard let mail = record.deliveries.first(where: { $0.entry == entry.number }) else {
            return .nothing
        }
        return mail.error.isEmpty
            ? #"<span class="push" data-unsettled>\#(Icon.clock.html()) \#(t("Sending"))</span>"#
            : #"<span class="soon push" data-unsettled>\#(Icon.clock.html()) \#(t("Delayed, still trying"))</span>"#
    }

    /// The reason why an entry's email has not left yet.
    private func delay(of entry: Entry) -> HTML? {
        let problem = record.deliveries.first { $0.entry == entry.number }?.error
        return Frame.technicalDetails(problem ?? "", t, id: "delay-\(record.id)-\(entry.number)")
    }

    // MARK: Steps

    /// Collapses consecutive events into one expandable line.
    private func folded(_ steps: [Step], mark: HTML? = nil) -> [HTML] {
        guard let last = steps.last else { return [] }
        let time = Frame.time(last.entry.createdAtMs)
        guard steps.count > 1 else {
            return [#"<li class="entry event"\#(mark)><span>\#(last.text) · \#(time)</span></li>"#]
        }
        let all = steps.dropFirst().reduce(steps[0].text) { "\($0) · \($1.text)" as HTML }
        let lines = steps.map {
            "<li>\($0.text) · \(Frame.time($0.entry.createdAtMs))</li>" as HTML
        }
        return [
            """
            <li class="entry event"><details id="steps-\(record.id)-\(steps[0].entry.number)"><summary class="row">\(Icon.down.html())<span class="cut">\(all)</span>
            · \(time)</summary><ul>\(lines)</ul></details></li>
            """
        ]
    }
}
