import ArgumentParser
import CaseClient

struct InviteCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "invite",
        abstract: "Email a member of staff a link that signs them in to the desk.",
        discussion: """
            The link works once, in any browser, for 7 days. If it can't be emailed, it is printed \
            for you to pass on. Add the person first: casectl agent add anna --email anna@example.com
            """
    )

    @Argument(help: "The person's name in the directory.")
    var name: String

    @Option(help: "The email's language, such as sv. Default: the setting language.")
    var emailLanguage = ""

    @Flag(help: "Send no email, and print the link.")
    var withoutEmail = false

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let invitation = try await session.client.directory.invite(
            name,
            language: emailLanguage,
            withoutEmail: withoutEmail
        )
        var lines = ["invited \(name) by email"]
        if !invitation.emailed {
            let link = invitation.link
            lines = invitation.notSentReason.map { ["no email was sent: \(reason($0))"] } ?? []
            let use =
                invitation.secret.isEmpty ? "leads to single sign-on" : "works once, for 7 days"
            lines.append("give this link to \(name); it \(use):")
            lines.append(link.isEmpty ? "PUBLIC-URL/signin#\(invitation.secret)" : link)
            if link.isEmpty {
                lines.append(
                    "replace PUBLIC-URL with the desk's address, or set it once: casectl settings set public-url URL"
                )
            }
        }
        try session.show(
            invitation.json,
            printable(lines.joined(separator: "\n") + "\n", keepLines: true)
        )
    }

    private func reason(_ obstacle: NotSentReason) -> String {
        switch obstacle {
        case .noEmail: "\(name) has no email address (casectl agent set \(name) --email ADDRESS)"
        case .noMailbox: "no mailbox is connected (casectl mailbox --help)"
        case .noPublicURL: "the setting public-url is empty"
        case .clusterClosed: "the restored cluster is not open yet (casectl cluster open)"
        case .sendingFailed: "the mail server did not accept it"
        }
    }
}
