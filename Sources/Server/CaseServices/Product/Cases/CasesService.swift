import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// `casecluster.v1.Cases`: commands and reads on cases.
struct CasesService: Sendable {
    static let name = "casecluster.v1.Cases"
    /// The maximum number of entries or cases per page, so that a page fits into one message.
    static let pageMax = 500

    let context: ServiceContext
    let assignments: Assignments

    func register(in router: inout RPCRouter) {
        router.unary(CasesMethods.create, calling: create)
        router.unary(CasesMethods.execute, calling: execute)
        router.unary(CasesMethods.view, calling: viewers)
        for query in caseReads { read(query, in: &router) }
    }

    // MARK: Commands

    @Sendable
    private func create(_ request: CreateRequest, _ reply: MessageReply<Receipt>) {
        context.answering(reply) { actor throws(WireError) in
            guard actor.onlyCase == nil else {
                throw .forbidden(actor.role, needs: "a token of your own: this link opens one case")
            }
            let request = try context.masked(request, by: actor)
            let new: NewCase
            do throws(RequestError) {
                new = try request.newCase(by: actor, directory: context.directory)
            } catch { throw WireError(error) }
            let scope = try context.scope(actor, CasesMethods.create.path, request)
            guard request.send || request.cc.isEmpty else {
                throw WireError.invalid("cc", "needs a message that is sent")
            }
            if request.send { try requireOutside([new.requester.email], "requester.email") }
            let copies = try copies(to: request.cc, bcc: request.bcc)
            let shard = context.shard(of: scope)
            try context.follow(shard, reply.context)
            let files = try context.files(request.attachments, of: actor, in: shard)
            try CaseAction.create(new).requireImages(among: files, by: actor)
            guard actor.role != .integration else {
                guard !request.send, request.bcc.isEmpty else {
                    let field = request.send ? "send" : "bcc"
                    throw WireError.invalid(field, "is for staff: create the case, then reply")
                }
                try context.requireReach(of: actor, to: new.queue, isChosen: !request.queue.isEmpty)
                return relay(new, request.chosenValues(by: actor), files, by: actor, scope, reply)
            }
            context.runTriggers(on: new, keeping: request.chosenValues(by: actor), by: actor.id) {
                new,
                _ in
                var command = context.command(actor, target: nil, action: .create(new))
                (command.copies, command.attachments) = (copies, files)
                guard command.mayShowArticleImages else {
                    return create(command, for: new.requester, scope, shard, reply)
                }
                attachImages(to: command, shard, reply) {
                    create($0, for: new.requester, scope, shard, reply)
                }
            }
        }
    }

    /// Creates the case whose first message an integration hands in for the customer.
    private func relay(
        _ new: NewCase,
        _ chosen: ExplicitValues,
        _ files: [Attachment],
        by actor: Actor,
        _ scope: IdempotencyScope,
        _ reply: MessageReply<Receipt>
    ) {
        Task {
            do {
                let received = try await context.receive(new, keeping: chosen, scope)
                var command = context.command(actor, target: nil, action: .create(received))
                command.attachments = files
                create(command, for: new.requester, scope, context.shard(of: scope), reply)
            } catch {
                let error = error as? WireError ?? WireError(ReplicaFailure.outcomeUnknown)
                reply.fail(RPCStatus(error))
            }
        }
    }

    /// Proposes a creation, and then writes the customer's profile if the caller may.
    private func create(
        _ command: CaseCommand,
        for requester: Requester,
        _ scope: IdempotencyScope,
        _ shard: GroupRoute<ShardMachine>,
        _ reply: MessageReply<Receipt>
    ) {
        let customers = CustomerService(context: context)
        guard customers.writesProfile(requester, by: command.actor) else {
            return finish(command, scope, shard, reply)
        }
        propose(command, scope, shard, reply) {
            try await customers.writeProfile(of: requester, scope, by: command.actor)
        }
    }

    /// Proposes a command, and answers once the customer's profile has followed it.
    private func propose(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ shard: GroupRoute<ShardMachine>,
        _ reply: MessageReply<Receipt>,
        then writeProfile: @escaping @Sendable () async throws -> Void
    ) {
        assignments.propose(command, scope: scope, to: shard) { result in
            Task {
                var result = result
                do {
                    if case .success = result { try await writeProfile() }
                } catch {
                    // The command is applied. The client's retry gets its receipt, and ends the work.
                    result = .failure(WireError(ReplicaFailure.outcomeUnknown))
                }
                reply.answer(result, metadata: context.guidance(shard)) {
                    Receipt($0, key: scope.key)
                }
            }
        }
    }

