import CaseClient
import Translations
import WebPages

// The mark on a customer who may be somebody else. The cluster decides who is unverified.

extension Frame {
    static func unverified(_ t: Language) -> HTML {
        let reason = t("Nobody has proved that this is the customer.")
        return #"<span class="tag unverified" title="\#(reason)">\#(t("Unverified"))</span>"#
    }
}

extension Case {
    func unverifiedMark(_ t: Language) -> HTML? { isUnverified ? Frame.unverified(t) : nil }
}

extension Entry {
    /// An entry keeps the mark after its case has been verified.
    func unverifiedMark(_ t: Language) -> HTML? { isUnverified ? Frame.unverified(t) : nil }
}

extension Language {
    /// Adds the mark to a text about the case, where there is no markup.
    func marking(_ text: String, of record: Case) -> String {
        record.isUnverified ? self("\(text) (Unverified)") : text
    }

    /// The customer's name with the mark, where there is no markup.
    func markedCustomer(of record: Case) -> String { marking(customer(of: record), of: record) }
}
