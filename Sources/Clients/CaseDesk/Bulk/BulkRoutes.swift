import CaseClient
import Hummingbird
import WebPages

extension Area {
    /// One action on the selected cases of a list.
    static let bulk = Area(loads: ["Editor", "Bulk"], routes: DeskRoutes.addBulk)
}

// The field `step` names what a form asks for: nothing for the action's fields, `ask` for the
// question before customers get a reply, and `run`. With the field `check`, `run` only validates,
// and responds with the result's empty frame. The script then runs a few cases with each request.
extension DeskRoutes {
    /// The number of cases that are read at the same time for their titles.
    private static let readsMax = 8

    fileprivate func addBulk(to router: DeskRouter) {
        form(router, "bulk/:action") { session, _, context, values in
            guard session.ownsCases else { throw HTTPError(.forbidden) }
            guard let kind = BulkKind(rawValue: try context.parameters.require("action")) else {
                throw HTTPError(.notFound)
            }
            let bulk = try BulkForm(kind, values, session.t)
            guard !bulk.targets.isEmpty else { return .redirect(to: bulk.back) }
            return try await advance(bulk, session)
        }
    }

    private func advance(_ given: BulkForm, _ session: Session) async throws -> Response {
        var bulk = given
        let (options, step) = (CaseCallOptions(token: session.token), bulk.form["step"])
        if step == "run", let request = bulk.request() {
            var result = BulkResult(t: session.t, bulk: bulk)
            if bulk.form.values.given("check") == nil {
                let failures = try await run(request, of: bulk, options)
                result.failures = failures
                result.records = await read(failures.map(\.target), options)
            }
            return html(page(bulk, session, result.html))
        }
        if bulk.form["key"].isEmpty { bulk.form.values["key"] = client.makeKey() }
        var choices = BulkPage.Choices()
        if bulk.kind.asksFirst {
            choices.replies = try await client.directory.savedReplies(options: options)
        }
        if bulk.kind == .assign {
            choices.colleagues = try await client.directory.users(options: options)
        }
        if bulk.kind == .transfer || bulk.kind == .macro {
            choices.queues = try await client.directory.queues(options: options)
        }
        if step == "ask" { bulk.fill(from: choices.replies) }
        let isAsked = step == "ask" && bulk.request() != nil
        let records = await read(bulk.targets, options)
        var shown = BulkPage(session: session, bulk: bulk, records: records, choices: choices)
        if isAsked, let first = bulk.targets.compactMap({ records[$0.id] }).first {
            shown.greeting = try await client.customers.greeting(for: first, options: options)
        }
        return html(
            page(bulk, session, isAsked ? shown.question : shown.fields),
            status: bulk.form.isValid ? .ok : .badRequest
        )
    }

    /// Runs the action on the form's cases, and returns those that were not done.
    private func run(
        _ action: BulkRequest,
        of bulk: BulkForm,
        _ options: CaseCallOptions
    ) async throws -> [BulkFailure] {
        let key = bulk.form["key"]
        guard !key.isEmpty else { throw HTTPError(.badRequest, message: "the form has no key") }
        var (waiting, failures) = (bulk.targets, [BulkFailure]())
        while let round = waiting.first?.refusals {
            let batch = waiting.filter { $0.refusals == round }.prefix(RequestLimits.bulkCasesMax)
            var request = action
            request.idempotencyKey = round == 0 ? key : "\(key)#\(round)"
            request.cases = batch.map { target in
                BulkCase.with {
                    $0.caseID = target.id
                    if bulk.needsReading { $0.seenVersion = target.version }
                }
            }
            do throws(CaseClientError) {
                let results = try await client.cases.bulk(request, options: options)
                failures += zip(batch, results).compactMap { BulkFailure($0, $1) }
            } catch {
                guard error.code != .unauthenticated else { throw error }
                // The remaining batches would fail alike.
                return failures + waiting.map { BulkFailure(target: $0, error: error) }
            }
            let sent = Set(batch.map(\.id))
            waiting.removeAll { sent.contains($0.id) }
        }
        return failures
    }

    /// The page has no sidebar, whose counts would need every shard. The script shows its pane
    /// beside the list.
    private func page(_ bulk: BulkForm, _ session: Session, _ content: HTML) -> HTML {
        let t = session.t
        let title = bulk.kind.title(t, count: bulk.targets.count)
        return Frame.page(
            t,
            in: .bulk,
            title: title,
            reader: session.me,
            body: """
                <body><main><div class="page narrow" id="bulk-pane"><header><h1 id="bulk-title" tabindex="-1">\(title)</h1>\
                <a class="button icon bare" href="\(bulk.back)" aria-label="\(t("Close"))" data-close>\(Icon.close.html())</a></header>\
                \(content)</div></main></body>
                """
        )
    }

    /// Reads cases for their titles and customers. A case that can't be read is shown by its ID, so
    /// that one shard's failure does not hide the outcomes of the others.
    private func read(_ targets: [BulkTarget], _ options: CaseCallOptions) async -> [CaseID: Case] {
        var options = options
        options.deadline = .seconds(2)
        return await withTaskGroup(of: Case?.self) { [options] group in
            var records: [CaseID: Case] = [:]
            for (index, target) in targets.enumerated() {
                if index >= Self.readsMax, let record = await group.next() ?? nil {
                    records[record.id] = record
                }
                group.addTask {
                    do { return try await client.cases.get(target.id, options: options) } catch {
                        return nil
                    }
                }
            }
            for await case let record? in group { records[record.id] = record }
            return records
        }
    }
}
