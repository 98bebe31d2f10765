import CaseClient
import Foundation
import Translations
import WebPages

extension EmailPreview {
    /// A sample reply as a customer gets it, to stand inside a form of settings. It follows the
    /// form's unsaved fields `centre-name`, `sender-name`, `signature` and `language`.
    /// `queue` sends the sample; empty selects the default queue.
    static func frame(_ t: Language, queue: String = "") -> HTML {
        let address =
            "/email/frame?queue=\(queue.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")"
        return """
            <iframe class="email-frame" name="email-preview" title="\(t("Preview of an email"))" sandbox \
            src="\(address)" data-email-preview></iframe><noscript><button formaction="\(address)" \
            formtarget="email-preview" formnovalidate>\(t("Update the preview"))</button></noscript>
            """
    }
}
