import CaseClient
import Translations
import WebPages

enum ErrorPage {
    static func noSuchPage(_ t: Language) -> HTML { noSuchPage(in: CustomerFrame(t: t)) }

    static func noSuchPage(in frame: CustomerFrame) -> HTML {
        let t = frame.t
        let title = t("There is no such page.")
        return frame.page(
            title: title,
            #"<h1>\#(title)</h1><p><a class="button" href="/">\#(t("Go back"))</a></p>"#
        )
    }

    /// Renders an error page. If the frame's reader has lost access to a case while writing on it,
    /// their unsent draft appears below the error.
    static func html(
        _ error: CaseClientError,
        in frame: CustomerFrame
    ) -> HTML {
        let (t, reader) = (frame.t, frame.reader)
        var title = error.code == .notFound ? t("There is no such case.") : t("That did not work")
        var reason = error.code == .notFound ? "" : t.refusal(error)
        var next = (path: "/", label: t("Go back"))
        // A link's cookie is not sent to `/`, which would ask its holder to sign in as staff.
        if let reader, reader.role == .requester { next.path = DeskRoutes.home(of: reader) }
        if error.code == .notFound, error.field == "attachment" {
            title = t("There is no such page.")
        } else if error.code == .notFound, reader?.onlyCase.isEmpty == false {
            // The holder of a link knows that the case existed.
            title = t("This link no longer opens the case")
            reason = t("The case now belongs to another customer, or was removed.")
            next = (SignInPage.Audience.customer.path, t("See your cases"))
        }
        let content: HTML = """
            <h1>\(title)</h1><p>\(reason)</p>
            \(Frame.keptDrafts(t))<p><a class="button" href="\(next.path)">\(next.label)</a></p>
            """
        // A visitor who is not signed in may be a customer too.
        guard let reader, reader.role != .requester else {
            return frame.page(title: title, content)
        }
        return Frame.page(
            t,
            in: .signIn,
            title: title,
            reader: reader,
            body: #"<body class="mine"><main>\#(content)</main></body>"#
        )
    }
}

extension DeskRoutes {
    /// `reader` is the signed-in user, if the cluster has named one.
    func errorPage(_ t: Language, _ error: CaseClientError, reader: User? = nil) async -> HTML {
        if let reader { return ErrorPage.html(error, in: CustomerFrame(t, reader: reader)) }
        return ErrorPage.html(error, in: await publicFrame(t))
    }

    /// Returns the frame for somebody who is not signed in. The node knows the brand also while the
    /// cluster is unavailable. If not even the node responds, the frame has the usual look.
    func publicFrame(_ t: Language) async -> CustomerFrame {
        var options = CaseCallOptions()
        options.deadline = .seconds(1)
        do {
            return CustomerFrame(t, try await client.access.welcome(options: options))
        } catch {
            return CustomerFrame(t: t)
        }
    }
}
