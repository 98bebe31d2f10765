import CaseClient
import CaseModel
import Foundation
import Translations

extension Language {
    /// The customer's name, or else their first identity.
    func name(of customer: Customer) -> String {
        customer.name.isEmpty
            ? words(forIdentity: customer.identities.first ?? customer.id).text : customer.name
    }

    /// Words an identity without its scheme. A visitor's is a long hash, whose end is enough to
    /// tell chats apart.
    func words(forIdentity identity: String) -> (icon: Icon, text: String) {
        if let address = ContactURI.address(in: identity) { return (.mail, address) }
        if identity.hasPrefix("tel:") { return (.call, String(identity.trimmingPrefix("tel:"))) }
        if identity.hasPrefix("visitor:") {
            return (.chat, self("Visitor \(identity.suffix(4).uppercased())"))
        }
        return (.person, String(identity.trimmingPrefix("unverified:")))
    }

    /// The name of a language in this one, or its code if the system has no name for it.
    func name(ofLanguage code: String) -> String {
        let name = Locale(identifier: self.code).localizedString(forIdentifier: code) ?? code
        return name.prefix(1).uppercased() + name.dropFirst()
    }
}
