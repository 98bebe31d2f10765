import CaseClient
import Translations
import WebPages

/// Says who changed what, such as "Mia Ek changed the signature of the queue Support."
struct AuditSentence {
    let t: Language
    let change: DirectoryChange
    let data: SettingsData

    private var who: HTML { bold(person(change.by)) }
    private var what: HTML { bold(change.displayName.isEmpty ? change.name : change.displayName) }
    /// The name of the changed field, if there is only one.
    private var field: String? { change.fields.count == 1 ? change.fields[0].name : nil }

    var html: HTML {
        switch change.subject {
        case "settings": settings
        case "queue": queue
        case "principal": principal
        case "token": token
        case "team":
            choose(
                added: t.markup("\(who) added the team \(what)."),
                removed: t.markup("\(who) removed the team \(what)."),
                changed: t.markup("\(who) renamed the team \(what).")
            )
        case "reply":
            choose(
                added: t.markup("\(who) added the saved reply \(what)."),
                removed: t.markup("\(who) removed the saved reply \(what)."),
                changed: t.markup("\(who) changed the saved reply \(what).")
            )
        case "view":
            choose(
                added: t.markup("\(who) added the shared view \(what)."),
                removed: t.markup("\(who) deleted the shared view \(what)."),
                changed: t.markup("\(who) changed the shared view \(what).")
            )
        case "trigger": trigger
        // An address or a number is customer data, which the log leaves out.
        case "blocked-sender" where change.name.isEmpty:
            change.removed
                ? t.markup("\(who) unblocked a sender.") : t.markup("\(who) blocked a sender.")
        case "blocked-sender":
            change.removed
                ? t.markup("\(who) unblocked the domain \(what).")
                : t.markup("\(who) blocked the domain \(what).")
        case "article":
            choose(
                added: t.markup("\(who) added the article \(what)."),
                removed: t.markup("\(who) deleted the article \(what)."),
                changed: t.markup("\(who) changed the article \(what).")
            )
        case "field":
            choose(
                added: t.markup("\(who) added the custom field \(what)."),
                removed: t.markup("\(who) removed the custom field \(what)."),
                changed: t.markup("\(who) changed the custom field \(what).")
            )
        case "widget":
            choose(
                added: t.markup("\(who) added the widget \(what)."),
                removed: t.markup("\(who) removed the widget \(what)."),
                changed: change.isNewSigningKey
                    ? t.markup("\(who) created a signing key for the widget \(what).")
                    : t.markup("\(who) changed the widget \(what).")
            )
        case "webhook" where field == "last_skipped":
            t.markup("\(who) skipped an event of the webhook \(what).")
        case "webhook":
            choose(
                added: t.markup("\(who) added the webhook \(what)."),
                removed: t.markup("\(who) removed the webhook \(what)."),
                changed: change.isNewSigningKey
                    ? t.markup("\(who) replaced the signing secret of the webhook \(what).")
                    : t.markup("\(who) changed the webhook \(what).")
            )
        case "mailbox":
            choose(
                added: t.markup("\(who) connected the mailbox \(what)."),
                removed: t.markup("\(who) disconnected the mailbox \(what)."),
                changed: t.markup("\(who) changed the mailbox \(what).")
            )
        case "backup":
            choose(
                added: t.markup("\(who) started the backup."),
                removed: t.markup("\(who) stopped the backup."),
                changed: t.markup("\(who) changed the backup.")
            )
        case "node":
            choose(
                added: t.markup("\(who) added node \(what)."),
                removed: t.markup("\(who) removed node \(what)."),
                changed: t.markup("\(who) changed node \(what).")
            )
        case "provider": t.markup("\(who) set up the email provider \(what).")
        case "token-key": t.markup("\(who) rotated the token key.")
        case "restoration": t.markup("\(who) opened the restored cluster.")
        default: t.markup("\(who) changed the settings.")
        }
    }

