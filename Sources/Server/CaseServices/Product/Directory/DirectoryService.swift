import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import ShardRuntime

/// Implements `casecluster.v1.Directory`, which manages principals, teams, queues and tokens. Every
/// change is a system group command.
struct DirectoryService: Sendable {
    static let name = "casecluster.v1.Directory"
    /// The default number of entries per page.
    static let pageSizeDefault = 100
    /// The maximum number of entries per page.
    static let pageSizeMax = 500
    /// The default lifetime of a single-use sign-in token.
    private static let signInLifetime = "7d"

    let context: ServiceContext
    let assignments: Assignments

    func register(in router: inout RPCRouter) {
        unary(&router, DirectoryMethods.putPrincipal, putPrincipal)
        unary(&router, DirectoryMethods.removePrincipal) { request throws(WireError) in
            .removePrincipal(PrincipalID(try named(request.name, "name")))
        }
        unary(&router, DirectoryMethods.putTeam) { request throws(WireError) in
            guard request.team != .init() else { throw WireError.invalid("team", "is required") }
            return .putTeam(
                Team(
                    id: TeamID(try named(request.team.name, "team.name")),
                    title: request.team.displayName
                )
            )
        }
        unary(&router, DirectoryMethods.putReply) { request throws(WireError) in
            guard request.reply != .init() else { throw WireError.invalid("reply", "is required") }
            return .putReply(CannedReply(name: request.reply.name, text: request.reply.text))
        }
        unary(&router, DirectoryMethods.removeTeam) { request throws(WireError) in
            .removeTeam(TeamID(try named(request.name, "name")))
        }
        context.serve(&router, DirectoryMethods.putQueue, putQueue)
        context.serve(&router, DirectoryMethods.removeQueue, removeQueue)
        unary(&router, DirectoryMethods.revokeToken) { request throws(WireError) in
            .revokeToken(try named(request.name, "name"))
        }
        context.change(&router, DirectoryMethods.setPresence, setPresence)
        context.change(&router, DirectoryMethods.issueToken, issueToken)
        router.unary(DirectoryMethods.here) { [context] request, reply in
            context.answering(reply) { actor throws(WireError) in
                guard actor.role.isStaff else { throw .forbidden(actor.role, needs: "staff") }
                do throws(RequestError) {
                    let isTyping = !request.caseID.isEmpty
                    let id = isTyping ? try CaseID(field: "case_id", request.caseID) : nil
                    context.presence.acted(actor, on: id)
                } catch { throw WireError(error) }
                reply.complete(PBHereResponse())
            }
        }
        router.unary(DirectoryMethods.signIn, calling: signIn)
        router.unary(DirectoryMethods.signOut, calling: signOut)
        router.unary(DirectoryMethods.me) { [context] _, reply in
            context.answering(reply) { actor throws(WireError) in
                let state = context.system.machine.version.state
                guard let only = actor.onlyCase else {
                    guard let me = state.principal(actor.id) else { throw .unauthenticated }
                    var answer = PBPrincipal(me, state, context.presence)
                    answer.centre = state.settings.centreName
                    answer.restoreStage = state.restoreStage
                    if me.role != .requester { answer.problems = context.problems }
                    answer.draftKey = .init(context.seal.draftKey(of: me.id))
                    return reply.complete(answer)
                }
                reply.complete(
                    PBPrincipal.with {
                        $0.name = actor.id.rawValue
                        $0.role = .requester
                        $0.onlyCase = only.description
                        // A session opened through a link in a mail gets its own key for encrypting
                        // drafts. It cannot decrypt the drafts of the customer's regular sessions.
                        let reader = PrincipalID("\(actor.id.rawValue) \(only)")
                        $0.draftKey = .init(context.seal.draftKey(of: reader))
                        $0.centre = state.settings.centreName
                    }
                )
            }
        }
        router.unary(DirectoryMethods.board) { _, reply in
            context.answering(reply) { actor throws(WireError) in
                guard actor.role.isStaff || actor.role == .admin || actor.role == .reviewer else {
                    throw .forbidden(actor.role, needs: "staff, or an admin")
                }
                assignments.board { reply.answer($0) { PBBoardResponse($0) } }
            }
        }
        list(&router, DirectoryMethods.listPrincipals, principals)
        list(&router, DirectoryMethods.listTeams) { state, page, _ in
            page.cut(state.teams, into: \.teams, name: { $0.id.rawValue }, PBTeam.init)
        }
        list(&router, DirectoryMethods.listQueues) { state, page, _ in
            page.cut(state.queues, into: \.queues, name: { $0.id.rawValue }) {
                PBQueue($0, under: state.clusterVersion)
            }
        }
        list(&router, DirectoryMethods.listReplies) { state, page, _ in
            page.cut(state.replies, into: \.replies, name: { $0.name }, PBReply.init)
        }
        list(&router, DirectoryMethods.listTokens) { state, page, _ in
            page.cut(state.tokens, into: \.tokens, name: { $0.id }, PBToken.init)
        }
    }

