import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// The desk's view of one case: title and buttons, conversation, reply field and side panel.
struct CasePane {
    let session: Session
    let content: Desk.Content
    let opened: Desk.Opened
    let client: CaseClient
    let rejection: DeskPage.RejectedForm?
    var reply: ReplyForm?

    private var t: Language { session.t }
    private var record: Case { opened.record }

    var html: HTML {
        let log = ConversationLog(
            t: t,
            record: record,
            customer: t.customer(of: record),
            name: { t.staffName(content.name(of: $0)) },
            queues: content.allQueues,
            fields: opened.fields,
            senders: SenderButtons(
                t: t,
                record: record,
                profile: opened.customer,
                view: content.view,
                client: client
            ),
            customerChangedAt: opened.entries.customerChangedAt,
            editsArticles: session.ownsCases,
            isContinuation: opened.isContinuation
        )
        let forms = ActionForms(
            t: t,
            content: content,
            record: record,
            client: client,
            rejection: rejection
        )
        let facts = PropertiesPanel(session: session, opened: opened, forms: forms)
        let header = CaseHeader(
            session: session,
            forms: forms,
            title: facts.title,
            readers: opened.readers,
            hint: OtherCaseHint(t: t, opened: opened, view: content.view)
        )
        let notice = RefusalNotice(
            session: session,
            opened: opened,
            log: log,
            rejection: rejection,
            reply: reply
        )
        let composer = Composer(
            session: session,
            content: content,
            opened: opened,
            client: client,
            refused: reply
        )
        let isCut = opened.entries.first?.number ?? 1 > 1 || opened.merged.isCut
        let cut: HTML? =
            isCut && !opened.isContinuation
            ? #"<li class="entry event"><a class="link" href="?all=1">\#(t("Show earlier messages"))</a></li>"#
            : nil
        let conversation = MergedConversation(
            log: log,
            entries: opened.entries,
            merged: opened.merged,
            customer: opened.customer,
            reader: session.me.name,
            view: content.view,
            client: client
        )
        let scheduled = ScheduledCard(
            log: log,
            view: content.view,
            client: client,
            now: session.now
        )
        let announces: HTML? = record.chat == nil ? nil : #" aria-live="polite""#
        return """
            <main class="talk">\(header)
            <div class="log" tabindex="0" role="region" aria-label="\(t("Conversation"))">
            <ol class="entries" id="log"\(log.place(of: opened.entries))\(announces)>\(cut)\(conversation)\
            \(scheduled)\(MentionReceipt(session: session, record: record))\(SampleNotice(session: session, record: record))</ol></div>\(VisitorStatus(t: t, record: record))\(notice)\
            \(composer)</main>
            <aside class="about" id="about" aria-label="\(t("Customer and case details"))"><a class="button icon bare close" href="#"
            aria-label="\(t("Hide the details"))">\(Icon.close.html())</a>\(facts)\(SuggestionBar(t: t, opened: opened))</aside>
            """
    }
}
