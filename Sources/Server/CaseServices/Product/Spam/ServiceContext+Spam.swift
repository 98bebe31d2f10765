import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import ShardRuntime

// A case is in a shard and its sender's block in the system group, so "Spam" and its undo take two
// commands. The case's rules decide who may do either, and the node then changes the block in the
// cluster's name. Both orders leave the sender unblocked after an interruption, and a retry under the
// same key does the rest.
extension ServiceContext {
    /// Marks a case as spam, and then blocks its sender.
    func markSpam(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        in shard: GroupRoute<ShardMachine>
    ) async throws -> Receipt {
        try await undoMerges(before: command, scope)
        let marked = try await propose(.onCase(command, scope), to: shard).refusalAsError.get()
        var receipt = Receipt(marked, key: scope.key)
        do {
            // A late retry finds the case restored, and must not block its sender again.
            guard let record = try await query(ReadRecord(marked.id), of: shard), record.spam != nil
            else { return receipt }
            let creation = try await query(ReadCreation(id: record.id, withRaw: false), of: shard)
            if let new = creation?.new,
                let name = system.machine.state.senderToBlock(of: record, createdAs: new)
            {
                var sender = BlockedSender(name: name, blockedBy: command.actor.id.rawValue)
                sender.caseID = record.id
                try await block(sender)
            }
            try await catchUpDirectory()
            receipt.blockedSender = system.machine.state.block(of: record.requester)?.name ?? ""
            return receipt
        } catch {
            // The case is in the trash, so the error must not say that nothing happened.
            throw WireError(ReplicaFailure.outcomeUnknown)
        }
    }

    /// Restores a case. If it is spam, its sender is unblocked first, because a restored case no
    /// longer says that it was spam.
    func restore(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        in shard: GroupRoute<ShardMachine>
    ) async throws -> Receipt {
        var (unblocked, blocked) = ("", "")
        if let id = command.target, let record = try await query(ReadRecord(id), of: shard),
            // No block put these kinds there, and their address may be any blocked sender's.
            let spam = record.spam,
            ![.suspended, .honeypot, .automaticReply].contains(spam.reason),
            case .success = CaseMachine.decide(record, command, at: clock.now()),
            case .unknown = try await query(ReadKey(scope, isClients: true), of: shard)
        {
            // The case may have been given another customer, whose block is not this case's.
            let creation = try await query(ReadCreation(id: id, withRaw: false), of: shard)
            let sender = creation?.new.requester ?? record.requester
            try await catchUpDirectory()
            for entry in system.machine.state.blocks(ofIdentities: sender.identities)
            // An agent undoes only the block that their own step made.
            where command.actor.role == .supervisor || entry.caseID == id {
                try await unblock(entry)
                unblocked = entry.name
            }
            try await catchUpDirectory()
            blocked = system.machine.state.block(of: record.requester)?.name ?? ""
        }
        let restored = try await propose(.onCase(command, scope), to: shard).refusalAsError.get()
        var receipt = Receipt(restored, key: scope.key)
        (receipt.unblockedSender, receipt.blockedSender) = (unblocked, blocked)
        return receipt
    }

    /// Removes an entry, unless another call has just done so.
    func unblock(_ entry: BlockedSender) async throws {
        do {
            try await proposeSystem(.remove(.blockedSender, entry.name))
        } catch let error as WireError {
            guard error.detail.kind == ErrorKind.notFound.rawValue else { throw error }
        }
    }

    /// Adds an entry. If the list is full of entries made by hand, the sender stays unblocked, which
    /// the receipt shows.
    private func block(_ entry: BlockedSender) async throws {
        do {
            try await proposeSystem(.put(entry))
        } catch let error as WireError {
            guard error.detail.field == BlockedSender.directoryKind.plural else { throw error }
        }
    }
}

extension Requester {
    /// The customer's own address and number, as URIs.
    fileprivate var identities: [UserID] {
        [ContactURI.mail(email), ContactURI.phone(phone)]
            .compactMap { $0.map { UserID($0) } }
    }
}
