import CaseClient
import Translations
import WebPages

/// The pane beside an admin's inbox until the setup is done: it offers the samples and the checklist.
struct WelcomePane: Component {
    private let session: Session
    private let progress: SetupProgress
    private let offersSamples: Bool

    /// Returns nil beside any other list, and once the desk is set up or the checklist hidden.
    init?(session: Session, content: Desk.Content) {
        guard content.view == .mine, let progress = session.me.setup, !progress.isReady else {
            return nil
        }
        self.session = session
        self.progress = progress
        offersSamples = session.me.role == .supervisor && content.cases.isEmpty
    }

    var html: HTML {
        let t = session.t
        let given = Greeting(session.me.title).firstName
        let name = given.isEmpty ? session.me.title : given
        let samples: HTML = """
            <section>\(Icon.inbox.html())<h2>\(t("See how it works"))</h2>\
            <p>\(t("Six made-up customers write to you, and reply when you answer. No email is sent.")) \
            \(t("Sample articles fill your help center until you remove the samples."))</p>\
            \(SampleNotice.addButton(session, isPrimary: true))</section>
            """
        let next = progress.next.map { t("Next step: \($0.title(t))") } ?? ""
        return """
            <div class="first-steps"><h1>\(t("Welcome, \(name)"))</h1>\(offersSamples ? samples : nil)\
            <section>\(Icon.gear.html())<h2>\(t("Set up your help desk"))</h2><p>\(next)</p>\
            <div class="row"><a class="button" href="\(ChecklistPage.path)">\(t("Open the checklist"))</a>\
            <small>\(progress.words(t))</small></div></section></div>
            """
    }
}
