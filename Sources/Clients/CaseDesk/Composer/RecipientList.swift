import CaseClient
import Translations
import WebPages

/// The To, Cc and Bcc of one email in the conversation. Only staff's entries have Bcc recipients.
struct RecipientList {
    let entry: Entry

    init(_ entry: Entry) { self.entry = entry }

    func markup(_ t: Language) -> HTML? {
        guard entry.channel == .email || entry.kind == .scheduledReply else { return nil }
        var known = Set<String>()
        func addresses(_ all: [String]) -> String {
            all.filter { known.insert($0).inserted }.joined(separator: ", ")
        }
        let (cc, bcc, to) = (addresses(entry.cc), addresses(entry.bcc), addresses(entry.to))
        let parts = [
            to.isEmpty ? "" : t("To: \(to)"), cc.isEmpty ? "" : t("Cc: \(cc)"),
            bcc.isEmpty ? "" : t("Bcc: \(bcc)"),
        ].filter { !$0.isEmpty }
        guard !parts.isEmpty else { return nil }
        let spans = parts.enumerated().map { index, part -> HTML in
            "\(index == 0 ? "" : " · ")<span>\(part)</span>"
        }
        return #"<small class="addressees">\#(spans)</small>"#
    }
}
