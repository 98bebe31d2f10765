import CaseAPI
import CaseDirectory
import CaseModel
import HTTP2Server
import HTTP2Transport
import Mail
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Implements `casecluster.v1.Visitors`. Anybody may call it, so nothing is written before a
/// request has passed its checks and limits.
struct VisitorService: Sendable {
    static let name = "casecluster.v1.Visitors"
    /// The size limit of a request. It fits the longest text, a JWT and the tokens of files.
    private static let requestBytesMax = CaseLimits.textBytesMax + (64 << 10)
    /// The size limit of a request for public facts. It fits a JWT.
    private static let factsBytesMax = 2 * RequestLimits.valueBytesMax

    let accounts: MailAccounts
    let availability: ChatAvailabilityCache
    /// The memory for first messages while they arrive. Each network address has a share.
    let arrivals = ArrivalBudget(bytesMax: 32 << 20, shareBytes: 2 << 20)

    var context: ServiceContext { accounts.context }

    func register(in router: inout RPCRouter) {
        let (gate, bytesMax) = (router.gate, router.messageBytesMax)
        defer { (router.gate, router.messageBytesMax) = (gate, bytesMax) }
        router.messageBytesMax = Self.requestBytesMax
        context.serveAnybody(&router, VisitorsMethods.send, send)
        context.serveAnybody(&router, VisitorsMethods.end, end)
        router.gate = { admit($0) }
        context.serveAnybody(&router, VisitorsMethods.start, begin)
        context.serveAnybody(&router, VisitorsMethods.prepareUploads, prepareUploads)
        router.messageBytesMax = Self.factsBytesMax
        context.serveAnybody(&router, VisitorsMethods.resume, resume)
        router.gate = nil
        context.serveAnybody(&router, VisitorsMethods.describe, describe)
        context.serveAnybody(&router, VisitorsMethods.buttons, buttons)
    }

    // MARK: Public facts

    @Sendable private func describe(
        _ request: DescribeWidgetRequest,
        _: RPCContext
    ) async throws -> WidgetInfo {
        let (widget, state) = try await withDirectory {
            (try $0.requiredWidget(request.widget), $0)
        }
        let outlook = await availability.availability(for: widget.queue)
        let user =
            request.identity.isEmpty
            ? nil
            : try await withDirectory { try await verify(request.identity, request.widget, $0) }
        let wouldSuspend =
            user == nil && context.visitorLimits.isUsedUp(widget: widget.name, state.settings)
        return .with {
            $0.signedAs = user?.subject ?? ""
            ($0.name, $0.brand, $0.greeting) = (
                widget.name, state.brand, widget.definition.greeting
            )
            ($0.privacyLink, $0.sites) = (widget.definition.privacyLink, widget.definition.sites)
            ($0.company, $0.language) = (state.companyName, state.settings.language)
            $0.repliesNow = outlook.repliesNow && !wouldSuspend
            $0.opensAtMs = outlook.opensAt?.rawValue ?? 0
            $0.email = state.mailSender(for: widget.queue, writtenTo: [])?.address ?? ""
            $0.sendsEmail = state.mailContext != nil && !$0.email.isEmpty
            $0.aiAgent = state.assistantServes(widget.queue) && !wouldSuspend
            $0.hasArticles = state.articleTotals.publicCount > 0
            $0.messageBytesMax = UInt32(state.settings.visitorLineBytes)
        }
    }

    @Sendable private func buttons(_: WidgetButtonsRequest, _: RPCContext) -> WidgetButtons {
        let state = context.system.machine.state
        return .with {
            $0.buttons = state.widgets.map { widget in .with { $0.name = widget.name } }
            $0.brand = state.brand
        }
    }

    // MARK: The first message

    @Sendable
    private func begin(_ request: StartRequest, _ call: RPCContext) async throws -> VisitorReceipt {
        let network = context.callerNetwork(call)
        let first = try await withDirectory { try FirstMessage(request, $0) }
        guard !first.isEmpty else { throw WireError.invalid("text", "is required") }
        let scope = first.scope
        let shard = context.shard(of: scope)
        let created: CaseReceipt
        // Read first: a repeated call must pass no limit, and must not grow the log.
        switch try await context.query(ReadKey(scope), of: shard) {
        case .remembered(.accepted(let receipt)): created = receipt
        case .otherContent: throw WireError(CaseRefusal.keyReused)
        case .remembered, .unknown:
            let uploader = Actor(id: first.visitor, role: .requester)
            let files = try context.files(request.attachments, of: uploader, in: shard)
            let admitted = try await admit(first, files: files, from: network)
            var new = admitted.new
            // The setting `visitor-cases` counts the case itself.
            try context.chargeStorage(bytes: request.encodedBytes.count, to: .stranger(at: network))
            await context.runTriggers(on: &new)
            new.spam = admitted.spam ?? new.spam
            if !request.form {
                let line = new.firstMessage
                let routed = new.priority
                await context.consultAssistant(on: &new, saying: line.text, language: line.language)
                await context.rerunTriggersIfUrgent(on: &new, routed: routed, arrived: admitted.new)
            }
            var command = context.command(
                Self.intake(isForm: request.form, from: network),
                target: nil,
                action: .create(new)
            )
            command.attachments = files
            created = try await context.propose(.onCase(command, scope), to: shard)
                .refusalAsError.get()
        }
        let id = created.id
        var receipt = VisitorReceipt.with { ($0.idText, $0.version) = (id.description, 1) }
        receipt.number = created.number
        if created.status == .deleted { receipt.suspended = try await record(id).isSuspended }
        if !request.form {
            let chat = try await record(id)
            guard chat.chat?.wasGuests != true else { throw WireError.notFound }
            var token = try access(to: chat, for: first.visitor, in: first.widget.name)
            if !chat.isUnverified {
                let end = await accessEnd(for: request)
                token.expiresAt = min(token.expiresAt, end)
            }
            receipt.token = token.text(context.tokenSeal)
            receipt.signedAs = chat.visitor?.signedAs ?? ""
        }
        return receipt
    }

