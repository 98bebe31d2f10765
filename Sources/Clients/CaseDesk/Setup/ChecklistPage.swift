import CaseClient
import CaseLabels
import CommonMark
import Translations
import WebPages

/// The setup checklist. Its forms and links are those of the settings, which lead back here.
struct ChecklistPage {
    static let path = "/welcome"
    /// The most teammates that the checklist names. Settings lists all.
    private static let peopleMax = 8

    /// The settings as the section People reads them, with this page as the way back.
    let data: PeoplePages
    let mailboxes: [Mailbox]
    let providers: [EmailProvider]
    let hasSamples: Bool

    private var session: Session { data.session }
    private var t: Language { data.t }

    var html: HTML {
        let title = t("Get started")
        let progress = session.me.setup
        let content: HTML = """
            <main class="page narrow checklist" data-commands="\(title)"><header><h1>\(title)</h1>\
            <small>\(progress?.words(t) ?? "")</small></header>\
            \(progress.map { steps($0) })\(telephone)<footer>\(samples)\(visibility)</footer></main>
            """
        return Frame.page(
            t,
            in: .setup,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .setup).body(title, content)
        )
    }

    private func steps(_ progress: SetupProgress) -> HTML {
        let items = SetupStep.allCases.enumerated().map { index, step -> HTML in
            let (isDone, isNext) = (progress.has(step), step == progress.next)
            let mark: HTML = isDone ? Icon.check.html(t("Done")) : "\(index + 1)"
            let optional: HTML? =
                step.isOptional && !isDone ? #" <span class="tag">\#(t("Optional"))</span>"# : nil
            return """
                <li\(isDone ? #" class="done""# : isNext ? #" id="next" aria-current="step""# : "" as HTML)>\
                <span class="step">\(mark)</span><div><h2>\(step.title(t))\(optional)</h2>\
                \(isDone ? result(of: step) : task(step, isNext: isNext))</div></li>
                """
        }
        let end: HTML? =
            progress.isReady ? SettingsPage.success(t("Your help desk is set up.")) : nil
        return #"\#(end)<ol class="steps">\#(items)</ol>"#
    }

    // MARK: Steps to do

    private func task(_ step: SetupStep, isNext: Bool) -> HTML {
        func offer(_ text: String, _ label: String, _ section: SettingsSection) -> HTML {
            "<p>\(text)</p><div>\(link(label, data.url(section.path), isPrimary: isNext))</div>"
        }
        switch step {
        case .mailbox:
            let kinds = providers.map { MailboxForm.Kind.provider($0) } + [.password]
            let path = SettingsSection.mailboxes.path
            let links = kinds.map { kind -> HTML in
                #"<a class="button" href="\#(data.url(path, ["connect": kind.id]))">\#(kind.title(t))</a>"#
            }
            let text = t("Each email to it becomes a case, and your replies are sent from it.")
            return #"<p>\#(text)</p><div class="row">\#(links)</div>"#
        case .signature:
            let email = EmailPages(
                request: data.request,
                settings: data.settings,
                queues: data.queues
            )
            let fields = email.editor.only("sender-name", "signature")
            let form = form(fields, at: SettingsSection.email.path, t("Save"))
            // The preview is tall, so it waits for its turn.
            let text = t("Customers see them in every reply.")
            return """
                <p>\(text)</p><details class="signature"\(isNext ? " open" : "")>\
                <summary class="button">\(t("Write a signature"))</summary>\(form)</details>
                """
        case .publicURL:
            let general = GeneralPages(
                request: data.request,
                settings: data.settings,
                queues: data.queues
            )
            let fields = general.editor.only("public-url")
            return form(fields, at: SettingsSection.general.path, t("Use this address"))
        case .hours: return offer(SettingsSection.hours.summary(t), t("Set hours"), .hours)
        case .sla: return offer(SettingsSection.slas.summary(t), t("Set targets"), .slas)
        case .teammates:
            let text = t("Each teammate gets an email with a link that signs them in.")
            return "<p>\(text)</p>\(invitation)"
        case .backup:
            let text = t("A backup lets you restore everything if this machine is lost.")
            return offer(text, t("Choose a location"), .backup)
        case .chat:
            let text = t("Name your site, and paste one line into its pages.")
            return offer(text, t("Set up live chat"), .chat)
        case .form: return offer(SettingsSection.form.summary(t), t("Set up the form"), .form)
        case .articles:
            let text = t("Public articles make your help center, and are suggested to customers.")
            let write = link(t("Write an article"), ArticleFrame.new, isPrimary: isNext)
            return "<p>\(text)</p><div>\(write)</div>"
        }
    }

    private var invitation: HTML {
        let fields = data.editor(of: nil).only("name", "email")
        return form(fields, at: "\(SettingsSection.people.path)/new", t("Send invitation"))
    }

    /// Renders a part of a settings form. If it is refused, the whole form shows the error.
    private func form<Subject>(_ editor: Editor<Subject>, at path: String, _ submit: String) -> HTML
    {
        let form = editor.form(t)
        return form.html(
            action: data.url(path),
            key: data.key,
            submit: submit,
            attributes: "data-plain",
            editor.fields(form)
        )
    }

    private func link(_ label: String, _ url: String, isPrimary: Bool = false) -> HTML {
        #"<a class="button\#(isPrimary ? " primary" : "")" href="\#(url)">\#(label)</a>"#
    }

    // MARK: Steps that are done

    private func result(of step: SetupStep) -> HTML {
        let settings = data.settings
        switch step {
        case .mailbox:
            let addresses = mailboxes.map(\.email).joined(separator: ", ")
            let arrival = t("Write to it, and your email appears under Unassigned.")
            return addresses.isEmpty
                ? box(.mail, "\(t("Email is sent through your email relay."))", .email)
                : box(
                    .mail,
                    "\(SettingsPage.name(addresses))<br><small>\(arrival)</small>",
                    .mailboxes
                )
        case .signature:
            let all =
                [settings["signature"] ?? ""] + data.queues.map(\.signature) + [
                    settings["sender-name"] ?? ""
                ]
            let words = Markdown(message: all.first { !$0.isEmpty } ?? "").excerpt()
            return box(.texts, SettingsPage.name(words), .email)
        case .publicURL:
            return box(.link, SettingsPage.name(settings["public-url"] ?? ""), .general)
        case .hours:
            let (value, queue) = example(of: .businessHours, unless: "always")
            return box(.clock, "\(WeekGrid().summary(of: value, t))", .hours, of: queue)
        case .sla:
            let (value, queue) = example(of: .slaTargets, unless: "none")
            return box(.clock, "\(SLAGrid().summary(of: value, t))", .slas, of: queue)
        case .teammates: return #"<ul class="teammates">\#(teammates)</ul>\#(invitation)"#
        case .backup: return box(.undo, "\(t("Every change is copied to the backup."))", .backup)
        case .chat:
            return box(.chat, "\(t("The chat shows on the pages that have its line."))", .chat)
        case .form: return box(.web, "\(t("The form has a page that you can link to."))", .form)
        case .articles:
            let words = t("Customers can read your help center.")
            let all = link(t("Articles"), ArticleFrame.home)
            return #"<div class="box">\#(Icon.book.html())<span>\#(words)</span>\#(all)</div>"#
        }
    }

    /// Returns the company's value for a rule. If that is `unset`, returns a queue's own.
    private func example(of rule: QueueRule, unless unset: String) -> (String, Queue?) {
        if let company = data.settings[rule.rawValue], company != unset { return (company, nil) }
        let queue = data.queues.first { !["", unset].contains($0[rule]) }
        return (queue?[rule] ?? "", queue)
    }

    private func box(
        _ icon: Icon,
        _ text: HTML,
        _ section: SettingsSection,
        of queue: Queue? = nil
    ) -> HTML {
        let url = queue.map { data.url(section.path, ["queue": $0.name]) } ?? data.url(section.path)
        return
            #"<div class="box">\#(icon.html())<span>\#(text)</span>\#(link(t("Change"), url))</div>"#
    }

    private var teammates: [HTML] {
        let others = data.staff.filter { $0.role?.hasTeams == true && $0.name != session.me.name }
        return others.prefix(Self.peopleMax).map { person in
            """
            <li class="row">\(Frame.face(person.title, isOurs: true))<b translate="no">\(person.title)</b>\
            <small class="cut" translate="no">\(person.email)</small><span>\(t.word(for: person.role))</span>\
            <span class="push">\(PeoplePages.signInState(data.tokens.filter { $0.user == person.name }.map(\.kind), t))</span></li>
            """
        }
    }

    // MARK: Below the steps

    /// The directory can't tell whether a phone system reports calls, so this is no step.
    private var telephone: HTML {
        let section = SettingsSection.telephone
        return """
            <section class="steps channels"><h2>\(t("More channels"))</h2><div class="box">\(Icon.call.html())\
            <span><b>\(section.title(t))</b><br><small>\(section.summary(t))</small></span>\(link(t("Set up"), section.path))</div></section>
            """
    }

    private var samples: HTML {
        hasSamples
            ? SampleNotice.removeButton(session) : SampleNotice.addButton(session, isPrimary: false)
    }

    private var visibility: HTML {
        let isShown = session.me.setup != nil
        return SettingsPage.button(
            isShown ? t("Hide the checklist") : t("Show the checklist"),
            action: Self.path,
            ["checklist": isShown ? "off" : "on"],
            look: isShown ? "bare" : "primary"
        )
    }
}

extension Editor {
    /// The same form with only these properties. Saving it leaves the others as they are.
    fileprivate func only(_ names: String...) -> Editor {
        let kept = groups.map { group in
            // A group's footer, such as a preview, goes with its properties.
            Group(
                properties: group.properties.filter { names.contains($0.name) },
                footer: group.footer
            )
        }
        return Editor(
            subject: subject,
            isNew: isNew,
            groups: kept,
            proposals: proposals
        )
    }
}
