import CaseClient
import Translations

enum ErrorPage {
    /// Renders an error page. If the user (`reader`) has lost access to a case while writing on it,
    /// their unsent draft appears below the error.
    static func html(
        _ t: Language,
        _ error: CaseClientError,
        reader: Principal? = nil
    ) -> HTML {
        let title = error.code == .notFound ? t("There is no such case.") : t("That did not work")
        let reason = error.code == .notFound ? "" : t.refusal(error)
        return Frame.page(
            t,
            in: .signIn,
            title: title,
            reader: reader,
            body: """
                <body class="mine"><main><h1>\(title)</h1><p>\(reason)</p>
                \(Frame.keptDrafts(t))<p><a class="button" href="/">\(t("Go back"))</a></p></main></body>
                """
        )
    }
}
