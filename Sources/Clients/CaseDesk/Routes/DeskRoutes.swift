import CaseClient
import CaseModel
import Foundation
import HTTP1Transport
import HTTPTypes
import Hummingbird
import Logging
import NIOCore

/// Maps URLs to the desk's pages.
struct DeskRoutes: Sendable {
    /// The maximum form size in bytes. It fits the longest text even if percent-encoding triples
    /// every byte.
    static let formBytesMax = 1 << 20
    /// The maximum size of the unauthenticated sign-in form, in bytes. It fits a token and a
    /// customer's comment on a solution.
    static let signInBytesMax = 32 << 10

    let client: CaseClient
    let live: LiveUpdates
    /// The name or address under which browsers reach this node.
    let host: String
    let isSecure: Bool
    let now: @Sendable () -> Date
    let logger: Logger

    func router() -> Router<BasicRequestContext> {
        let router = Router()
        router.add(middleware: PagePolicy(logger: logger))
        for asset in Asset.all {
            router.get("\(asset.path)") { _, _ in asset.response }
        }
        router.get("signin") { request, _ in
            html(SignInPage.html(phrases(request), key: client.makeKey()))
        }
        // The landing page of the links in mails.
        router.get("case") { request, _ in
            html(SignInPage.html(phrases(request), key: client.makeKey(), isForCustomers: true))
        }
        // The pages that open when a customer clicks a link in a mail to accept or reject a
        // solution.
        for answer in SolutionAnswer.allCases {
            router.get("case/\(answer.rawValue)") { request, _ in
                html(SignInPage.html(phrases(request), key: client.makeKey(), answer))
            }
        }
        router.post("signin") { request, _ in try await signIn(request) }
        router.post("signout") { request, _ in try await signOut(request) }
        page(router, "/") { session, _, _ in .redirect(to: Self.home(of: session.me)) }
        page(router, "desk/:view") { session, request, context in
            try await desk(session, request, try context.parameters.require("view"), nil)
        }
        page(router, "desk/:view/:case") { session, request, context in
            let caseID = try context.parameters.require("case")
            return try await desk(
                session,
                request,
                try context.parameters.require("view"),
                caseID
            )
        }
        page(router, "find") { session, request, _ in
            // Query strings encode a space as "+".
            let words =
                request.uri.query?.split(separator: "=", maxSplits: 1).last
                .flatMap { $0.replacing("+", with: "%20").removingPercentEncoding } ?? ""
            return .redirect(
                to: "/desk/\(try await Desk(client: client, session: session).find(words))"
            )
        }
        page(router, "board") { session, _, _ in
            guard session.me.role != .requester else {
                return .redirect(to: Self.home(of: session.me))
            }
            return html(try await BoardPage(client: client, session: session).html())
        }
        form(router, "presence") { session, _, _, form in
            let options = CaseCallOptions(token: session.token)
            switch form["presence"] {
            case "here": try await client.directory.stay(options: options)
            case "available": try await client.directory.setPresence(.available, options: options)
            default: try await client.directory.setPresence(.away, options: options)
            }
            return .redirect(to: "/desk/\((DeskView(form["view"]) ?? .mine).address)")
        }
        form(router, "here") { session, _, _, form in
            let options = CaseCallOptions(token: session.token)
            try await client.directory.stay(typingOn: CaseID(form["case"]), options: options)
            return Response(status: .noContent)
        }
        form(router, "relieve/:agent") { session, _, context, form in
            let agent = try context.parameters.require("agent").removingPercentEncoding ?? ""
            try await client.cases.relieve(
                agent,
                to: form["agent"].isEmpty ? nil : form["agent"],
                reason: form["reason"],
                options: CaseCallOptions(token: session.token)
            ) { _ in }
            return .redirect(to: "/board")
        }
        page(router, "new") { session, _, _ in
            html(try await NewCasePage(client: client, session: session).html())
        }
        form(router, "new") { session, _, _, form in
            let page = NewCasePage(client: client, session: session)
            do {
                let caseID = try await page.create(form)
                // The new case may be in another team's queue, where the user cannot see it.
                let desk = Desk(client: client, session: session)
                let isSeen = try await desk.actions(on: caseID) != nil
                return .redirect(to: "/desk/mine\(isSeen ? "/\(caseID)" : "")")
            } catch let error as CaseClientError where Self.isForms(error) {
                return html(try await page.html(form, error), status: Self.status(of: error))
            }
        }
        page(router, "my") { session, request, _ in
            let cursor = request.uri.queryParameters["from"].map(String.init) ?? ""
            return html(
                try await CustomerDesk(client: client, session: session).list(from: cursor)
            )
        }
        page(router, "my/:case") { session, _, context in
            let caseID = try context.parameters.require("case")
            return html(
                try await CustomerDesk(client: client, session: session).page(
                    of: CaseID(checking: caseID)
                )
            )
        }
        page(router, "people") { session, _, _ in
            html(try await PeopleDesk(client: client, session: session).page())
        }
        form(router, "people/:what") { session, _, context, form in
            let what = try context.parameters.require("what")
            // Build sign-in links from the configured host name. The request's Host header could be
            // forged to make the links point to another site.
            let port = HTTP1Connection.current?.localPort ?? 0
            let host = "\(isSecure ? "https" : "http")://\(host):\(port)"
            let desk = PeopleDesk(client: client, session: session)
            do {
                return html(try await desk.change(what, form, at: host))
            } catch let error as CaseClientError where Self.isForms(error) {
                return html(try await desk.page(failure: error), status: Self.status(of: error))
            }
        }
        page(router, "backup") { session, _, _ in
            html(
                BackupPage(
                    session: session,
                    status: try await client.backups.status(options: .init(token: session.token))
                ).html
            )
        }
        form(router, "backup") { session, _, _, form in
            let options = CaseCallOptions(token: session.token)
            let status =
                try await form["step"] == "start"
                ? client.backups.verify(options: options) : client.backups.status(options: options)
            return html(BackupPage(session: session, status: status).html)
        }
        page(router, "changes") { session, request, _ in
            let below = request.uri.queryParameters["below"].flatMap { UInt64($0) } ?? 0
            return html(try await ChangesPage(client: client, session: session).html(below: below))
        }
        form(router, "changes") { session, _, _, form in
            try await ChangesPage(client: client, session: session).restore(form)
            return .redirect(to: "/people")
        }
        form(router, "my") { session, _, _, form in
            let made = try await CustomerDesk(client: client, session: session).create(form)
            return .redirect(to: "/my/\(made)")
        }
        form(router, "cases/:case/:action") { session, request, context, form in
            try await act(
                session,
                try context.parameters.require("case"),
                try context.parameters.require("action"),
                form
            )
        }
        page(router, "problems") { session, _, _ in
            html(ProblemBanner.html(session.me.problems, session))
        }
        page(router, "events") { session, request, _ in events(session, request) }
        addFiles(to: router)
        addMailboxes(to: router)
        return router
    }