    @Sendable
    func execute(_ request: ExecuteRequest, _ reply: MessageReply<Receipt>) {
        context.answering(reply) { actor throws(WireError) in
            let (id, shard) = try locate(request.caseIDText)
            try context.follow(shard, reply.context)
            let request = try context.masked(request, by: actor)
            let (action, changes) = try context.parse(request, by: actor)
            let digested = request.withoutRedactedWords
            let scope = try context.scope(actor, CasesMethods.execute.path, digested, on: id)
            var command = context.command(
                actor,
                target: id,
                action: action,
                expectedVersion: request.expectedVersion,
                keepsOpen: request.keepOpen
            )
            (command.changes, command.seenVersion) = (changes, request.seenVersion)
            if case .redact(let redact)? = request.action, !redact.words.isEmpty {
                return RedactionService(cases: self).redact(redact.words, command, scope, reply)
            }
            command.copies = try copies(to: request.cc, bcc: request.bcc)
            guard !action.isFromCustomer || request.cc.isEmpty else {
                throw WireError.invalid("cc", "needs a message that is sent")
            }
            command.copies.removed = request.removeCc
            if actor.role.isStaff {
                command.articles = request.articles.map(context.titled)
                command.handOver = request.handOver
            }
            command.copies.isExact = request.replaceCc
            if case .forward(let address, _, _) = action,
                context.system.machine.state.isOwn(address: address)
            {
                throw WireError.invalid(
                    "forward.to",
                    "is an address of the help desk: transfer the case"
                )
            }
            if actor.isVisitor, case .update(let update) = action {
                try requireOutside([update.requesterEmail ?? ""], "update.requester_email")
            }
            if case .markSender(let sender) = action { try check(sender) }
            if case .assignToMe(let take)? = request.action, !take.from.isEmpty {
                // `isThere: true` is a placeholder. The coordinator replaces it with the case
                // assignee's actual presence.
                let assignee = AssigneeInfo(id: UserID(take.from), isThere: true)
                command.assignment = AssignmentContext(assignee: assignee)
            }
            command.attachments = try context.files(request.attachments, of: actor, in: shard)
            try action.requireImages(among: command.attachments, by: actor)
            if actor.isVisitor { try context.admitVisitors(&command) }
            if command.mayShowArticleImages {
                return attachImages(to: command, shard, reply) { command in
                    guard case .macro(let macro)? = request.action else {
                        return finish(command, scope, shard, reply)
                    }
                    finish(macro, as: command, scope, shard, reply)
                }
            }
            if case .macro(let macro)? = request.action {
                return finish(macro, as: command, scope, shard, reply)
            }
            guard actor.isVisitor, action.name == .reply else {
                return finish(command, scope, shard, reply)
            }
            finish(line: command, of: id, scope, shard, reply)
        }
    }

    private func attachImages(
        to command: CaseCommand,
        _ shard: GroupRoute<ShardMachine>,
        _ reply: MessageReply<Receipt>,
        then send: @escaping @Sendable (CaseCommand) -> Void
    ) {
        Task {
            do {
                send(try await context.attachingArticleImages(to: command, in: shard))
            } catch { reply.fail(RPCStatus(outcomeOf: error)) }
        }
    }

    /// Fills in a macro's placeholders and proposes it. The key's digest is that of the request, so a
    /// retry gets its result even if the customer has another name by then.
    private func finish(
        _ macro: MacroAction,
        as command: CaseCommand,
        _ scope: IdempotencyScope,
        _ shard: GroupRoute<ShardMachine>,
        _ reply: MessageReply<Receipt>
    ) {
        Task {
            do {
                let filled = try await context.fillingPlaceholders(of: command)
                assignments.propose(filled, scope: scope, to: shard) { result in
                    let named = result.mapError {
                        $0.namingSavedPart(of: macro).namingVersion(of: filled)
                    }
                    reply.answer(named, metadata: context.guidance(shard)) {
                        Receipt($0, key: scope.key)
                    }
                }
            } catch { reply.fail(RPCStatus(outcomeOf: error)) }
        }
    }

