import CaseClient
import Foundation
import Translations
import WebPages

extension EmailPreview {
    /// A sample reply as a customer gets it, to stand inside a form of settings. It follows the
    /// form's unsaved fields `centre-name`, `sender-name`, `signature` and `language`.
    /// `queue` sends the sample; empty selects the default queue. The sample of an acknowledgement
    /// follows `acknowledgement-text` too.
    static func frame(_ t: Language, queue: String = "", isAcknowledgement: Bool = false) -> HTML {
        let name = queue.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
        let address =
            "/email/frame?queue=\(name)" + (isAcknowledgement ? "&kind=acknowledgement" : "")
        return """
            <iframe class="email-frame" name="email-preview" title="\(t("Preview of an email"))" sandbox \
            src="\(address)" data-email-preview></iframe><noscript><button formaction="\(address)" \
            formtarget="email-preview" formnovalidate>\(t("Update the preview"))</button></noscript>
            """
    }
}
