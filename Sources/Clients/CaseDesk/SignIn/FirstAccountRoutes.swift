import CaseClient
import Hummingbird
import Translations

extension DeskRoutes {
    func firstAccountPage(_ form: Form) async throws -> Response {
        let welcome = try await client.access.welcome()
        guard welcome.awaitsSetup else {
            return html(FirstAccountPage.ended(form.t, welcome), status: .gone)
        }
        let page = FirstAccountPage(form: form, key: client.makeKey())
        return html(page.html, status: form.isValid ? .ok : .badRequest)
    }

    /// Creates the first account, and signs its user in.
    func setUp(_ form: Form) async throws -> Response {
        var form = form
        let t = form.t
        let request = SetUpRequest.with {
            ($0.secret, $0.displayName) = (form.required("secret"), form.required("name"))
            ($0.email, $0.company) = (form.required("email"), form.required("company"))
            ($0.language, $0.timeZone) = (t.code, form["zone"])
            $0.queueName = t("Support", context: "the name of the first queue")
        }
        guard form.isValid else { return try await firstAccountPage(form) }
        do {
            let options = CaseCallOptions(idempotencyKey: form["key"])
            return try await startSession(client.access.setUp(request, options: options), form)
        } catch let error as CaseClientError where error.code == .unauthenticated {
            form.reject("secret", t("This is not the code of this desk's setup link."))
        } catch let error as CaseClientError where error.kind == .inUse {
            form.reject("email", t("Customers write to this address. Enter your own."))
        } catch let error as CaseClientError where error.field == "email" {
            form.rejectAddress()
        } catch let error as CaseClientError where Self.isForms(error) {
            form.reject(
                error,
                fields: ["title": "name", "display_name": "name", "company-name": "company"]
            )
        }
        return try await firstAccountPage(form)
    }
}
