import CaseAPI
import CaseDirectory
import CaseKnowledge
import CaseModel
import CaseRuntime
import Mail
import Primitives
import RPC
import RPCServer
import ShardRuntime

// The later lines of a chat. A follow-up lies in the shard of the case before it, so the files that
// were uploaded for one serve for the other.
extension VisitorService {
    /// The longest chain of follow-ups that a line passes along.
    static let followUpsMax = 32

    @Sendable
    func send(_ request: SendMessageRequest, _ call: RPCContext) async throws -> VisitorReceipt {
        let caller = try await context.authenticated(call, asAdmin: false)
        guard
            var access = context.sealedToken(in: call.metadata["authorization"] ?? ""),
            access.kind == .visitor, var id = access.caseID, let shard = context.shard(of: id)
        else { throw WireError.forbidden(caller.role, needs: "a visitor's token") }
        let request = try context.masked(request)
        let line = try context.scope(caller, VisitorsMethods.send.path, request)
        var command = context.command(
            caller,
            target: id,
            action: .reply(.init(text: request.text))
        )
        command.attachments = try context.files(request.attachments, of: caller, in: shard)
        let isRepeat = try context.admitVisitors(&command, line: line)
        for step in 0..<Self.followUpsMax {
            // A shard remembers refusals too, so each case needs its own scope for the line.
            var scope = line
            scope.method += " \(id)"
            var version = try await add(
                command,
                scope,
                to: id,
                in: shard,
                readsFirst: isRepeat || step > 0
            )
            if version == nil, step == 0, try await isLastThanks(command, after: id) {
                return .with { $0.idText = id.description }
            }
            if version == nil {
                let next = try await followUp(id, with: command, line, access, in: shard)
                // A merge's target gets the line too. The visitor can't read that case, so only the
                // follow-up can show them their line and its answer.
                _ = try await context.passOn(command, scope)
                id = next.id
                access = try await self.access(to: record(id), after: access)
                (command.actor, command.target) = (
                    access.actor(in: context.system.machine.state), id
                )
                command.actor.origin = caller.origin
                if next.beginsWithLine { version = 1 }
            }
            guard let version else { continue }
            let isSuspended = id == caller.onlyCase ? false : try await record(id).isSuspended
            return .with {
                ($0.idText, $0.version) = (id.description, version)
                if id != caller.onlyCase { $0.token = access.text(context.tokenSeal) }
                $0.suspended = isSuspended
            }
        }
        throw WireError.notFound
    }

    /// True if a line only says thanks for a closed chat that nothing continues. A follow-up would
    /// ring at an agent for it.
    private func isLastThanks(_ line: CaseCommand, after closed: CaseID) async throws -> Bool {
        guard case .reply(let message) = line.action, line.attachments.isEmpty,
            AgentConversation.isThanks(message.text)
        else { return false }
        let old = try await record(closed)
        return old.mergedInto == nil && !old.links.contains { $0.kind == .followedUpBy }
    }

    /// Adds a line to a case, and returns the new version. Returns nil if the case is closed.
    ///
    /// The limits pay for one entry of the log for each line. Any further attempt `readsFirst`, and
    /// writes nothing if its outcome is known.
    private func add(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        to id: CaseID,
        in shard: GroupRoute<ShardMachine>,
        readsFirst: Bool
    ) async throws -> UInt64? {
        // The record comes first: no attempt can add the line after the case has closed.
        let record = try await record(id)
        // The shard would remember its refusal, and repeat it after the case is restored.
        guard !record.isSuspended else { throw WireError.chatIsSuspended }
        let isOpen = CaseMachine.maySee(command.actor, record)
        if readsFirst {
            switch try await context.query(ReadKey(scope), of: shard) {
            case .remembered(.accepted(let receipt)): return receipt.version
            case .remembered(.refused(.wrongStatus)): return nil
            case .remembered(.refused(let refusal)): throw WireError(refusal)
            case .otherContent: throw WireError(CaseRefusal.keyReused)
            case .remembered, .unknown:
                guard isOpen else { throw WireError(hiding: record, command.actor) }
                if record.status == .closed || record.status == .archived { return nil }
            }
        }
        let routed = try await context.runningTriggers(on: command, in: record)
        switch try await context.propose(.onCase(routed, scope), to: shard) {
        case .success(let receipt): return receipt.version
        case .failure(.wrongStatus): return nil
        case .failure(.notFound) where !isOpen: throw WireError(hiding: record, command.actor)
        case .failure(let refusal): throw WireError(refusal)
        }
    }

