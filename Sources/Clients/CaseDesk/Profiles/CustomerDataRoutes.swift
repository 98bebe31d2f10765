import CaseClient
import CaseJSON
import Hummingbird
import NIOCore
import WebPages

// Exporting and erasing all of a customer's data, which supervisors do.
extension DeskRoutes {
    /// The batches that one request erases. The page then shows the progress, and a button to go on.
    private static let erasedBatchesMax = 20

    func addCustomerData(to router: DeskRouter) {
        addProfilePage(router, "/erase") { session, customer, _ in
            html(try await eraseQuestion(session, customer, Form(session.t)))
        }
        staffForm(router, "customers/:customer/erase") { session, _, context, values in
            let customer = try context.customer()
            guard values["sure"].isEmpty else { return html(try await erase(customer, session)) }
            var form = Form(session.t, values)
            form.reject("sure", session.t("Tick the box to confirm."))
            return html(try await eraseQuestion(session, customer, form), status: .badRequest)
        }
        form(router, "customers/:customer/export") { session, _, context, _ in
            try await export(context.customer(), session)
        }
    }

    /// Reads the customer with the trash. The cluster refuses that to all but supervisors.
    private func whole(_ customer: String, _ session: Session) async throws -> CustomerResponse {
        try await client.customers.get(
            customer,
            pageSize: 1,
            withDeleted: true,
            options: CaseCallOptions(token: session.token)
        )
    }

    /// Streams the file. A failure on the way breaks the download off, so that no partial file
    /// looks whole.
    private func export(_ name: String, _ session: Session) async throws -> Response {
        // A refusal must come before the response begins, so that it can be a page.
        let options = CaseCallOptions(token: session.token)
        let first = try await client.customers.export(name, options: options)
        let file = DeskView.encoded("\(session.t.name(of: first.customer)).json")
        return Response(
            status: .ok,
            headers: [
                .contentType: "application/json",
                .contentDisposition: "attachment; filename*=UTF-8''\(file)",
            ],
            body: ResponseBody { [client] writer in
                var (document, page) = (ExportFile(), first)
                while true {
                    let bytes = document.add(page)
                    if !bytes.isEmpty { try await writer.write(ByteBuffer(bytes: bytes)) }
                    if page.nextPageToken.isEmpty { break }
                    page = try await client.customers.export(
                        first.customer.id,
                        pageToken: page.nextPageToken,
                        options: options
                    )
                }
                try await writer.finish(nil)
            }
        )
    }

    private func eraseQuestion(
        _ session: Session,
        _ name: String,
        _ form: Form
    ) async throws -> HTML {
        ProfileErasePage(session: session).question(try await whole(name, session), form)
    }

    private func erase(_ name: String, _ session: Session) async throws -> HTML {
        let page = ProfileErasePage(session: session)
        var erasure = CustomerErasure.with { $0.customer = name }
        for _ in 0..<Self.erasedBatchesMax {
            erasure = try await client.customers.eraseBatch(
                erasure.customer,
                options: CaseCallOptions(token: session.token)
            )
            if erasure.done { return page.result(erasure) }
        }
        return page.progress(erasure)
    }
}
