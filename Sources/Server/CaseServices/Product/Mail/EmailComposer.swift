import CaseAPI
import CaseDirectory
import CaseLabels
import CaseModel
import CommonMark
import Mail
import Primitives
import Translations

/// Turns a message of a case into the email that one recipient gets. Sending and previews both use
/// it.
struct EmailComposer {
    /// The most that is quoted of the message that a reply answers.
    private static let answeredBytesMax = 4_000

    let message: OutboundMessage
    let state: SystemState
    /// The cluster's settings. A preview may change them.
    var settings: ClusterSettings
    /// The signature of the author, or else of the queue. Empty if neither has one.
    var ownSignature: String
    /// The URL of the case's page (`…/case#…`). Empty if the recipient gets none.
    var link = ""
    /// Returns `Markdown.summary` of an article. The sender takes it from the node's cache.
    var summary: @Sendable (ArticleRecord) -> String? = { Markdown.summary(of: $0.text) }
    /// The desk's address, from which the logo loads. Empty if it is not known.
    var logoSite: String
    /// The time from which the days for reopening a resolved case count.
    let now: Timestamp

    private let sender: (queue: WorkQueue, address: String)?
    private var record: CaseRecord { message.record }

    init(_ message: OutboundMessage, _ state: SystemState, now: Timestamp) {
        (self.message, self.state, self.settings, self.now) = (message, state, state.settings, now)
        sender = state.mailSender(for: message.record.queue, writtenTo: message.writtenTo)
        logoSite = state.settings.publicURL
        let authors = message.isAutomatic ? "" : state.user(message.by)?.signature ?? ""
        let queues = state.queue(message.record.queue)?.signature ?? ""
        ownSignature = authors.isEmpty ? queues : authors
    }

    /// The email, from the case's queue and in the customer's thread. Its sender's address is empty
    /// if there is none to send from. The caller adds the files.
    var email: OutgoingMail {
        let (mail, address) = (message.mail, sender?.address ?? "")
        let thread = OutboundMessageID(
            caseID: record.id,
            entry: 0,
            incarnation: state.cluster?.incarnation ?? 0
        )
        var email = OutgoingMail(
            sender: .init(name: names.sender(settings.senderName, t), address: address),
            recipient: .init(
                name: message.isForCustomer ? record.requester.name : "",
                address: mail.sentTo
            ),
            copies: mail.copies,
            subject: message.references.isEmpty ? topic : OutgoingMail.reply(to: topic),
            text: "",
            messageID: signed(mail.externalKey, copy: message.copy),
            references: message.references.map { signed($0) },
            thread: thread.messageID(domain: Self.domain(of: address), secret: secret),
            date: mail.sentAt,
            isAutomatic: message.isAutomatic
        )
        if message.forwarded != nil {
            // An email forwarded to a third party starts a new thread, separate from the customer's.
            email.thread = email.messageID
            email.subject = t("Fwd: \(topic)")
            email.references = []
        }
        if !message.isAnswer {
            // The sender's address may be forged, so the acknowledgement could reach an unrelated
            // person. It therefore repeats nothing from the incoming email, not even the Message-ID.
            // Another CaseCluster's ID is the exception: without it, that cluster opens a new case.
            email.recipient.name = ""
            email.subject = AutomaticText.acknowledgementSubject(t)
            email.references = message.references.filter {
                OutboundMessageID(messageID: $0)?.isSigned == true
            }
        }
        var layout = EmailLayout(
            company: names.company,
            languageCode: t.code,
            words + actions + quotes.map { .quote($0) }
        )
        layout.look = EmailLayout.Look(settings, logo: state.logo, at: logoSite)
        layout.isPersonal = !message.isAutomatic && !message.isByAI
        // The tag stays out of the subject, because Gmail begins a new conversation when the
        // subject changes.
        layout.footer = OutgoingMail.tag(of: record.id, t)
        layout.reference = t("Case \(record.number.description)")
        layout.site = settings.publicURL
        layout.firstQuotedFile = mail.attachments.count { !$0.isRedacted }
        email.setBody(layout)
        return email
    }

    // MARK: Words

    /// A third party need not know the customer's language.
    private var t: Language {
        settings.language(preferring: message.forwarded == nil ? message.language : nil)
    }