    /// Returns the one follow-up that a visitor's lines make of a closed chat. The first line
    /// creates it, also if several arrive at once.
    private func followUp(
        _ closed: CaseID,
        with comment: CaseCommand,
        _ line: IdempotencyScope,
        _ access: SealedToken,
        in shard: GroupRoute<ShardMachine>
    ) async throws -> (id: CaseID, beginsWithLine: Bool) {
        let (state, network) = (context.system.machine.state, comment.actor.origin)
        let scope = IdempotencyScope(
            user: access.holder,
            method: "\(line.method) follow-up",
            key: closed.description,
            requestHash: line.digest
        )
        let claim = ReadClaim(key: scope.key, channel: scope.user)
        let old = try await record(closed)
        if try await context.query(claim, of: shard) == nil {
            guard CaseMachine.maySee(comment.actor, old),
                case .reply(let message) = comment.action
            else { throw WireError.notFound }
            var new = try state.requiredWidget(access.widget).newCase(
                saying: message.text,
                // The title must not tell a stranger the name that staff have filled in.
                of: old.isUnverified ? Requester(identity: access.holder) : old.requester,
                holder: access.holder,
                signedAs: old.visitor?.signedAs ?? "",
                state
            )
            new.requester = old.requesterOfNewCase
            new.follow(old, state)
            let arrived = new
            await context.runTriggers(on: &new, keeping: .queue)
            // A new question after "That helped" is for the AI agent again.
            if old.assignee == .assistant, ChatTitle.of(message.text) != nil {
                let routed = new.priority
                await context.consultAssistant(on: &new, saying: message.text, language: nil)
                await context.rerunTriggersIfUrgent(
                    on: &new,
                    routed: routed,
                    arrived: arrived,
                    keeping: .queue
                )
            }
            // A visitor may close their own case, so a follow-up counts as any new case does.
            new.spam = try await count(new, files: comment.attachments, as: scope, from: network)
            var command = context.command(
                Self.intake(from: network),
                target: nil,
                action: .create(new)
            )
            command.attachments = comment.attachments
            command.claim = ContactClaim(
                key: ShardCommand.digest(ofName: scope.key),
                contentHash: .zero
            )
            _ = try await context.propose(.claimAndCreate(command, scope), to: shard)
                .refusalAsError.get()
        }
        guard let id = try await context.query(claim, of: shard) else { throw WireError.notFound }
        // Any line may link back, in case the one that created the follow-up was interrupted. A
        // refusal means that the link exists, or that the closed case takes no more.
        if !old.links.contains(where: { $0.other == id }) {
            let link = CaseAction.link(CaseLinkRecord(kind: .followedUpBy, other: id))
            let command = context.command(Self.intake(from: ""), target: closed, action: link)
            var linking = scope
            (linking.method, linking.requestHash) = ("\(line.method) link", .zero)
            _ = try await context.propose(.onCase(command, linking), to: shard)
        }
        return (id, try await context.query(ReadKey(scope), of: shard) != .otherContent)
    }
}

extension ServiceContext {
    /// Checks and cleans the texts of a visitor's command, and counts it as a line. Every command
    /// counts, because each can write to the case.
    /// - Returns: true for an exact repeat of `line`, which is not counted. The caller must then
    ///   keep it out of the log. Without `line`, repeats count too.
    @discardableResult
    func admitVisitors(
        _ command: inout CaseCommand,
        line: IdempotencyScope? = nil
    ) throws(WireError) -> Bool {
        let state = system.machine.state
        switch command.action {
        case .reply(let message):
            let text = try state.visitorsText(message.text, "text")
            guard !text.isEmpty || !command.attachments.isEmpty else {
                throw .invalid("text", "is required")
            }
            // The rules take a message without text only if an interaction carries it.
            let carrier = text.isEmpty ? Interaction(channel: .api) : nil
            command.action = .reply(CaseMessage(text: text, interaction: carrier))
            command.titleFromLine = ChatTitle.of(text) ?? ""
        case .acceptSolution(let words):
            command.action = .acceptSolution(words: try state.visitorsText(words, "text"))
        case .rejectSolution(let reason):
            command.action = .rejectSolution(reason: try state.visitorsText(reason, "reason"))
        case .rate(var survey):
            survey.text = try state.visitorsText(survey.text, "text")
            command.action = .rate(survey)
        case .update(var update):
            guard update.encodedBytes.count <= 4 * CaseLimits.nameBytesMax else {
                throw .invalid("update", "is too long")
            }
            if let address = update.requesterEmail {
                try state.checkReplyAddress(address, "update.requester_email")
            }
            update.requesterName = update.requesterName.map {
                TextHygiene.line($0, bytesMax: CaseLimits.nameBytesMax)
            }
            command.action = .update(update)
        case .close(notes: ""): break
        // The shard would refuse the rest, but only after they have been written to its log.
        default: throw WireError(CaseRefusal.notByLink(action: command.action.name))
        }
        command.copies = CopyChoice()
        let mark = line?.encodedBytes ?? Self.randomBytes(16)
        let id = SHA256Digest(hashing: mark)
        return try visitorLimits.admitLine(id, of: command.actor, state.settings)
    }
}
