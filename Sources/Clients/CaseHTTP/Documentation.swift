import Hummingbird
import WebPages

/// Serves the generated OpenAPI documents and reference pages. They hold nothing of a cluster's own.
enum Documentation {
    private static let reference = page("CaseCluster API", referenceBody)
    private static let openAPI = document(openAPIDocument)
    private static let clusterReference = page("Cluster and backups", clusterReferenceBody)
    private static let clusterOpenAPI = document(clusterOpenAPIDocument)

    static func add(to router: Router<BasicRequestContext>) {
        // A file is compressed when it is first asked for, so that a node's start does not wait.
        let files: [String: @Sendable () -> Assets.File] = [
            "api": { reference }, "openapi.json": { openAPI },
            "api/cluster": { clusterReference }, "api/cluster/openapi.json": { clusterOpenAPI },
        ]
        for (path, file) in files {
            router.get(RouterPath(path)) { request, _ in
                var response = file().response(to: request, cacheControl: "no-cache")
                response.headers[.contentSecurityPolicy] =
                    "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"
                return response
            }
        }
    }

    private static func document(_ text: String) -> Assets.File {
        Assets.File("", in: "", type: "application/json", text)
    }

    private static func page(_ title: String, _ body: String) -> Assets.File {
        Assets.File(
            "",
            in: "",
            type: "text/html",
            """
            <!doctype html><html lang="en"><meta name="viewport" content="width=device-width, initial-scale=1">
            <title>\(title)</title><style>\(embeddedFiles["reference.css"] ?? "")</style>
            \(body)</html>
            """
        )
    }
}
