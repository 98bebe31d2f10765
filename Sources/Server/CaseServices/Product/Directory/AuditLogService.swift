import CaseAPI
import CaseDirectory
import CaseRuntime
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Directory/ListAuditLog`, `VerifyAuditLog` and `Restore` on the directory's
/// audit chain.
struct AuditLogService: Sendable {
    /// The number of changes that a search for a removal reads at a time.
    private static let pageMax = 500

    let context: ServiceContext
    let directory: DirectoryService

    func register(in router: inout RPCRouter) {
        router.unary(DirectoryMethods.listAuditLog) { request, reply in
            read(reply) { machine in
                let paging = try Paging("audit", size: request.pageSize, token: request.pageToken)
                let below = try paging.numbers(1)?[0] ?? .max
                let changes = try machine.changes(below: below, limit: paging.size + 1)
                var response = ListAuditLogResponse()
                response.events = changes.prefix(paging.size).map { AuditEvent($0) }
                if changes.count > paging.size {
                    let last = changes[paging.size - 1].number
                    response.nextPageToken = paging.token(afterNumbers: last)
                }
                return response
            }
        }
        router.unary(DirectoryMethods.verifyAuditLog) { _, reply in
            read(reply) { machine in
                // Verify the audit chain only up to the change that is newest now. Changes made
                // during this check are left for the next one.
                let last = machine.state.lastChange
                let changes = try machine.changes(
                    below: last.number + 1,
                    limit: SystemLimits.changesKept
                )
                let broken = AuditEventRecord.firstBroken(
                    in: changes.reversed(),
                    count: last.number,
                    head: last.hash
                )
                return .with {
                    $0.count = last.number
                    $0.head = .init(last.hash.bytes)
                    ($0.broken, $0.valid) = (broken ?? 0, broken == nil)
                }
            }
        }
        router.unary(DirectoryMethods.restore, calling: restore)
    }

    /// Requires an admin, then reads the store linearizably on a reader thread.
    private func read<Response>(
        _ reply: MessageReply<Response>,
        _ body: @escaping @Sendable (SystemMachine) throws -> Response
    ) {
        context.answering(reply) { actor throws(WireError) in
            try context.requireAdmin(actor)
            context.readDirectoryStore(body) { reply.answer($0) { $0 } }
        }
    }

    @Sendable
    private func restore(_ request: RestoreRequest, _ reply: MessageReply<DirectoryReceipt>) {
        context.answering(reply) { actor throws(WireError) in
            let restorable = AuditEventRecord.Subject.allCases.compactMap {
                $0.itemType?.directoryKind
            }
            .filter { $0.isRestorable }
            let kind = restorable.first { $0.subject.label == request.subject }
            if actor.role != .supervisor || kind?.editors.contains(.supervisor) != true {
                try context.requireAdmin(actor)
            }
            guard let subject = kind?.subject else {
                let labels = restorable.map { $0.subject.label }.joined(separator: ", ")
                throw WireError.invalid("subject", "must be one of \(labels)")
            }
            let scope = try context.scope(actor, DirectoryMethods.restore.path, request)
            context.readDirectoryStore {
                try Self.removed(subject, request.name, in: $0)
            } _: { found in
                switch found {
                case .failure(let error): reply.fail(RPCStatus(error))
                case .success(let command):
                    context.proposeSystem(command, by: actor, scope: scope, condition: .wasRemoved)
                    { result in
                        Task {
                            if case .success = result, case .putItem(.queue(let queue), _) = command
                            {
                                await directory.notifyShards(of: queue, before: nil)
                            }
                            reply.answer(result) { DirectoryReceipt($0) }
                        }
                    }
                }
            }
        }
    }

    /// Returns the command that restores an entry to its state before its most recent removal.
    private static func removed(
        _ subject: AuditEventRecord.Subject,
        _ name: String,
        in machine: SystemMachine
    ) throws -> SystemCommand {
        var below = UInt64.max
        while true {
            let page = try machine.changes(below: below, limit: pageMax)
            let removal = page.first {
                $0.subject == subject && $0.isRemoval && $0.name.hasSameBytes(as: name)
            }
            if let row = try removal?.content.before {
                if case .user(let entry) = row { return .putUser(entry) }
                return .putItem(row, renameFrom: "")
            }
            guard let last = page.last, removal == nil else {
                throw WireError(
                    code: WireError.Code.notFound,
                    kind: .notFound,
                    field: "name",
                    message: "no \(subject.label) of that name was removed"
                )
            }
            below = last.number
        }
    }
}

extension AuditEventRecord.Subject {
    fileprivate var word: String { self == .member ? "node" : label }
}

extension AuditEvent {
    init(_ change: AuditEventRecord) {
        self.init()
        number = change.number
        createdAtMs = change.at.rawValue
        author = change.by.rawValue
        role = change.role
        origin = change.origin
        subject = change.subject.word
        name = change.name
        removed = change.isRemoval
        do {
            let (before, after) = try change.content
            let (old, new) = (before?.values ?? [:], after?.values ?? [:])
            added = before == nil && after != nil
            displayName = (after == nil ? old : new)["display_name"] ?? ""
            if case .token(let stored) = after ?? before { token = Token(stored) }
            fields = Set(old.keys).union(new.keys).sorted().compactMap { name in
                guard old[name] != new[name] else { return nil }
                return .with {
                    $0.name = name
                    $0.oldValue = old[name] ?? ""
                    $0.newValue = new[name] ?? ""
                }
            }
        } catch {
            fields = [.with { $0.name = "unreadable: \(error)" }]
        }
    }
}

extension SystemRecord {
    /// The entry's values, keyed by protocol field name.
    fileprivate var values: [String: String] {
        switch self {
        case .settings(let settings):
            Dictionary(settings.rendered.map { ($0.name, $0.value) }) { first, _ in first }
        case .member(let record):
            [
                "peer_address": record.member.peerAddress,
                "client_address": record.member.clientAddress,
                "drained": record.isDrained ? "true" : nil,
                "replaced_by": record.successor?.description,
                "decommissioned": record.isDecommissioned ? "true" : nil,
            ].compactMapValues { $0 }
        case .backup(let record):
            record.plan.target.values.merging([
                "keep": "\(record.plan.keep)", "requested_at": "\(record.plan.requestedAt)",
            ]) { $1 }
        case .storage(let record):
            record.target.values.merging([
                "move_after": "\(record.moveAfter)", "moving": "\(record.isMoving)",
            ]) { $1 }
        case .restoration(let record):
            record.openedAt == nil
                ? [:]
                : ["restored_to": "\(record.cut)", "sends_waiting": "\(record.sendsWaiting)"]
        case .token(let token): Token(token).values
        case .article(let article):
            [
                "display_name": article.title, "language": article.language,
                "public": article.isPublic ? "true" : "", "version": "\(article.version)",
                "ai_approved": article.aiApproved ? "true" : "",
                "category": article.category, "external_id": article.externalID,
                "position": article.position == 0 ? "" : String(article.position),
                "question_count": article.questions.isEmpty ? "" : "\(article.questions.count)",
            ].filter { !$0.value.isEmpty }
        case .queue(let queue):
            // Reflection can't tell a rule that is turned off from one that is the company's.
            queue.message.values.filter { $0.key != "no_sla" }.merging(
                queue.overrides.rules.map { ($0.field, queue.overrides[$0]) }
            ) { $1 }
        case .view(let record): record.view.values
        case .user(let entry):
            entry.message.values.merging(
                entry.linkedAccount.isEmpty ? [:] : ["linked_account": entry.linkedAccount]
            ) { $1 }
        case .identityProvider(let record):
            record.definition.values.merging(["secret_updated_at": "\(record.secretUpdatedAt)"]) {
                $1
            }
        default: (item as? any PublishedItem)?.message.values ?? [:]
        }
    }
}

extension ProtoMessage {
    /// The fields that are set, as text. Reflection finds them, so that a new field is included
    /// automatically.
    fileprivate var values: [String: String] {
        let texts = Mirror(reflecting: self).children.map { child in
            switch child.value {
            case let list as [String]: list.joined(separator: ", ")
            case let list as [CaseChannel]: list.map(\.label).joined(separator: ", ")
            case let list as [NamedValue]:
                list.map { "\($0.name)=\($0.value)" }.joined(separator: ", ")
            case let list as [CaseStatus]: list.map(\.label).joined(separator: ", ")
            case let flag as Bool: flag ? "true" : ""
            case let number as any BinaryInteger: "\(number)" == "0" ? "" : "\(number)"
            case let text as String: text
            default: (child.value as? any ProtoEnumeration)?.label ?? ""
            }
        }
        let pairs = zip(Self.fieldNames.map(\.value), texts).filter { !$0.1.isEmpty }
        return Dictionary(uniqueKeysWithValues: pairs)
    }
}