    private var names: EmailNames {
        let company =
            settings.companyName.isEmpty
            ? state.companyName(for: record.queue) : settings.companyName
        let queue = state.queue(record.queue)?.title ?? ""
        return EmailNames(
            agent: message.isAutomatic ? "" : state.publicName(of: message.by),
            company: company,
            queue: queue.isEmpty ? company : queue
        )
    }

    /// The subject without a prefix of ours.
    private var topic: String {
        guard message.subject.isEmpty else { return message.subject }
        // A chat's title is the visitor's words, and the address may be a stranger's.
        if record.chat != nil, message.forwarded == nil {
            return names.company.isEmpty
                ? t("Your chat with us") : t("Your chat with \(names.company)")
        }
        // So is a form's. The subject stays after the verification, or Gmail would split the thread.
        let wasTyped = record.visitor?.signedAs.isEmpty == true && record.publicAfter == 0
        if record.isUnverified || wasTyped, message.forwarded == nil {
            return names.company.isEmpty
                ? t("Your message to us") : t("Your message to \(names.company)")
        }
        return record.isTitleInternal ? t("Case \(record.number.description)") : record.title
    }

    /// A shard knows neither the profile's language nor the company's, so its usual text is English.
    private var text: String {
        let usual = AutomaticText.reminder
        return message.isAutomatic && message.text == usual.text(.english)
            ? usual.text(t) : message.text
    }

    private var words: [EmailLayout.Block] { messages + offer + [.text(signature)] }

    /// The reply, or the unseen replies of a chat. Each shows only its own files as images.
    private var messages: [EmailLayout.Block] {
        let own = ForwardedMessage(text: text, attachments: message.mail.attachments)
        var earlier: [String] = []
        return (message.replies.isEmpty ? [own] : message.replies).map { part in
            let names = part.attachments.filter { !$0.isRedacted }.imageNames
            defer { earlier += names.map { _ in "" } }
            return .text(part.text, images: earlier + names)
        }
    }

    /// The articles that an acknowledgement offers, as they are now, and the button that closes the
    /// case. A long article, or one with images or tables, has its first paragraph. Without a help
    /// center to link to, such a one is left out, and any other is sent whole.
    private var offer: [EmailLayout.Block] {
        let site = settings.publicURL
        let articles = message.offered.compactMap { state.article($0) }.filter {
            $0.mayBeOffered && (!site.isEmpty || summary($0) == nil)
        }
        guard !articles.isEmpty else { return [] }
        var blocks: [EmailLayout.Block] = [
            .plain(t("A person will reply to you. Meanwhile, an AI agent suggests:"))
        ]
        for article in articles {
            let url = HelpLink.url(of: article.name, at: site)
            let text = summary(article) ?? (url == nil ? article.text : "")
            blocks.append(.article(title: article.title, url: url, text: text))
        }
        guard !link.isEmpty else { return blocks }
        return blocks + [
            .plain(t("If that solved your problem, you can close your case:")),
            .buttons([.init(t("This solved it"), pageLink("/works"))]),
        ]
    }

    private var signature: String {
        let choices = [ownSignature, settings.signature, sender?.queue.signature ?? ""]
        return names.signature(choices.first { !$0.isEmpty } ?? "", team: t("Customer service"))
    }

    /// The links to the customer's page, with the sentences around them.
    private var actions: [EmailLayout.Block] {
        let isByAI = message.isByAI
        var blocks: [EmailLayout.Block] = isByAI ? [.plain(AutomaticText.aiDisclosure.text(t))] : []
        let isAsking = message.solves && settings.asksSatisfaction
        let view = EmailLayout.Button(t("View your case"), pageLink())
        // An AI agent's reply always asks, because only the customer can confirm its solution.
        if !link.isEmpty, isByAI || isAsking {
            blocks += [
                .heading(t("Did this solve your problem?")),
                .buttons([
                    .init(t("Yes, this solved it"), pageLink("/works")),
                    .init(t("No, I still need help"), pageLink("/fails")),
                ]),
            ]
            if isAsking { blocks += rating }
            blocks.append(.link(view))
        } else if !link.isEmpty {
            blocks.append(message.isAutomatic && offer.isEmpty ? .buttons([view]) : .link(view))
        }
        guard message.solves else {
            guard record.isLiveChat, message.isForCustomer else { return blocks }
            return blocks + [.note(t("Reply to this email to continue the conversation."))]
        }
        let note = lastDay.map {
            t("We have marked this case as resolved. If you still need help, reply by \($0).")
        }
        return blocks + [.note(note ?? t("We have marked this case as resolved."))]
    }

