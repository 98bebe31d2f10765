import CaseClient
import CaseModel
import Foundation
import Translations
import WebPages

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

    /// Words a line of a profile's history.
    func words(for line: CustomerEvent) -> String {
        let (from, to) = (value(line.oldValue, of: line), value(line.newValue, of: line))
        let isRemoval = line.newValue.isEmpty
        func changed(_ label: String) -> String {
            line.oldValue.isEmpty
                ? "\(label): \(to)" : "\(label): \(from) → \(isRemoval ? "–" : to)"
        }
        switch ProfileEvent.Subject(rawValue: line.field) {
        case .profile: return self("Profile created")
        case .name: return changed(self("Name"))
        case .company: return changed(self("Company"))
        case .language: return changed(self("Language"))
        case .externalID: return changed(self("External ID"))
        case .identity: return isRemoval ? self("Removed \(from)") : self("Added \(to)")
        case .merge: return isRemoval ? self("Separated from \(from)") : self("Merged with \(to)")
        case .note where isRemoval: return self("Note deleted")
        case .note: return line.oldValue.isEmpty ? self("Note added") : self("Note edited")
        case nil: return changed(line.field)
        }
    }

    private func value(_ text: String, of line: CustomerEvent) -> String {
        switch ProfileEvent.Subject(rawValue: line.field) {
        case .language: return name(ofLanguage: text)
        case .identity, .merge:
            let isErased = text == ProfileEvent.erased
            return isErased ? self("an erased customer") : words(forIdentity: text).text
        default: return text
        }
    }

    /// Tells an agent of the cases that they may not see. Nil if there is none.
    func casesOfOtherTeams(_ number: UInt64) -> HTML? {
        guard number > 0 else { return nil }
        let count = Int(number)
        let t = self
        let words = t(
            "\(count) case in another team",
            "\(count) cases in other teams",
            count: count
        )
        return #"<small class="row" id="other-teams">\#(Icon.people.html())\#(words)</small>"#
    }

    /// The name of a language in this one, or its code if the system has no name for it.
    func name(ofLanguage code: String) -> String {
        let name = Locale(identifier: self.code).localizedString(forIdentifier: code) ?? code
        return name.prefix(1).uppercased() + name.dropFirst()
    }
}
