import CaseClient
import CaseLabels
import Translations
import WebPages

/// Lets staff find a second case, compare the two, and choose the one that goes on.
struct MergePage {
    /// The longest search, in characters. At four bytes each it fits `ListRequest.query`.
    static let wordsMax = 64
    /// The number of latest messages in the preview.
    private static let previewMax = 12
    private static let previewCharactersMax = 200

    let session: Session
    /// The case from which the user came.
    let record: Case
    /// The query, or the form that was refused.
    let values: FormValues
    let key: String
    /// The two cases, older first. Empty until the user has chosen the second.
    var pair: [(record: Case, entries: [Entry])] = []
    /// The customer of `record`.
    var customer: Customer?
    var candidates: [Case] = []
    var refusal = ""

    private var t: Language { session.t }
    private var view: DeskView { DeskView(values["view"]) ?? .mine }
    private var back: String { "/desk/\(view.address)/\(record.id)" }

    static func path(_ id: CaseID, with other: CaseID? = nil, _ view: DeskView) -> String {
        let list = view == .mine ? [] : ["view=\(DeskView.encoded(view.address))"]
        let query = (other.map { ["with=\($0)"] } ?? []) + list
        return "/merge/\(id)" + (query.isEmpty ? "" : "?" + query.joined(separator: "&"))
    }

    var html: HTML {
        Frame.page(
            t,
            in: .merge,
            title: t("Merge cases"),
            reader: session.me,
            body: Navigation(session: session, destination: .none).body(
                t("Merge cases"),
                #"<main class="page merging">\#(pair.isEmpty ? choice : comparison)</main>"#
            )
        )
    }

    // MARK: Choosing the second case

    private var choice: HTML {
        let rows = candidates.map { other -> HTML in
            """
            <li><a href="\(Self.path(record.id, with: other.id, view))">\(Icon.of(other.channel).html(t.word(for: other.channel)))\
            <span class="cut"><b>\(other.title)</b> \(other.number) \(t.markedCustomer(of: other))</span>\(Frame.status(other.status, t))<small>\(t.markup("created \(Frame.time(other.createdAtMs))"))</small></a></li>
            """
        }
        let isSearch = !values["q"].isEmpty
        let none =
            isSearch ? t("No live case matches.") : t("This customer has no other live case.")
        let list: HTML =
            rows.isEmpty
            ? #"<p class="soft">\#(none)</p>"# : #"<ul class="candidates">\#(rows)</ul>"#
        return """
            <header><h1>\(t("Merge “\(record.title)” with another case"))</h1></header>\(Frame.alert(refusal))
            <form class="line" method="get" action="/merge/\(record.id)">\(Frame.hidden("view", view.address))\
            <label>\(t("Case number, subject or customer"))<input type="search" name="q" value="\(values["q"])" maxlength="\(Self.wordsMax)"></label>\
            <button>\(t("Find case"))</button></form>
            <section><h2>\(isSearch ? t("Matching cases") : t("This customer's other cases"))</h2>\(list)</section>
            <footer><a class="button" href="\(back)">\(t("Cancel"))</a></footer>
            """
    }

    // MARK: Comparing

    private var comparison: HTML {
        let (older, newer) = (pair[0].record, pair[1].record)
        let other = older.id == record.id ? newer : older
        let preferred =
            Self.reach(of: newer) > Self.reach(of: older) ? [newer, older] : [older, newer]
        let choices = preferred.filter(mayGoOn)
        let kept = choices.first { $0.id == CaseID(values["keep"]) } ?? choices[0]
        let mayMerge = pair.allSatisfy { $0.record.allows(.merge) }
        let obstacle =
            pair.allSatisfy(\.record.takesMerge)
            ? t("You don't have permission to do that.") : t("A closed case can't be merged.")
        let button: HTML? =
            mayMerge
            ? #"<small class="push">\#(t("You can undo this."))</small><button class="primary">\#(Icon.merge.html())\#(t("Merge cases"))</button>"#
            : nil
        return """
            <header><h1>\(t("Are these the same matter?"))</h1></header>
            <form method="post" action="/merge/\(record.id)">\(Frame.hidden("key", key))\(Frame.hidden("view", view.address))\
            \(Frame.hidden("with", "\(other.id)"))\(Frame.alert(mayMerge ? refusal : obstacle))
            <fieldset class="two"><legend>\(t("Choose the case that goes on. The other one is closed, and you read both as one conversation."))</legend>\
            \(card(older, isKept: kept.id == older.id))\(card(newer, isKept: kept.id == newer.id))</fieldset>
            <section class="box"><h2>\(t("The conversation after the merge"))</h2><ol class="preview">\(preview)</ol>\
            \(outcome(older, from: newer))\(outcome(newer, from: older))</section>
            <footer class="row"><a class="button" href="\(back)">\(t("Keep them separate"))</a>\(button)</footer></form>
            """
    }

