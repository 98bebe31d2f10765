import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import RPC
import RPCServer
import ShardRuntime

// A chat belongs to a person. They find it again with the site's JWT, or as a guest with its key,
// until they end it.
extension VisitorService {
    /// The number of a customer's most recently changed chats that each shard is asked for.
    private static let candidatesMax = 10

    @Sendable
    func resume(_ request: ResumeChatRequest, _ call: RPCContext) async throws -> VisitorReceipt {
        let widget = try await withDirectory { try $0.requiredWidget(request.widget) }
        var chat = try await namedChat(request, in: widget)
        var receipt = VisitorReceipt()
        var end = Timestamp.distantFuture
        if !request.identity.isEmpty {
            let user = try await withDirectory {
                try await verify(request.identity, request.widget, $0)
            }
            try user.check(context.system.machine.state)
            if let named = chat {
                chat = try await signIn(named, as: user, from: context.callerNetwork(call))
            }
            if chat?.isOpenChat != true { chat = try await latest(of: user, in: widget) ?? chat }
            (receipt.signedAs, end) = (user.subject, user.accessEnd)
        } else if chat?.isUnverified == false {
            chat = nil
        }
        guard let chat, let holder = chat.chat?.holder else { return receipt }
        var token = try access(to: chat, for: holder, in: widget.name)
        token.expiresAt = min(token.expiresAt, end)
        receipt.token = token.text(context.tokenSeal)
        (receipt.idText, receipt.version) = (chat.id.description, chat.version)
        (receipt.number, receipt.suspended) = (chat.number, chat.isSuspended)
        return receipt
    }

    /// Returns the chat that the request names, if it goes on. A guest's needs its key. The caller
    /// must check a signed-in customer's against the JWT.
    private func namedChat(
        _ request: ResumeChatRequest,
        in widget: WidgetRecord
    ) async throws -> CaseRecord? {
        guard let id = CaseID(request.guestCase), let shard = context.shard(of: id),
            let found = try await context.query(ReadRecord(id), of: shard),
            !found.isUnverified || found.chat?.holder == widget.holder(ofKey: request.guestKey),
            goesOn(found, in: widget)
        else { return nil }
        return found
    }

    /// Makes a guest's chat the customer's if the rules allow it. Returns it if it then is theirs.
    private func signIn(
        _ chat: CaseRecord,
        as user: SignedIdentity,
        from network: String
    ) async throws -> CaseRecord? {
        let state = context.system.machine.state
        var chat = chat
        if !chat.isSuspended, chat.maySignIn(address: user.email, at: context.clock.now()),
            let holder = chat.chat?.holder, let widget = chat.chat?.widget
        {
            let action = CaseAction.signIn(
                subject: user.subject,
                name: user.shownName(state),
                email: user.email
            )
            let token = try access(to: chat, for: holder, in: widget)
            try await propose(action, on: chat, with: token, from: network)
            chat = try await record(chat.id)
        }
        return chat.isChat(of: user) && chat.isLiveChat ? chat : nil
    }

    /// Returns the customer's chat with the latest message, among those that are not closed.
    private func latest(
        of user: SignedIdentity,
        in widget: WidgetRecord
    ) async throws -> CaseRecord? {
        guard let contact = ContactURI.mail(user.email) else { return nil }
        var query = CaseQuery(scope: nil)
        query.requesters = [UserID(contact)]
        let known = context.system.machine.state.requester(forAddress: user.email)
        if let known, !query.requesters.contains(known) {
            query.requesters.append(known)
        }
        query.statuses = CaseStatus.allCases.filter { $0.isLive || $0 == .resolved }
        query.channel = .chat
        query.sort = .updatedDescending
        query.limit = Self.candidatesMax
        let pages: [CasePage] = try await context.queryAll(ListCases(query))
        let chats = pages.flatMap(\.records).filter {
            $0.isChat(of: user) && goesOn($0, in: widget)
        }
        return chats.max { $0.lastLineAt < $1.lastLineAt }
    }

    /// Whether a token for the chat would open it.
    private func goesOn(_ chat: CaseRecord, in widget: WidgetRecord) -> Bool {
        guard let live = chat.chat, chat.isLiveChat, live.widget == widget.name,
            let holder = live.holder, !chat.isWithdrawn, chat.status != .deleted || chat.isSuspended
        else { return false }
        return SealedToken.chat(chat, of: holder, in: widget).expiresAt > context.clock.now()
    }

    // MARK: The end

    @Sendable
    func end(_: EndChatRequest, _ call: RPCContext) async throws -> EndChatResponse {
        let caller = try await context.authenticated(call, asAdmin: false)
        guard let token = context.sealedToken(in: call.metadata["authorization"] ?? ""),
            token.kind == .visitor, let own = token.caseID
        else { throw WireError.forbidden(caller.role, needs: "a visitor's token") }
        let widget = try context.system.machine.state.requiredWidget(token.widget)
        // Another device may show an earlier or a later case of the same conversation.
        var chain: [CaseRecord] = []
        var waiting = [own]
        while chain.count < Self.followUpsMax, let id = waiting.popLast() {
            guard !chain.contains(where: { $0.id == id }), let shard = context.shard(of: id),
                let chat = try await context.query(ReadRecord(id), of: shard),
                chat.chat?.holder == token.holder, goesOn(chat, in: widget),
                chat.isUnverified || token.requester == chat.requester.identity
            else { continue }
            chain.append(chat)
            let links = chat.links.filter { $0.kind == .followUpOf || $0.kind == .followedUpBy }
            waiting += links.map(\.other)
        }
        // The token's own case comes last, so that a repeated call finds the rest.
        for chat in chain.reversed() {
            let opening = try access(to: chat, after: token)
            try await propose(.endChat, on: chat, with: opening, from: caller.origin)
        }
        return EndChatResponse()
    }

    /// Proposes an action that the record allows, and that a chat takes only once. A refusal
    /// therefore means that another request came first, which the caller sees in the next record.
    private func propose(
        _ action: CaseAction,
        on chat: CaseRecord,
        with token: SealedToken,
        from network: String
    ) async throws {
        guard let shard = context.shard(of: chat.id) else { throw WireError.notFound }
        var actor = token.actor(in: context.system.machine.state)
        actor.origin = network
        let scope = IdempotencyScope(
            user: token.holder,
            method: action.name.label,
            key: Hex.encode(ServiceContext.randomBytes(16)),
            requestHash: .zero
        )
        let command = context.command(actor, target: chat.id, action: action)
        _ = try await context.propose(.onCase(command, scope), to: shard)
    }
}

extension CaseRecord {
    fileprivate var isOpenChat: Bool { status.isLive || status == .resolved }
    fileprivate var lastLineAt: Timestamp { lastMessage?.createdAt ?? createdAt }

    /// True if the site has vouched for this very user. Two of its users may have one address.
    fileprivate func isChat(of user: SignedIdentity) -> Bool {
        !isUnverified && visitor?.signedAs.hasSameBytes(as: user.subject) == true
            && ContactURI.mail(requester.email) == ContactURI.mail(user.email)
    }
}