    private var settings: HTML {
        switch field {
        case "centre-name": t.markup("\(who) changed the company name.")
        case "desk-address": t.markup("\(who) changed the public address.")
        case "zone": t.markup("\(who) changed the time zone.")
        case "hours": t.markup("\(who) changed the company's business hours.")
        case "sla": t.markup("\(who) changed the company's SLA targets.")
        case "default-queue": t.markup("\(who) changed the default queue.")
        case "signature": t.markup("\(who) changed the company's signature.")
        case "sender-name": t.markup("\(who) changed the sender name.")
        case "mail-relay": t.markup("\(who) changed the mail relay.")
        default: t.markup("\(who) changed the settings.")
        }
    }

    private var queue: HTML {
        if change.added { return t.markup("\(who) added the queue \(what).") }
        if change.removed { return t.markup("\(who) removed the queue \(what).") }
        return switch field {
        case "display_name": t.markup("\(who) renamed the queue \(what).")
        case "signature": t.markup("\(who) changed the signature of the queue \(what).")
        case "hours": t.markup("\(who) changed the business hours of the queue \(what).")
        case "holidays": t.markup("\(who) changed the holidays of the queue \(what).")
        case "service_levels": t.markup("\(who) changed the SLA targets of the queue \(what).")
        case "addresses": t.markup("\(who) changed the addresses of the queue \(what).")
        case "team": t.markup("\(who) changed the team of the queue \(what).")
        default: t.markup("\(who) changed the queue \(what).")
        }
    }

    private var trigger: HTML {
        if change.added { return t.markup("\(who) added the trigger \(what).") }
        if change.removed { return t.markup("\(who) removed the trigger \(what).") }
        return switch field {
        case "disabled" where change.fields[0].after.isEmpty:
            t.markup("\(who) turned on the trigger \(what).")
        case "disabled": t.markup("\(who) turned off the trigger \(what).")
        case "position": t.markup("\(who) moved the trigger \(what).")
        default: t.markup("\(who) changed the trigger \(what).")
        }
    }

    private var principal: HTML {
        guard !change.name.isEmpty else {
            return change.removed
                ? t.markup("\(who) removed a customer's account.")
                : t.markup("\(who) added or changed a customer's account.")
        }
        if change.added { return t.markup("\(who) added \(what).") }
        if change.removed { return t.markup("\(who) removed \(what).") }
        // The switch at the desk also stores the browser's language.
        if change.fields.allSatisfy({ ["email_notifications", "language"].contains($0.name) }) {
            return t.markup("\(who) changed the email notifications of \(what).")
        }
        return switch field {
        case "admin" where change.fields[0].after.isEmpty:
            t.markup("\(who) took the admin permission from \(what).")
        case "admin": t.markup("\(who) gave \(what) the admin permission.")
        case "role": t.markup("\(who) changed the role of \(what).")
        case "teams": t.markup("\(who) changed the teams of \(what).")
        case "email": t.markup("\(who) changed the email address of \(what).")
        default: t.markup("\(who) changed the profile of \(what).")
        }
    }

    private var token: HTML {
        guard let token = change.token else {
            return t.markup("\(who) created or revoked a customer's token.")
        }
        let owner = bold(person(token.principal))
        return switch (token.kind, change.added) {
        case (.signIn, true): t.markup("\(who) created a sign-in link for \(owner).")
        case (.signIn, false): t.markup("\(who) revoked a sign-in link of \(owner).")
        case (.session, _): t.markup("\(who) ended a session of \(owner).")
        case (_, true): t.markup("\(who) created a token for \(owner).")
        case (_, false): t.markup("\(who) revoked a token of \(owner).")
        }
    }

    private func choose(added: HTML, removed: HTML, changed: HTML) -> HTML {
        change.added ? added : change.removed ? removed : changed
    }

    private func person(_ name: String) -> String {
        data.staff.first { $0.name == name }?.title ?? name
    }

    private func bold(_ name: String) -> HTML { #"<b translate="no">\#(name)</b>"# }
}

extension DirectoryChange {
    var isNewSigningKey: Bool {
        [["key_made_at"], ["secret_renewed_at"]].contains(fields.map(\.name))
    }
}
