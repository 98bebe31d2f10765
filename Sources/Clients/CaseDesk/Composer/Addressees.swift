import CaseClient
import Translations
import WebPages

/// The To, Cc and Bcc of one email in the conversation. Only staff's entries have Bcc recipients.
struct Addressees {
    let entry: CaseEntry

    init(_ entry: CaseEntry) { self.entry = entry }

    func markup(_ t: Language) -> HTML? {
        var known = Set<String>()
        func addresses(_ name: String) -> String {
            entry.interaction.filter { $0.name == name && known.insert($0.value).inserted }
                .map(\.value).joined(separator: ", ")
        }
        guard addresses("channel") == "email" || entry.kind == .scheduledReply else { return nil }
        // An incoming email's "to" has its Cc addresses too, so those are taken first.
        let (cc, bcc, to) = (addresses("cc"), addresses("bcc"), addresses("to"))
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