    static func home(of me: Principal) -> String {
        switch me.role {
        case .admin: "/people"
        case .reviewer: "/board"
        case .requester: me.onlyCase.isEmpty ? "/my" : "/my/\(me.onlyCase)"
        default: "/desk/mine"
        }
    }

    // MARK: Sessions

    private func phrases(_ request: Request) -> Phrases { .of(request.headers[.acceptLanguage]) }

    typealias Page =
        @Sendable (Session, Request, BasicRequestContext) async throws -> Response

    func page(
        _ router: Router<BasicRequestContext>,
        _ path: RouterPath,
        _ body: @escaping Page
    ) {
        router.get(path) { request, context in
            try await signedIn(request) { try await body($0, request, context) }
        }
    }

    func form(
        _ router: Router<BasicRequestContext>,
        _ path: RouterPath,
        _ body:
            @escaping @Sendable (
                Session, Request, BasicRequestContext, FormValues
            ) async throws -> Response
    ) {
        router.post(path) { request, context in
            // Authenticate first, so that an unknown caller cannot make the node buffer a large
            // body.
            try await signedIn(request) { session in
                let form = try await values(request, upTo: Self.formBytesMax)
                return try await body(session, request, context, form)
            }
        }
    }

    private func values(_ request: Request, upTo bytesMax: Int) async throws -> FormValues {
        let body = try await HTTP1Connection.body(of: request, upTo: bytesMax)
        return try FormValues(decoding: Array(body.readableBytesView))
    }

