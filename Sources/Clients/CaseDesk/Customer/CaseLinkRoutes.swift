import CaseClient
import Foundation
import Hummingbird
import Translations

// The links in an email about a case.
extension DeskRoutes {
    /// The maximum size of the request for a subject. It fits the longest token.
    private static let subjectRequestBytesMax = 2 << 10

    func addCaseLinks(to router: DeskRouter) {
        for answer in [nil] + SolutionAnswer.allCases {
            let path = answer.map { "case/\($0.rawValue)" } ?? "case"
            router.get(RouterPath(path)) { request, _ in
                try await anonymous(request) { try await caseLinkPage(answer, Form($0)) }
            }
        }
        router.post("case/subject") { request, _ in try await subject(request) }
    }

    private func caseLinkPage(
        _ answer: SolutionAnswer?,
        _ form: Form,
        status: HTTPResponse.Status = .ok
    ) async throws -> Response {
        let frame = CustomerFrame(t: form.t, company: try await client.access.welcome().company)
        let page = CaseLinkPage(frame: frame, answer: answer, form: form, key: client.makeKey())
        return html(page.html, status: status)
    }

    /// Returns the subject of a link's case as plain text. It starts no session.
    private func subject(_ request: Request) async throws -> Response {
        let token = try await values(request, upTo: Self.subjectRequestBytesMax)["token"]
        do {
            let caseID = try CaseID(checking: try await identify(token).onlyCase)
            let record = try await client.cases.get(caseID, options: .init(token: token))
            let subject = record.customerSubject(language(of: request))
            return Response(
                status: .ok,
                headers: [.contentType: "text/plain; charset=utf-8"],
                body: ResponseBody(byteBuffer: ByteBuffer(string: subject))
            )
        } catch let error as CaseClientError {
            return Response(status: error.isWrongToken ? .unauthorized : Self.status(of: error))
        }
    }

    /// Starts a session for a link's case, after the customer's response to a solution if any.
    func openCaseLink(_ submitted: Form) async throws -> Response {
        var form = submitted
        let t = form.t
        if let pasted = form["link"].split(separator: "#").last {
            form.values["token"] = String(pasted)
        }
        let answer = SolutionAnswer(rawValue: form["answer"])
        do {
            let session = try await client.directory.signIn(
                options: CaseCallOptions(idempotencyKey: form["key"], token: form["token"])
            )
            let me = try await identify(session.secret)
            var path = Self.home(of: me)
            if let answer, !me.onlyCase.isEmpty {
                let caseID = try CaseID(checking: me.onlyCase)
                if try await respond(answer, form, on: caseID, session.secret) {
                    path = "/my/\(caseID)?sent"
                }
            }
            var response = Response.redirect(to: path)
            try keep(session.secret, until: session.expiresAtMs, in: &response)
            return response
        } catch let error as CaseClientError {
            var status = Self.status(of: error)
            if error.kind == .wrongStatus {
                let next = t(
                    "This case is closed. If you need more help, reply to one of our emails."
                )
                form.reject("", "\(t("Your text was not sent.")) \(next)")
            } else if error.code == .notFound {
                form.reject("", t("The case now belongs to another customer, or was removed."))
            } else if error.isWrongToken, error.kind != .tooLong {
                let words = t(
                    "This link does not work any more. Ask for a new link to your cases, or reply to our email."
                )
                // The page with a response to a solution stays, so that the customer's words do.
                if answer == nil { return try await refuse(.customer, t, words) }
                form.reject("", words)
                (form.values["token"], status) = ("", .unauthorized)
            } else {
                form.reject(error, fields: ["reason": "text"])
            }
            return try await caseLinkPage(answer, form, status: status)
        }
    }

    /// Accepts or rejects a solution. If the case no longer allows this, the customer's words
    /// become a comment. Throws if the case has ended, so that the page keeps the words.
    /// - Returns: true if the case is merged, and the answer has gone to the one that goes on.
    private func respond(
        _ answer: SolutionAnswer,
        _ form: Form,
        on caseID: CaseID,
        _ token: String
    ) async throws -> Bool {
        let words = form["text"]
        do throws(CaseClientError) {
            try await client.cases.execute(
                answer == .works ? .acceptSolution(saying: words) : .rejectSolution(reason: words),
                on: caseID,
                options: CaseCallOptions(idempotencyKey: form["key"], token: token)
            )
            return false
        } catch {
            guard error.refused else { throw error }
        }
        // The case that goes on may be about more, so its agent reads the answer and decides.
        let isMerged = try await client.cases.get(caseID, options: .init(token: token)).isMerged
        let parts = [isMerged ? answer.label(form.t) : "", words].filter { !$0.isEmpty }
        guard !parts.isEmpty else { return false }
        let options = CaseCallOptions(idempotencyKey: "\(form["key"]) comment", token: token)
        let text = parts.joined(separator: "\n\n")
        do throws(CaseClientError) {
            try await client.cases.execute(.comment(text), on: caseID, options: options)
        } catch {
            // The case that went on has ended too, and the customer has typed nothing to keep.
            guard error.kind == .wrongStatus, words.isEmpty else { throw error }
            return false
        }
        return isMerged
    }
}
