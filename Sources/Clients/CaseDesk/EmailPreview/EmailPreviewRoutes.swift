import CaseClient
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// Our emails as their recipients get them.
    static let emailPreview = Area(loads: ["EmailPreview"], routes: DeskRoutes.addEmailPreview)
}

extension DeskRoutes {
    /// A forwarded email holds a stranger's markup, so a preview runs nothing. It loads only the logo.
    private static let emailPolicy =
        "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'self'; sandbox"
    private static let previewedSettings = [
        "company-name", "brand-color", "sender-name", "signature", "language",
    ]

    fileprivate func addEmailPreview(to router: DeskRouter) {
        page(router, "email/preview") { session, request, _ in
            let query = try Self.previewQuery(request)
            let caseID = try CaseID(checking: query["case"])
            let page = EmailPreviewPage(
                session: session,
                email: try await preview(session, query),
                caseID: caseID,
                entry: UInt64(query["entry"]) ?? 0
            )
            return html(page.html)
        }
        page(router, "email/frame") { session, request, _ in
            try await emailFrame(session, Self.previewQuery(request), origin(of: request))
        }
        form(router, "email/frame") { session, request, _, values in
            var values = values
            let query = try Self.previewQuery(request)
            for name in ["queue", "kind"] { values[name] = query[name] }
            return try await emailFrame(session, values, origin(of: request))
        }
    }

    private static func previewQuery(_ request: Request) throws -> FormValues {
        try FormValues(decoding: Array((request.uri.query ?? "").utf8))
    }

    private func preview(_ session: Session, _ values: FormValues) async throws -> EmailPreview {
        var request = PreviewEmailRequest()
        if let text = values.given("case") { request.caseID = try CaseID(checking: text) }
        (request.entry, request.queue) = (UInt64(values["entry"]) ?? 0, values["queue"])
        request.acknowledgement = values["kind"] == "acknowledgement"
        request.acknowledgementText = values.given(QueueRule.acknowledgementText.rawValue)
        request.settings = Self.previewedSettings.compactMap { name in
            values.given(name).map { NamedValue(name, $0) }
        }
        // A color that is half typed leaves the preview as it is saved.
        request.settings.removeAll {
            $0.name == "brand-color" && Brand.canonicalColor($0.value) == nil
        }
        return try await client.cases.previewEmail(request, options: .init(token: session.token))
    }

    private func emailFrame(
        _ session: Session,
        _ values: FormValues,
        _ origin: String
    ) async throws -> Response {
        var response: Response
        do {
            var email = try await preview(session, values)
            // The public URL may be unset, or out of this browser's reach.
            let logo = #/<img src="https?:\/\/[^"\/]+\/brand\/logo\//#
            email.html = email.html.replacing(logo, with: "<img src=\"" + Brand.logoFolder)
            response = html(email.document(session.t))
        } catch let error as CaseClientError {
            // The usual error page refuses to stand in a frame.
            response = html(
                """
                <!doctype html><html lang="\(session.t.code)"><meta name="color-scheme" content="light dark">\
                <p style="font-family:system-ui,sans-serif">\(session.t.refusal(error))</p></html>
                """,
                status: Self.status(of: error)
            )
        }
        response.headers[.contentSecurityPolicy] =
            "img-src data: \(origin)\(Brand.logoFolder); " + Self.emailPolicy
        return response
    }
}