    func signedIn(
        _ request: Request,
        _ body: (Session) async throws -> Response
    ) async throws -> Response {
        let phrases = phrases(request)
        let token = request.cookies[Session.cookieName(isSecure: isSecure)]?.value ?? ""
        guard !token.isEmpty else { return .redirect(to: "/signin") }
        var reader: Principal?
        do {
            let me = try await identify(token)
            reader = me
            return try await body(Session(token: token, me: me, phrases: phrases, now: now()))
        } catch let error as CaseClientError {
            if error.code == .unauthenticated { return .redirect(to: "/signin") }
            let page = ErrorPage.html(phrases, error, reader: reader)
            return html(page, status: Self.status(of: error))
        }
    }

    /// Asks the cluster which user the token belongs to, and marks the HTTP connection as a
    /// customer or staff connection.
    private func identify(_ token: String) async throws -> Principal {
        try await HTTP1Connection.identify { (me: Principal) in
            .init(me.role == .requester ? .customer : .staff, name: ContactURI.quotaName(me.name))
        } _: {
            try await client.directory.me(options: CaseCallOptions(token: token))
        }
    }

    /// Exchanges the sign-in form's token for a session. If the form is submitted twice, both
    /// requests get the same session. Otherwise the second would fail for a single-use token.
    private func signIn(_ request: Request) async throws -> Response {
        let form = try await values(request, upTo: Self.signInBytesMax)
        let token = form["token"].trimmingCharacters(in: .whitespacesAndNewlines)
        do {
            let session = try await client.directory.signIn(
                options: CaseCallOptions(idempotencyKey: form["key"], token: token)
            )
            let me = try await identify(session.secret)
            if let answer = SolutionAnswer(rawValue: form["answer"]), !me.onlyCase.isEmpty {
                try await say(answer, form, on: CaseID(checking: me.onlyCase), session.secret)
            }
            var response = Response.redirect(to: Self.home(of: me))
            response.setCookie(
                try Session.cookie(
                    session.secret,
                    expiresAt: session.expiresAtMs,
                    now: now(),
                    isSecure: isSecure
                )
            )
            return response
        } catch let error as CaseClientError {
            let isWrong = error.code == .unauthenticated || error.code == .invalidArgument
            guard error.kind != .wrongStatus else {
                return html(SignInPage.closed(phrases(request)), status: .conflict)
            }
            guard isWrong else {
                return html(ErrorPage.html(phrases(request), error), status: Self.status(of: error))
            }
            return html(
                SignInPage.html(phrases(request), key: client.makeKey(), isWrong: true),
                status: .unauthorized
            )
        }
    }

    /// Accepts or rejects a solution. If the case no longer allows this, the customer's words
    /// become a comment. Throws if the case has ended, so that the page keeps the words.
    private func say(
        _ answer: SolutionAnswer,
        _ form: FormValues,
        on caseID: CaseID,
        _ token: String
    ) async throws {
        let words = form["text"]
        do throws(CaseClientError) {
            try await client.cases.execute(
                answer == .works ? .acceptSolution(saying: words) : .rejectSolution(reason: words),
                on: caseID,
                options: CaseCallOptions(idempotencyKey: form["key"], token: token)
            )
        } catch {
            guard error.refused else { throw error }
            guard !words.allSatisfy(\.isWhitespace) else { return }
            let options = CaseCallOptions(idempotencyKey: "\(form["key"]) comment", token: token)
            try await client.cases.execute(.comment(words), on: caseID, options: options)
        }
    }

    /// Ends the session in the cluster. If that fails, the browser keeps its cookie and shows an
    /// error.
    private func signOut(_ request: Request) async throws -> Response {
        let token = request.cookies[Session.cookieName(isSecure: isSecure)]?.value ?? ""
        do throws(CaseClientError) {
            if !token.isEmpty {
                try await client.directory.signOut(options: CaseCallOptions(token: token))
            }
        } catch {
            // These two codes mean that the session has already ended or never existed, so signing
            // out can continue.
            guard error.code == .unauthenticated || error.code == .invalidArgument else {
                return html(ErrorPage.html(phrases(request), error), status: Self.status(of: error))
            }
        }
        var response = Response.redirect(to: "/signin")
        response.setCookie(try Session.cookie("", expiresAt: 0, now: now(), isSecure: isSecure))
        return response
    }