    // MARK: Changes

    /// A page of people. Only managers see customers and contact details.
    @Sendable func principals(
        _ state: SystemState,
        _ page: Page,
        isManager: Bool
    ) -> PBListPrincipalsResponse {
        let known =
            isManager
            ? state.principals : state.principals.filter(\.role.isStaff).map(\.asColleague)
        return page.cut(known, into: \.principals, name: { $0.id.rawValue }) {
            PBPrincipal($0, state, context.presence)
        }
    }

    /// Registers a method that turns its request into one system command.
    private func unary<Request: KeyedRequest>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, PBDirectoryReceipt>,
        _ command: @escaping @Sendable (Request) throws(WireError) -> SystemCommand
    ) {
        context.change(&router, method) { request, _ throws(WireError) in
            SystemChange(command: try command(request), answer: PBDirectoryReceipt.init)
        }
    }

    private func putPrincipal(_ request: PBPutPrincipalRequest) throws(WireError) -> SystemCommand {
        let found = request.principal
        guard found != .init() else { throw .invalid("principal", "is required") }
        guard let role = found.role else { throw .invalid("principal.role", "is required") }
        var contacts: [String] = []
        for (position, address) in found.addresses.enumerated() {
            guard let uri = ContactURI.mail(address) else {
                throw WireError.invalid("principal.addresses[\(position)]", "is not a mail address")
            }
            contacts.append(uri)
        }
        for (position, phone) in found.phones.enumerated() {
            guard let uri = ContactURI.phone(phone, countryCode: countryCode) else {
                throw WireError.invalid(
                    "principal.phones[\(position)]",
                    "is not a telephone number (a national one needs the setting country-code)"
                )
            }
            contacts.append(uri)
        }
        return .putPrincipal(
            DirectoryEntry(
                id: PrincipalID(try named(found.name, "principal.name")),
                role: role,
                title: found.displayName,
                teams: found.teams.map { TeamID($0) },
                queues: found.queues.map { QueueID($0) },
                contacts: contacts,
                skills: found.skills,
                caseMaximum: found.maximum
            )
        )
    }

    private var countryCode: String { context.system.machine.state.settings.countryCode }

    private func command(_ request: PBPutQueueRequest) throws(WireError) -> SystemCommand {
        guard request.queue != .init() else { throw WireError.invalid("queue", "is required") }
        let found = request.queue
        var recipients: [String] = []
        for (position, address) in found.addresses.enumerated() {
            guard let uri = ContactURI.normalized(address, countryCode: countryCode) else {
                throw WireError.invalid(
                    "queue.addresses[\(position)]",
                    "is not a mail address, telephone number or widget:NAME"
                )
            }
            recipients.append(uri)
        }
        let offerTime =
            found.offerTime.isEmpty ? SystemLimits.offerTimeDefault : TimeSpan(found.offerTime)
        guard let offerTime else {
            throw WireError.invalid("queue.offer_time", "must be like 30s or 10m")
        }
        let absentTime =
            found.absentTime.isEmpty ? SystemLimits.absentTimeDefault : TimeSpan(found.absentTime)
        guard let absentTime else {
            throw WireError.invalid("queue.absent_time", "must be like 30m or 2h")
        }
        return .putQueue(
            WorkQueue(
                id: QueueID(try named(found.name, "queue.name")),
                title: found.displayName,
                team: TeamID(try named(found.team, "queue.team")),
                recipients: recipients,
                requiredSkills: found.skills,
                commentPends: found.commentPends,
                aiSendsUnseen: found.aiSendsUnseen,
                isAIFirst: found.aiFirst,
                offerTime: offerTime,
                acknowledges: found.acknowledges,
                signature: found.signature,
                service: try service(found),
                absentTime: absentTime,
                helpers: found.helpers.map { PrincipalID($0) }
            )
        )
    }

    /// Parses a queue's service levels and opening hours. The result includes a copy of the time
    /// zone's UTC offsets.
    private func service(_ queue: PBQueue) throws(WireError) -> QueueService {
        var levels: [ServiceLevel] = []
        for (position, text) in queue.serviceLevels.enumerated() {
            let field = "queue.service_levels[\(position)]"
            guard let level = ServiceLevel(text) else {
                let reason = """
                    takes first-answer, next-answer or solution and a time, such as \
                    'urgent first-answer 30m'
                    """
                throw WireError.invalid(field, reason)
            }
            guard
                !levels.contains(where: {
                    ($0.promise, $0.priority) == (level.promise, level.priority)
                })
            else { throw WireError.invalid(field, "is given twice") }
            levels.append(level)
        }
        // Store the zone explicitly, so that a later change of the cluster's zone does not move
        // deadlines.
        let hasTimes = !queue.hours.isEmpty || !queue.holidays.isEmpty
        let zone =
            hasTimes && queue.zone.isEmpty
            ? context.system.machine.state.settings.zone : queue.zone
        let rules = ZoneFiles.rules(named: zone)
        guard rules != nil || zone.isEmpty else {
            throw WireError.invalid(
                "queue.zone",
                "this node's zone database does not have it: write it as Europe/Stockholm"
            )
        }
        let silence = try silence(queue)
        do throws(SystemRefusal) {
            let hours = try OpeningHours(
                queue.hours,
                holidays: queue.holidays,
                zone: zone,
                rules ?? .utc,
                now: context.clock.now()
            )
            return QueueService(
                levels: levels,
                hours: hours,
                callsForHelp: queue.callsForHelp,
                silence: silence
            )
        } catch { throw WireError(error) }
    }

    /// Parses a queue's rule for customers who do not reply.
    private func silence(_ queue: PBQueue) throws(WireError) -> SilenceRule {
        guard !queue.silenceSolves || context.clusterVersion < 5 else {
            throw WireError.invalid(
                "queue.silence_solves",
                "was withdrawn: a person resolves a case"
            )
        }
        let usual = SilenceRule()
        func time(_ text: String, _ field: String) throws(WireError) -> TimeSpan {
            guard let time = TimeSpan(text) else {
                throw WireError.invalid(field, "must be like 3d or 12h")
            }
            return time
        }
        var remindsAfter = usual.remindsAfter
        if queue.remindAfter == PBQueue.never {
            remindsAfter = nil
        } else if !queue.remindAfter.isEmpty {
            remindsAfter = try time(queue.remindAfter, "queue.remind_after")
        }
        let endsAfter = queue.silenceAfter.isEmpty ? "\(usual.endsAfter)" : queue.silenceAfter
        return SilenceRule(
            remindsAfter: remindsAfter,
            reminder: queue.reminder,
            endsAfter: try time(endsAfter, "queue.silence_after"),
            solves: queue.silenceSolves,
            farewell: queue.silenceMessage
        )
    }

    /// How long a queue stays closed to new cases if its removal is never completed.
    private static let removalTime = TimeSpan.seconds(60)

    /// Adds or replaces a queue.
    @Sendable
    private func putQueue(
        _ request: PBPutQueueRequest,
        _ actor: Actor
    ) async throws -> PBDirectoryReceipt {
        let command = try self.command(request)
        let id = QueueID(request.queue.name)
        let known = context.system.machine.state.queue(id)
        let receipt = try await carryOut(
            command,
            request,
            by: actor,
            method: DirectoryMethods.putQueue.path
        )
        if case .putQueue(let queue) = command { await tellShards(of: queue, before: known) }
        return receipt
    }

    /// Sends an added or changed queue to the shards. For a new queue, also tells the shards to
    /// accept its cases. They may still be refusing them if a queue of the same name was recently
    /// removed.
    func tellShards(of queue: WorkQueue, before: WorkQueue?) async {
        if before == nil { await reopen(queue.id) }
        if before?.service != queue.service || before?.team != queue.team {
            await ServiceRules.tellAll(context)
        }
    }

    /// Closes the queue to new cases in all shards. Then removes it if it has no active cases, or
    /// reopens it otherwise.
    @Sendable
    private func removeQueue(
        _ request: PBNameRequest,
        _ actor: Actor
    ) async throws -> PBDirectoryReceipt {
        let id = QueueID(try named(request.name, "name"))
        let command = SystemCommand.removeQueue(id)
        if let refusal = context.system.machine.state.refusal(of: command, by: actor.id) {
            throw WireError(refusal)
        }
        do {
            let count = try await close(id, until: context.clock.now() + Self.removalTime)
            guard count == 0 else {
                let cases = count == 1 ? "a case that has" : "\(count) cases that have"
                throw WireError(
                    .inUse(field: "queue", id: "queue \(id)", by: "\(cases) not ended")
                )
            }
        } catch {
            await reopen(id)
            throw error
        }
        do {
            return try await carryOut(
                command,
                request,
                by: actor,
                method: DirectoryMethods.removeQueue.path
            )
        } catch let error as WireError
            where !error.detail.outcomeUnknown && error.code != WireError.Code.notFound
        {
            // This error proves that the queue still exists, so let it accept cases again. After
            // errors not caught here, the queue stays closed until `removalTime` expires.
            await reopen(id)
            throw error
        }
    }

    /// Proposes a system command and waits for its receipt.
    private func carryOut(
        _ command: SystemCommand,
        _ request: some KeyedRequest,
        by actor: Actor,
        method: String
    ) async throws -> PBDirectoryReceipt {
        let scope = try context.scope(actor, method, request)
        let receipt = try await withCheckedThrowingContinuation { waiter in
            context.proposeSystem(
                command,
                by: actor,
                scope: scope,
                condition: request.condition
            ) { waiter.resume(with: $0) }
        }
        return PBDirectoryReceipt(receipt)
    }

    /// Makes all shards accept cases for the queue again.
    private func reopen(_ queue: QueueID) async {
        do {
            _ = try await close(queue, until: nil)
        } catch {
            // Ignore the error: shards reopen the queue by themselves after `removalTime`.
        }
    }

    /// Makes all shards refuse new cases for the queue until the given time. Nil reopens the queue.
    /// - Returns: the number of cases in the queue that have not ended.
    private func close(_ queue: QueueID, until: Timestamp?) async throws -> UInt64 {
        try await withThrowingTaskGroup(of: UInt64.self) { [context] group in
            for shard in context.shards {
                group.addTask {
                    let outcome = try await context.propose(
                        .closeQueue(queue, until: until),
                        to: shard
                    )
                    return UInt64(try outcome.refusalAsError.get().liveCases)
                }
            }
            return try await group.reduce(0, +)
        }
    }

    @Sendable
    private func setPresence(
        _ request: PBSetPresenceRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<PBDirectoryReceipt> {
        guard let presence = request.presence else {
            throw WireError.invalid("presence", "must be available, away or offline")
        }
        let isMe = request.name.isEmpty || request.name == "me"
        let id = isMe ? actor.id : PrincipalID(request.name)
        if id == actor.id && presence == .offline {
            context.presence.left(id)
        } else {
            context.presence.acted(actor)
        }
        return SystemChange(
            command: .setPresence(id, presence),
            answer: PBDirectoryReceipt.init
        )
    }

    @Sendable
    private func issueToken(
        _ request: PBIssueTokenRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<PBIssueTokenResponse> {
        let secret = TokenSecret.make()
        let token = NewToken(
            id: TokenSecret.makeID(),
            secretHash: secret.hash,
            principal: PrincipalID(try named(request.principal, "principal")),
            expiresAt: try expiry(
                request.signsInOnce && request.lifetime.isEmpty
                    ? Self.signInLifetime : request.lifetime
            ),
            kind: request.signsInOnce ? .signIn : .access
        )
        return SystemChange(command: .issueToken(token)) { [context] receipt in
            PBIssueTokenResponse.with {
                $0.tokenID = receipt.subject
                // A retried request gets the ID of the token that was already issued. It gets no
                // secret, because secrets are not stored.
                $0.secret = receipt.subject == token.id ? secret.text : ""
                $0.expiresAt = context.expiry(ofToken: receipt.subject)?.rawValue ?? 0
            }
        }
    }

    private func expiry(_ lifetime: String) throws(WireError) -> Timestamp? {
        guard !lifetime.isEmpty else { return nil }
        guard let span = TimeSpan(lifetime), span.milliseconds > 0 else {
            throw WireError.invalid("lifetime", "must be like 30d, 12h or 10m")
        }
        return context.clock.now() + span
    }

    // MARK: Lists

    private func list<Response: DirectoryPage>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<PBListDirectoryRequest, Response>,
        _ build: @escaping @Sendable (SystemState, Page, _ isManager: Bool) -> Response
    ) {
        // All staff may list the directory, in order to choose where to transfer a case. Only
        // admins and supervisors may see tokens and other people's addresses.
        let isForStaff = method.path != DirectoryMethods.listTokens.path
        context.lookUp(&router, method) { request, actor throws(WireError) in
            let isManager = actor.role == .admin || actor.role == .supervisor
            guard isManager || isForStaff && (actor.role.isStaff || actor.role == .reviewer) else {
                throw WireError.forbidden(actor.role, needs: "an admin or a supervisor")
            }
            let page = try Page(after: request.after, size: request.pageSize)
            return { state in
                var response = build(state, page, isManager)
                response.directoryVersion = state.directoryVersion
                return response
            }
        }
    }

    /// The pagination parameters of a directory list.
    struct Page: Sendable {
        let after: String
        let size: Int

        init(after: String, size: UInt32) throws(WireError) {
            guard size <= DirectoryService.pageSizeMax else {
                throw WireError.invalid(
                    "page_size",
                    "must be at most \(DirectoryService.pageSizeMax)"
                )
            }
            self.after = after
            self.size = size == 0 ? DirectoryService.pageSizeDefault : Int(size)
        }

        /// Builds a response with this page's items, converted by `render`. Sets `more` if further
        /// items follow.
        func cut<Item, Entry: CallMessage, Response: DirectoryPage>(
            _ items: [Item],
            into entries: WritableKeyPath<Response, [Entry]>,
            name: (Item) -> String,
            _ render: (Item) -> Entry
        ) -> Response {
            let rest =
                after.isEmpty
                ? items[...]
                : items.drop { !after.utf8.lexicographicallyPrecedes(name($0).utf8) }
            var budget = PageBudget(itemsMax: size)
            var response = Response()
            for item in rest {
                let entry = render(item)
                guard budget.take(entry.encodedBytes.count) else {
                    response.more = true
                    break
                }
                response[keyPath: entries].append(entry)
            }
            return response
        }

    }
}

extension PBDirectoryReceipt {
    init(_ receipt: SystemReceipt) {
        self.init()
        directoryVersion = receipt.directoryVersion
    }
}

extension DirectoryEntry {
    /// The entry without its contact details, as shown to other staff.
    fileprivate var asColleague: DirectoryEntry {
        var entry = self
        entry.contacts = []
        return entry
    }
}

extension ServiceContext {
    /// Looks up a token's expiry time in the directory.
    fileprivate func expiry(ofToken id: String) -> Timestamp? {
        system.machine.state.tokens.first { $0.id == id }?.expiresAt
    }
}

/// Returns `text`, or throws if this required field is empty.
private func named(_ text: String, _ field: String) throws(WireError) -> String {
    guard !text.isEmpty else { throw WireError.invalid(field, "is required") }
    return text
}