    /// Returns the end of the token for a signed-in customer's first message.
    private func accessEnd(for request: StartRequest) async -> Timestamp {
        let state = context.system.machine.state
        do {
            return try await verify(request.identity, request.widget, state).accessEnd
        } catch {
            // The JWT has expired since the first attempt, whose outcome the caller must still learn.
            return context.clock.now() + .seconds(Int64(SignedIdentity.graceSeconds))
        }
    }

    @Sendable private func prepareUploads(
        _ request: StartRequest,
        _ call: RPCContext
    ) async throws -> UploadPermit {
        let network = context.callerNetwork(call)
        let first = try await withDirectory { try FirstMessage(request, $0) }
        _ = try await admit(first, from: network, isPermit: true)
        let access = SealedToken.uploads(
            of: first.visitor,
            in: first.widget,
            from: context.clock.now()
        )
        return .with { $0.token = access.text(context.tokenSeal) }
    }

    /// Gives a network address the call rate of one requester, which bounds the reads and the
    /// signature checks that it can cause. Runs before the request is read.
    private func admit(_ call: RPCContext) -> RPCRouter.Admission {
        let (network, settings) = (
            context.callerNetwork(call), context.system.machine.state.settings
        )
        let payer = Budget.Payer.stranger(at: network)
        if let wait = context.budgets.calls.charge(1, to: payer, of: settings.requesterRate) {
            let refusal = context.visitorLimits.refusal(for: network, settings)
            return .refused(RPCStatus(refusal ?? .rateLimited(retryAfterMilliseconds: wait)))
        }
        call.countRequest(in: arrivals, for: network)
        return .granted(.anonymous)
    }

    /// Verifies the JWT, and counts the case against the limits. Returns the case, and its mark if
    /// it must begin in the trash.
    private func admit(
        _ first: FirstMessage,
        files: [Attachment] = [],
        from network: String,
        isPermit: Bool = false
    ) async throws -> (new: NewCase, spam: Spam?) {
        let identity =
            first.request.identity.isEmpty
            ? nil
            : try await withDirectory {
                try await verify(first.request.identity, first.request.widget, $0)
            }
        let new = try first.newCase(signed: identity)
        let spam = try await count(
            new,
            files: files,
            as: first.scope,
            from: network,
            isHoneypot: first.request.honeypot,
            isPermit: isPermit
        )
        return (new, spam)
    }

    func verify(
        _ jwt: String,
        _ widget: String,
        _ state: SystemState
    ) async throws -> SignedIdentity {
        let sealed = try state.requiredWidget(widget).signingKey
        let key: String
        do {
            key = try await accounts.open(sealed)
        } catch {
            throw WireError.invalid(
                "identity",
                "can't be checked: no running node has the signing key; an admin can make a new one"
            )
        }
        do throws(RequestError) {
            return try SignedIdentity(jwt, key: key, at: context.clock.now())
        } catch { throw WireError(error) }
    }

    // MARK: Shared

    /// The channel that creates a visitor's case.
    static func intake(isForm: Bool = false, from network: String) -> Actor {
        let name = IdempotencyScope.channelPrefix + (isForm ? "form" : "chat")
        return Actor(id: UserID(name), role: .intake, origin: network)
    }

    /// Returns access to a chat that `visitor` began. Throws `notFound` once that has ended.
    func access(
        to record: CaseRecord,
        for visitor: UserID,
        in widget: String
    ) throws -> SealedToken {
        let state = context.system.machine.state
        let access = SealedToken.chat(record, of: visitor, in: try state.requiredWidget(widget))
        let isOpen = record.isSuspended || CaseMachine.maySee(access.actor(in: state), record)
        guard isOpen, record.isLiveChat, access.expiresAt > context.clock.now() else {
            throw WireError.notFound
        }
        return access
    }

    /// Returns access to another case of the chat that `token` opens. A guest's token leads to no
    /// case that has become a signed-in customer's.
    func access(to record: CaseRecord, after token: SealedToken) throws -> SealedToken {
        guard record.isUnverified || token.requester == record.requester.identity else {
            throw WireError.notFound
        }
        var next = try access(to: record, for: token.holder, in: token.widget)
        // Only a JWT renews a signed-in customer's access.
        if token.requester != nil { next.expiresAt = min(next.expiresAt, token.expiresAt) }
        return next
    }

    func record(_ id: CaseID) async throws -> CaseRecord {
        guard let shard = context.shard(of: id),
            let record = try await context.query(ReadRecord(id), of: shard)
        else { throw WireError.notFound }
        return record
    }

    /// Runs `body` with this node's directory. If that lags and may be why `body` fails, catches
    /// up and runs it once more.
    func withDirectory<Value>(
        _ body: (SystemState) async throws -> Value
    ) async throws -> Value {
        guard context.isDirectoryCurrent else { throw WireError.directoryTooOld }
        do {
            return try await body(context.system.machine.state)
        } catch {
            guard !context.system.isLeader, (error as? WireError)?.mayComeOfAnOldDirectory == true
            else { throw error }
            try await context.catchUpDirectory()
            return try await body(context.system.machine.state)
        }
    }
}