    private var rating: [EmailLayout.Block] {
        let choices = t.ratingWords.enumerated().map { index, word in
            EmailLayout.Button(word, pageLink("/rate/\(index + 1)"))
        }
        return [.heading(t("How did we do?")), .rating(choices)]
    }

    /// The link to the case's page, in the email's language if the pages have it. The customer
    /// confirms a `choice` there.
    private func pageLink(_ choice: String = "") -> String {
        let isTranslated = t != .english && Language.named(t.code) != nil
        let prefix = isTranslated ? "/\(t.code)" : ""
        return link.replacing("/case#", with: "\(prefix)/case\(choice)#")
    }

    /// The last full day on which a reply reopens the case, in the cluster's time zone. Nil if the
    /// case closes within a day.
    private var lastDay: String? {
        let window = record.reopenWindow ?? settings.reopenWindow
        guard window > .days(1) else { return nil }
        return t.day(CivilDay(number: zone.day(at: now + window).number - 1).date)
    }

    private var zone: ZoneRules { ZoneFiles.rules(named: settings.timeZone) ?? .utc }

    // MARK: Quotations

    /// The forwarded message, the history for a new Cc recipient, or the message that is answered.
    private var quotes: [QuotedMessage] {
        if let forwarded = message.forwarded {
            guard forwarded.entry > 0 else { return [] }
            let (day, time) = date(of: forwarded)
            let heading = [
                "---------- \(t("Forwarded message")) ----------",
                t("From: \(author(of: forwarded))"),
                t("Date: \(day) \(time) (\(settings.timeZone))"),
                t("Subject: \(topic)"),
            ]
            return [QuotedMessage(heading: heading, text: forwarded.text, html: forwarded.html)]
        }
        guard message.history.isEmpty else { return message.history.map(quote) }
        guard var answered = message.answered else { return [] }
        // The customer may have pasted a link, and will pass this email on in their reply.
        let whole = LinkSecrets.blanked(answered.text)
        answered.text = TextHygiene.prefix(of: whole, bytesMax: Self.answeredBytesMax)
        if answered.text.utf8.count < whole.utf8.count { answered.text += "…" }
        return [quote(answered)]
    }

    private func quote(_ quoted: ForwardedMessage) -> QuotedMessage {
        let (day, time) = date(of: quoted)
        return QuotedMessage(
            heading: [t("On \(day) at \(time), \(author(of: quoted)) wrote:")],
            text: quoted.text
        )
    }

    private func author(of quoted: ForwardedMessage) -> String {
        let choices = [quoted.from, state.publicName(of: quoted.by), names.company]
        return choices.first { !$0.isEmpty } ?? sender?.address ?? ""
    }

    private func date(of quoted: ForwardedMessage) -> (day: String, time: String) {
        let local = quoted.at + .seconds(zone.offset(at: quoted.at.rawValue / 1_000))
        let parts = local.description.split(separator: "T")
        return (t.day(parts.first ?? ""), String(parts.last?.prefix("23:59".count) ?? ""))
    }

    // MARK: Message-IDs

    private var secret: [UInt8] { state.tokenKey }

    /// Adds the unguessable signature to one of our Message-IDs. Returns other IDs unchanged,
    /// also those of another CaseCluster, which have their own signature.
    private func signed(_ id: String, copy: UInt32 = 0) -> String {
        guard var sent = OutboundMessageID(messageID: id), !sent.isSigned else { return id }
        sent.copy = copy
        let isKnown = Self.domain(of: id) != SystemState.unknownMailDomain
        let domain = Self.domain(of: isKnown ? id : sender?.address ?? id)
        return sent.messageID(domain: domain, secret: secret)
    }

    private static func domain(of address: String) -> Substring {
        OutgoingMail.ascii(address).drop { $0 != "@" }.dropFirst()
    }
}