    /// Lets the triggers read a visitor's reply, as `Visitors/Send` does.
    private func finish(
        line command: CaseCommand,
        of id: CaseID,
        _ scope: IdempotencyScope,
        _ shard: GroupRoute<ShardMachine>,
        _ reply: MessageReply<Receipt>
    ) {
        Task {
            do {
                var routed = command
                if let record = try await context.query(ReadRecord(id), of: shard) {
                    routed = try await context.runningTriggers(on: command, in: record)
                }
                finish(routed, scope, shard, reply)
            } catch { reply.fail(RPCStatus(outcomeOf: error)) }
        }
    }

    private func copies(to copyTo: [String], bcc: [String]) throws(WireError) -> CopyChoice {
        for (field, addresses) in [("cc", copyTo), ("bcc", bcc)] {
            for (position, address) in addresses.enumerated() {
                try requireOutside([address], "\(field)[\(position)]")
            }
        }
        return CopyChoice(added: copyTo, blind: bcc)
    }

    /// Refuses the help desk's own addresses as recipients: the email would come back as a case.
    private func requireOutside(_ addresses: [String], _ field: String) throws(WireError) {
        let state = context.system.machine.state
        for address in addresses where state.isOwn(address: address) {
            throw .invalid(field, "\(address) is an address of the help desk")
        }
    }

    /// Checks that the address in a `mark_sender` request does not belong to the help desk or to a
    /// registered customer. A shard cannot check this, because it does not have the user directory.
    private func check(_ sender: Sender) throws(WireError) {
        let state = context.system.machine.state
        guard sender.kind == .other || !state.isOwn(address: sender.email) else {
            throw .invalid("mark_sender.email", "is an address of the help desk")
        }
        guard sender.kind == .customer, let holder = state.requester(forAddress: sender.email),
            state.user(holder) != nil
        else { return }
        throw WireError(
            code: WireError.Code.alreadyExists,
            kind: .otherCustomer,
            field: "mark_sender.email",
            message:
                "the address belongs to the customer \(holder): an admin can move it with casectl requester set"
        )
    }

    private func finish(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        _ shard: GroupRoute<ShardMachine>,
        _ reply: MessageReply<Receipt>
    ) {
        @Sendable func answer(_ result: Result<CaseReceipt, WireError>) {
            let named = result.mapError { $0.namingVersion(of: command) }
            reply.answer(named, metadata: context.guidance(shard)) {
                Receipt($0, key: scope.key)
            }
        }
        if let merger = CaseMerger(command, scope) { return context.run(merger, reply: answer) }
        if case .update(let update) = command.action, command.actor.role.keepsProfiles,
            update.requesterEmail != nil || update.requesterPhone != nil, let id = command.target
        {
            return propose(command, scope, shard, reply) { [context] in
                try await CustomerService(context: context)
                    .joinContacts(of: id, after: update, scope, by: command.actor)
            }
        }
        if [.delete, .erase].contains(command.action.name) {
            return context.remove(command, scope, in: shard, reply: answer)
        }
        if [.markSpam, .restore].contains(command.action.name) {
            return context.detached { (result: Result<Receipt, WireError>) in
                reply.answer(result, metadata: context.guidance(shard)) { $0 }
            } _: {
                try await command.action.name == .markSpam
                    ? context.markSpam(command, scope, in: shard)
                    : context.restore(command, scope, in: shard)
            }
        }
        assignments.propose(command, scope: scope, to: shard) { result in
            guard case .failure(let error) = result,
                command.actor.role == .requester || command.action.isFromCustomer,
                error.detail.kind == ErrorKind.wrongStatus.rawValue
            else { return answer(result) }
            context.passOn(command, scope, refused: error, reply: answer)
        }
    }

