import CaseDirectory
import Mail
import Primitives
import Translations

/// The email that tells a member of staff of their cases. It has only titles, numbers and links,
/// because it leaves the desk's access rules behind.
struct NotificationEmail {
    /// The beginning of the Message-ID, by which intake knows a reply.
    static let mark = "staff-notification-"
    /// The end of the subject, by which intake knows a reply that has lost the Message-ID.
    private static let tag = "[Desk notification]"

    /// Oldest first, and at least one.
    let cases: [StaffNotification]
    let person: UserRecord
    let state: SystemState

    func write(into mail: inout OutgoingMail) {
        let t = Language.named(person.language) ?? .named(state.settings.language) ?? .english
        let desk = state.settings.publicURL
        var blocks: [EmailLayout.Block] = []
        for item in cases.prefix(ReadNotifications.casesMax) {
            let view = item.reason == .mentioned ? "mentions" : "mine"
            blocks += [
                .plain(line(item, t)),
                .buttons([.init(t("Open case"), "\(desk)/desk/\(view)/\(item.caseID)")]),
            ]
        }
        if cases.count > ReadNotifications.casesMax {
            blocks += [
                .plain(t("More cases are waiting for you at the desk.")),
                .buttons([.init(t("My cases"), "\(desk)/desk/mine")]),
            ]
        }
        blocks.append(
            .note(
                t(
                    "You get this email while you are offline. Turn it off under Notifications at the desk. Replies to it are not read."
                )
            )
        )
        let subject = cases.count == 1 ? line(cases[0], t) : t("Several cases are waiting for you")
        mail.subject = "\(subject) \(Self.tag)"
        mail.setBody(EmailLayout(state, languageCode: t.code, blocks))
    }

    private func line(_ item: StaffNotification, _ t: Language) -> String {
        // A title must not add lines to the body or the header.
        let text = item.title.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let marked = item.isUnverified ? t("\(text) (Unverified)") : text
        let title = "\(marked) \(item.number)"
        return switch item.reason {
        case .mentioned: t("You were mentioned: \(title)")
        case .assigned: t("Assigned to you: \(title)")
        case .replied: t("The customer replied: \(title)")
        }
    }

    /// Whether an incoming email is a notification, or a reply, an automatic answer or a bounce to
    /// one. The mark needs no signature: a forger only has their own email refused.
    static func isAnswered(by contact: IncomingContact, _ state: SystemState) -> Bool {
        let ids =
            [contact.externalKey] + contact.references.suffix(1) + (contact.report?.mails ?? [])
        if ids.contains(where: { $0.hasPrefix(mark) }) { return true }
        guard let sender = state.staff(withEmail: contact.writtenFrom) else { return false }
        let isBareAutoReply =
            contact.automatic != .none && contact.references.isEmpty && contact.caseIDHint == nil
        return contact.title.hasSuffix(tag) || sender.hasEmailNotifications && isBareAutoReply
    }
}
