import CaseClient
import Foundation
import Translations
import WebPages

extension EmailPreview {
    /// A sample reply as a customer gets it, to stand inside a form of settings. It follows the
    /// form's unsaved fields for the brand, the sender, the signature and the language.
    /// `queue` sends the sample; empty selects the default queue. The sample of an acknowledgement
    /// follows `acknowledgement-text` too.
    static func frame(_ t: Language, queue: String = "", isAcknowledgement: Bool = false) -> HTML {
        let name = queue.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
        let address =
            "/email/frame?queue=\(name)" + (isAcknowledgement ? "&kind=acknowledgement" : "")
        return """
            <iframe class="email-frame" name="email-preview" title="\(t("Preview of an email"))" sandbox \
            src="\(address)" data-email-preview></iframe><noscript><button formaction="\(address)" \
            formtarget="email-preview" formenctype="application/x-www-form-urlencoded" formnovalidate>\(t("Update the preview"))</button></noscript>
            """
    }
}