    /// Records that the caller is viewing a case, and returns the other viewers. Only staff with
    /// access to the case may call it.
    @Sendable
    private func viewers(_ request: GetRequest, _ reply: MessageReply<Viewers>) {
        context.answering(reply) { actor throws(WireError) in
            guard actor.role.isStaff else { throw .forbidden(actor.role, needs: "staff") }
            let (id, shard) = try locate(request.caseIDText)
            let query = GetCase(caller: actor, id: id, request: request)
            context.query(query, of: shard, for: reply.context) { found in
                if case .failure(let error) = found { return reply.fail(RPCStatus(error)) }
                assignments.viewers(actor.id, at: id) { others in
                    reply.answer(others) { others in
                        .with { $0.names = others.names.map(\.rawValue) }
                    }
                }
            }
        }
    }

    // MARK: Shared

    /// Parses a case ID and finds its shard. Throws `notFound` if the shard does not exist.
    func locate(_ text: String) throws(WireError) -> (CaseID, GroupRoute<ShardMachine>) {
        let id: CaseID
        do throws(RequestError) {
            id = try CaseID(field: "case_id", text)
        } catch { throw WireError(error) }
        guard let shard = context.shard(of: id) else { throw .notFound }
        return (id, shard)
    }

    /// Rejects admins, who manage the cluster but cannot see cases. An explicit error is clearer
    /// than "no such case" or an empty list.
    static func requireReader(_ actor: Actor) throws(WireError) {
        guard actor.role != .admin else {
            throw .forbidden(actor.role, needs: "a requester's or staff's token")
        }
    }

    /// Registers the RPC method for a single-case query.
    private func read<Query: CaseRead>(
        _ query: Query.Type,
        in router: inout RPCRouter
    ) {
        router.unary(Query.method, calling: handler(query))
    }

    /// Reads the case that stands for `id`, if a restore has undone that one.
    private func readSuccessor<Request: CaseRequest, Answer>(
        of id: CaseID,
        _ request: Request,
        _ reply: MessageReply<Answer>,
        or missing: WireError,
        _ read: @escaping @Sendable (Request, MessageReply<Answer>) -> Void
    ) {
        Task {
            do {
                guard let now = try await context.find(.successor, of: "\(id)") else {
                    throw missing
                }
                var request = request
                request.caseIDText = "\(now)"
                read(request, reply)
            } catch { reply.fail(RPCStatus(outcomeOf: error)) }
        }
    }

    func handler<Query: CaseRead>(
        _ query: Query.Type
    ) -> @Sendable (Query.Request, MessageReply<Query.Answer>) -> Void {
        { request, reply in
            context.answering(reply) { actor throws(WireError) in
                try Self.requireReader(actor)
                let (id, shard) = try locate(request.caseIDText)
                let consistency = context.consistency(reply.context, [shard])
                if case .linearizable = consistency { try context.follow(shard, reply.context) }
                let query = Query(caller: actor, id: id, request: request)
                context.query(query, of: shard, consistency, for: reply.context) { result in
                    if case .failure(let error) = result, error.code == WireError.Code.notFound,
                        actor.role.speaksForCompany, context.system.machine.state.restoration != nil
                    {
                        return readSuccessor(of: id, request, reply, or: error, handler(Query.self))
                    }
                    let guidance = context.guidance(shard).merging(consistency.guidance)
                    switch result {
                    case .failure(let error): reply.fail(RPCStatus(error))
                    case .success(let answer):
                        complete(Query.self, answer, for: actor, reply, guidance)
                    }
                }
            }
        }
    }

    /// Adds the parts that the case's shard does not have, and responds.
    private func complete<Query: CaseRead>(
        _ query: Query.Type,
        _ answer: Query.Answer,
        for actor: Actor,
        _ reply: MessageReply<Query.Answer>,
        _ guidance: RPCMetadata
    ) {
        var response = answer
        Query.finish(&response, for: actor.role, context)
        if actor.role != .requester { Query.add(context.hints, to: &response) }
        let others = Query.otherCases(in: response)
        let isCustomer = actor.role == .requester && !actor.isVisitor
        let merged = isCustomer ? Query.mergedCase(in: response) : nil
        guard !others.isEmpty || merged != nil else {
            return reply.complete(response, metadata: guidance)
        }
        let unnumbered = response
        Task {
            var numbered = unnumbered
            Query.add(numbers: await context.numbers(of: others), to: &numbered)
            if let merged, let link = await context.onwardLink(from: merged, for: actor) {
                Query.add(onward: link, to: &numbered)
            }
            reply.complete(numbered, metadata: guidance)
        }
    }
}
