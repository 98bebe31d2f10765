/// The help desk's own email setup, as configured by admins. It is needed to determine an email's real
/// sender.
package struct MailSetup: Equatable, Sendable {
    /// The names that the help desk's mail server uses in Authentication-Results.
    let servers: Set<String>
    /// The help desk's domains. Their subdomains also match.
    let domains: Set<String>
    /// The addresses of external web forms and mailing lists that send email on behalf of other
    /// people.
    let forms: Set<String>
    /// Whether payment card numbers are masked before anything is read from an email.
    package var masksCardNumbers = false

    /// All names and addresses must be lowercase. Pass an empty array for a setting that is not
    /// configured.
    package init(servers: [String] = [], domains: [String] = [], forms: [String] = []) {
        self.servers = Set(servers)
        self.domains = Set(domains)
        self.forms = Set(forms)
    }

    /// Whether `address` sends email on behalf of another person, who is named in Reply-To.
    func writesForOthers(_ address: String) -> Bool {
        forms.contains(address) || isOwnDomain(of: address)
    }

    /// Whether `address` is in one of the help desk's domains, as a colleague's is.
    package func isOwnDomain(of address: String) -> Bool {
        let domain = MailAddresses.domain(of: address)
        return domains.contains { MailAddresses.isWithin(domain, $0) }
    }
}

/// An email's claimed sender, and how well that claim is authenticated.
package struct MailOrigin: Equatable, Sendable {
    /// Whether the From address is genuine, according to the help desk's own mail server.
    package enum Proof: String, CaseIterable, Sendable {
        /// The server verified that the email came from the domain of the From address.
        case proved
        /// The server gave no verdict.
        case unknown
        /// The email failed the sender domain's authentication checks.
        case forged
    }

    /// The From address. Empty if From has no address or more than one.
    package var from: String
    /// The authentication result for `from`.
    package var proof: Proof
    /// The Reply-To address if it differs from the sender's address, otherwise empty.
    package var answersTo: String
    /// True if `from` is an address of the help desk itself. Intake sets it.
    package var isOwnAddress = false
    /// True if the sender is no colleague, and To and Cc name only the company. Intake sets it.
    package var isOutsiderToUsAlone = false
    /// The sender of the email that a colleague forwards in this one. Intake sets it.
    package var forwarded: ForwardedSender?
    /// The people in To of a colleague's email. Empty for any other sender.
    package var addressees: [ContactSender] = []
    /// The person to whom a colleague writes with the help desk in Cc. Intake sets it.
    package var outsider: ContactSender?

    package init(from: String, proof: Proof = .unknown, answersTo: String = "") {
        self.from = from
        self.proof = proof
        self.answersTo = answersTo
    }
}