    // MARK: Pages

    private func desk(
        _ session: Session,
        _ request: Request,
        _ view: String,
        _ caseID: String?
    ) async throws -> Response {
        guard session.me.role != .requester, session.me.role != .admin, let view = DeskView(view)
        else { return .redirect(to: Self.home(of: session.me)) }
        let parameters = request.uri.queryParameters
        let content = try await Desk(client: client, session: session).load(
            view,
            caseID,
            from: parameters["from"].map(String.init) ?? "",
            whole: parameters["all"] != nil,
            onlyCase: caseID != nil && parameters["only"] == "case"
        )
        return html(DeskPage(session: session, content: content, client: client).html)
    }

    /// Performs an action on a case and shows the updated case. After a refusal, the page still
    /// contains the typed text.
    private func act(
        _ session: Session,
        _ caseID: String,
        _ name: String,
        _ form: FormValues
    ) async throws -> Response {
        let isCustomer = session.me.role == .requester
        // A text marked as a note is saved as a note, regardless of the button pressed.
        let isNote = form["kind"] == "note" && ["comment", "request-info"].contains(name)
        let name = isNote ? "note" : name
        let view = DeskView(form["view"]) ?? .mine
        guard let action = CaseOperation.requested(name, by: form, now: session.now) else {
            return Response(status: .notFound)
        }
        let desk = Desk(client: client, session: session)
        do {
            try await desk.execute(action, named: name, on: CaseID(checking: caseID), form)
            // The customer can no longer see a withdrawn case, so return to their list.
            guard !isCustomer else {
                return .redirect(to: name == "withdraw" ? "/my" : "/my/\(caseID)")
            }
            let isGone =
                name == "transfer-to-queue"
                ? try await desk.actions(on: CaseID(checking: caseID))?.contains("take-back")
                    != true
                : ActionButton.named(name)?.leavesDesk == true
            return .redirect(to: "/desk/\(view.address)\(isGone ? "" : "/\(caseID)")")
        } catch let error as CaseClientError {
            // Treat an update that changes nothing as successful.
            if name == "update", error.field == "update" {
                return .redirect(to: "/desk/\(view.address)/\(caseID)")
            }
            guard !isCustomer, Self.isForms(error) else { throw error }
            var page = DeskPage(
                session: session,
                content: try await desk.load(view, caseID),
                client: client
            )
            page.rejection = DeskPage.RejectedForm(error: error, action: name, form: form)
            return html(page.html, status: Self.status(of: error))
        }
    }

    /// Streams the changes that the user may see. Each event ID is a resume token that works on any
    /// node after a lost connection.
    private func events(_ session: Session, _ request: Request) -> Response {
        let name = HTTPField.Name("Last-Event-ID")
        let last = name.flatMap { request.headers[$0] } ?? ""
        return Response(
            status: .ok,
            headers: [.contentType: "text/event-stream"],
            body: ResponseBody { [live] writer in
                try await writer.write(ByteBuffer(string: "retry: 1000\n\n"))
                // Cancel the watch as soon as the browser disconnects, even if no events are being
                // sent.
                try await request.body.consumeWithCancellationOnInboundClose { _ in
                    try await live.follow(session, after: last, &writer)
                }
                try await writer.finish(nil)
            }
        )
    }

    func html(_ page: HTML, status: HTTPResponse.Status = .ok) -> Response {
        Response(
            status: status,
            headers: [.contentType: "text/html; charset=utf-8"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: page.text))
        )
    }

    /// Returns true if the error is about the user's input and should be shown beside the form.
    static func isForms(_ error: CaseClientError) -> Bool {
        error.refused || error.code == .invalidArgument || error.code == .alreadyExists
    }

    static func status(of error: CaseClientError) -> HTTPResponse.Status {
        switch error.code {
        case .notFound: .notFound
        case .permissionDenied: .forbidden
        case .invalidArgument: .badRequest
        case .aborted, .failedPrecondition, .alreadyExists: .conflict
        case .resourceExhausted: .tooManyRequests
        // The browser script retries requests that get status 503.
        case .unavailable, .deadlineExceeded, .cancelled: .serviceUnavailable
        default: .internalServerError
        }
    }
}
