/// Finds the To and Cc recipients of an incoming email who should get copies of the help desk's
/// replies.
enum CcRecipients {
    /// Returns the To and Cc addresses in order. Omits the sender and mailing lists.
    ///
    /// A mailing list would forward our reply to people who never asked for it. Lists are
    /// recognised by their headers (RFC 2369, RFC 2919).
    static func addresses(
        in headers: HeaderBlock,
        sender: String,
        centre: MailSetup
    ) -> [String] {
        let posts = headers.all("list-post") + headers.all("x-mailing-list")
        let lists = Set(
            posts.prefix(IntakeLimits.addressFieldsMax).flatMap { MailAddresses.mailboxes(in: $0) }
                .compactMap { address($0) }
        )
        let names = headers.all("list-id").compactMap {
            MailThreading.ids(in: $0).last?.lowercased()
        }
        var seen: Set = [sender]
        return MailAddresses.mailboxes(of: ["to", "cc"], in: headers).compactMap { mailbox in
            guard let address = address(mailbox), seen.insert(address).inserted else { return nil }
            // The help desk's own group stays, because it shows that the email was no blind copy.
            let isList =
                lists.contains(address) || names.contains(address.replacing("@", with: "."))
            return isList && !centre.forms.contains(address) ? nil : address
        }
    }

    /// Returns the people in To, with their addresses spelled as `addresses` spells them.
    static func addressees(in headers: HeaderBlock, charset: String?) -> [MailAddresses.Mailbox] {
        MailAddresses.mailboxes(of: ["to"], in: headers, charset: charset).compactMap { mailbox in
            address(mailbox).map { MailAddresses.Mailbox(name: mailbox.name, address: $0) }
        }
    }

    private static func address(_ mailbox: MailAddresses.Mailbox) -> String? {
        // Strip the `mailto:` prefix and the query. Mailing lists write their address as
        // `<mailto:club@example.org?subject=x>`.
        let text = mailbox.address.drop { $0 == "<" }
        let bare = text.lowercased().hasPrefix("mailto:") ? text.dropFirst(7) : text
        return MailAddresses.normalised(String(bare.prefix { $0 != "?" }), needsDomain: true)
    }
}
