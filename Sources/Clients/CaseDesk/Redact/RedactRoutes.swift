import CaseClient
import Hummingbird
import WebPages

extension Area {
    /// The pages on which a supervisor removes a message, an attachment or words.
    static let redact = Area(loads: ["Redact"], routes: DeskRoutes.addRedact)
}

extension DeskRoutes {
    /// The number of history entries that one page covers.
    private static let redactEntriesMax: UInt32 = 500

    fileprivate func addRedact(to router: DeskRouter) {
        staffPage(router, "redact/:case") { session, request, context in
            guard session.seesCases else { return .redirect(to: Self.home(of: session.me)) }
            let id = try CaseID(checking: context.parameters.require("case"))
            let form = Form(session.t, try FormValues(query: request))
            return html(try await redactPage(session, id, form).html)
        }
        form(router, "redact/:case") { session, _, context, values in
            guard session.seesCases else { return Response(status: .forbidden) }
            let id = try CaseID(checking: context.parameters.require("case"))
            return try await redact(session, id, Form(session.t, values))
        }
        staffPage(router, "redact/:case/words") { session, request, context in
            guard session.seesCases else { return .redirect(to: Self.home(of: session.me)) }
            let id = try CaseID(checking: context.parameters.require("case"))
            let form = Form(session.t, try FormValues(query: request))
            return html(try await wordsPage(session, id, form, found: nil).html)
        }
        form(router, "redact/:case/words") { session, _, context, values in
            guard session.seesCases else { return Response(status: .forbidden) }
            let id = try CaseID(checking: context.parameters.require("case"))
            return try await redactWords(session, id, Form(session.t, values))
        }
    }

    /// Shows the places of the words, or removes them once that is confirmed.
    private func redactWords(
        _ session: Session,
        _ id: CaseID,
        _ given: Form
    ) async throws -> Response {
        var form = given
        var found: RedactionPreview?
        let words = form.required("words").split(whereSeparator: \.isNewline)
            .filter { !$0.allSatisfy(\.isWhitespace) }.map(String.init)
        let isConfirmed = form["step"] == "confirm" && !form.required("sure").isEmpty
        let options = CaseCallOptions(idempotencyKey: form["key"], token: session.token)
        do throws(CaseClientError) {
            if isConfirmed, form.isValid {
                try await client.cases.execute(.redact(words: words), on: id, options: options)
                let view = DeskView(form["view"]) ?? .mine
                return .redirect(to: "/desk/\(view.address)/\(id)?done=redact")
            }
            if !words.isEmpty {
                found = try await client.cases.previewRedaction(id, words: words, options: options)
            }
        } catch {
            guard Self.isForms(error) else { throw error }
            form.reject("words", session.t.refusal(error, namesField: false))
        }
        if words.contains(where: { $0.count < 3 }) {
            form = given
            form.reject("words", session.t("Each line needs at least 3 characters."))
        } else if let none = found, none.matches == 0, none.originals == 0 {
            found = nil
            form.reject("words", session.t("These words are not in this case."))
        }
        let page = try await wordsPage(withSidebar(session), id, form, found: found)
        return html(page.html, status: form.isValid ? .ok : .badRequest)
    }

    private func wordsPage(
        _ session: Session,
        _ id: CaseID,
        _ form: Form,
        found: RedactionPreview?
    ) async throws -> RedactWordsPage {
        let page = try await redactPage(session, id, form)
        return RedactWordsPage(
            session: session,
            record: page.record,
            entries: page.history.entries,
            form: form,
            found: found,
            key: page.key
        )
    }

    private func redact(_ session: Session, _ id: CaseID, _ given: Form) async throws -> Response {
        var (form, status) = (given, HTTPResponse.Status.badRequest)
        let numbers = form["item"].split(separator: ".").compactMap { UInt32($0) }
        if numbers.count != 2 {
            form.reject("item", session.t("Choose a message or an attachment."))
        }
        _ = form.required("sure")
        if form.isValid {
            do {
                try await client.cases.execute(
                    .redact(entry: UInt64(numbers[0]), attachment: numbers[1]),
                    on: id,
                    options: CaseCallOptions(idempotencyKey: form["key"], token: session.token)
                )
                let view = DeskView(form["view"]) ?? .mine
                return .redirect(to: "/desk/\(view.address)/\(id)?done=redact")
            } catch {
                guard Self.isForms(error) else { throw error }
                status = Self.status(of: error)
                form.reject(
                    "item",
                    error.fieldName == "attachment"
                        ? session.t("This attachment can be removed only with its whole message.")
                        : session.t.refusal(error, namesField: false)
                )
            }
        }
        return html(try await redactPage(withSidebar(session), id, form).html, status: status)
    }

    private func redactPage(
        _ session: Session,
        _ id: CaseID,
        _ form: Form
    ) async throws -> RedactPage {
        let options = CaseCallOptions(token: session.token)
        let record = try await client.cases.get(id, options: options)
        guard record.allows(.redact) else { throw HTTPError(.forbidden) }
        let history = try await client.cases.listEntries(
            id,
            after: UInt64(form["after"]) ?? 0,
            pageSize: Self.redactEntriesMax,
            options: options
        )
        return RedactPage(
            session: session,
            record: record,
            history: history,
            form: form,
            key: client.makeKey()
        )
    }
}