    /// False for an unverified case beside a verified one: a stranger would get the customer's replies.
    /// True for at least one of the pair.
    private func mayGoOn(_ record: Case) -> Bool {
        !record.isUnverified || pair.allSatisfy(\.record.isUnverified)
    }

    /// Ranks a case by how well it reaches its customer: 2 while they chat or are on the phone, 1 if
    /// a reply can reach them, and otherwise 0.
    private static func reach(of record: Case) -> Int {
        let isChatting = record.chat.map { $0.isLive && !$0.hasLeft } ?? false
        let isCalling = record.call?.state == .ringing || record.call?.state == .answered
        return isChatting || isCalling ? 2 : record.unreachable ? 0 : 1
    }

    private func card(_ record: Case, isKept: Bool) -> HTML {
        let assignee =
            record.assignee.isEmpty
            ? t("Unassigned", context: "case") : t.staffName(record.assigneeName)
        let target = SLADeadline.all(of: record).min { $0.at < $1.at }.map { target -> HTML in
            #"<dt>\#(t("SLA"))</dt><dd class="\#(target.cssClass(at: session.now))">\#(target.text(t, at: session.now))</dd>"#
        }
        let tags: HTML? =
            record.tags.isEmpty
            ? nil
            : "<dt>\(t("Tags"))</dt><dd>\(record.tags.map { #"<span class="tag">\#($0)</span>"# as HTML })</dd>"
        let state = isKept ? " checked" : mayGoOn(record) ? "" : " disabled"
        let reason: HTML? =
            mayGoOn(record)
            ? nil
            : #"<small class="soon">\#(t("An unverified case can't go on in place of a verified one."))</small>"#
        return """
            <div class="box side"><label><input type="radio" name="keep" value="\(record.id)" aria-describedby="title-\(record.id)"\(state)>\
            <b>\(t("This one goes on"))</b><span class="tag push">\(Icon.of(record.channel).html())\(t.word(for: record.channel))</span></label>\
            \(reason)<h2 id="title-\(record.id)">\(record.title)</h2><dl><dt>\(t("Case"))</dt><dd>\(record.number)</dd>\
            <dt>\(t("Customer"))</dt><dd>\(t.customer(of: record)) \(record.unverifiedMark(t))</dd>\
            <dt>\(t("Status"))</dt><dd>\(Frame.status(record.status, t))</dd><dt>\(t("Created"))</dt><dd>\(Frame.time(record.createdAtMs))</dd>\
            <dt>\(t("Assignee"))</dt><dd>\(assignee)</dd>\(target)\(tags)</dl></div>
            """
    }

    private var preview: [HTML] {
        let messages = pair.flatMap { record, entries in
            let log = ConversationLog(
                t: t,
                record: record,
                customer: t.customer(of: record),
                name: { $0 },
                queues: []
            )
            return entries.filter { $0.isMessage && $0.kind != .delivery && !$0.text.isEmpty }
                .filter {
                    $0.role != .system
                        && ($0.role != .intake || $0.kind == .created || $0.author.isExternal)
                }
                .map { (entry: $0, author: log.author($0), title: record.title) }
        }
        return messages.sorted { $0.entry.createdAtMs < $1.entry.createdAtMs }.suffix(
            Self.previewMax
        ).map {
            """
            <li>\(Frame.time($0.entry.createdAtMs))<span class="cut"><b>\($0.author)</b> \($0.entry.unverifiedMark(t)) \(String($0.entry.shownText.prefix(Self.previewCharactersMax)))</span>\
            <small class="cut">\($0.title)</small></li>
            """
        }
    }

    /// Says who gets the replies if `target` goes on. The styles show it while that is the choice.
    private func outcome(_ target: Case, from source: Case) -> HTML {
        let (kept, other) = (t.markedCustomer(of: target), t.markedCustomer(of: source))
        var warnings: [String] = []
        let isOnePerson = pair.allSatisfy { $0.record.belongs(to: customer) }
        if !isOnePerson, source.isLeftOut(of: target) {
            let address = source.replyAddress.isEmpty ? other : "\(other) (\(source.replyAddress))"
            warnings.append(
                t(
                    "\(address) gets none of these replies. Reply to them first, or add them as Cc afterwards."
                )
            )
        }
        if source.chat?.isLive == true {
            warnings.append(
                t(
                    "\(other) sees none of these replies in the chat. If they write there again, a new chat begins."
                )
            )
        }
        if target.unreachable { warnings.append(t.words(for: .unreachable)) }
        if source.team != target.team {
            warnings.append(
                t(
                    "The cases belong to different teams. Each agent reads only the part of their own teams."
                )
            )
        }
        let address = target.replyAddress.isEmpty ? kept : "\(kept) (\(target.replyAddress))"
        return """
            <div class="outcome"><p>\(t("Your replies go to \(address). Messages to either case arrive in “\(target.title)”. Customers see only their own case."))</p>\
            \(warnings.map { #"<p class="soon">\#(Icon.warning.html()) \#($0)</p>"# as HTML })</div>
            """
    }
}
