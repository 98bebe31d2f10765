import Hummingbird
import WebPages

/// Serves the generated OpenAPI document and reference page. They hold nothing of a cluster's own.
enum Documentation {
    private static let document = Assets.File("", in: "", type: "application/json", openAPIDocument)
    private static let page = Assets.File(
        "",
        in: "",
        type: "text/html",
        """
        <!doctype html><html lang="en"><meta name="viewport" content="width=device-width, initial-scale=1">
        <title>CaseCluster API</title><style>\(embeddedFiles["reference.css"] ?? "")</style>
        \(referenceBody)</html>
        """
    )

    static func add(to router: Router<BasicRequestContext>) {
        router.get("openapi.json") { request, _ in
            document.response(to: request, cacheControl: "no-cache")
        }
        router.get("api") { request, _ in
            var response = page.response(to: request, cacheControl: "no-cache")
            response.headers[.contentSecurityPolicy] =
                "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"
            return response
        }
    }
}
