import Primitives

/// A shard command together with the type of its result.
///
/// The log, the table of keys and the peers carry every result as a `ShardResult`. Only this file
/// says what that encoding means for each command. The coordinator's commands have `ShardAnswer`.
package struct ShardRequest<Answer: Sendable>: Sendable {
    package let command: ShardCommand
    private let read: @Sendable (ShardResult) -> Answer?

    /// Returns the command's answer or refusal. Returns nil for a result of another kind of command,
    /// which only a faulty peer can send.
    package func outcome(of result: ShardResult) -> Result<Answer, CaseRefusal>? {
        if case .refused(let refusal) = result { return .failure(refusal) }
        return read(result).map { .success($0) }
    }
}

extension ShardRequest<CaseReceipt> {
    /// Runs a command on a case, once for each idempotency key.
    package static func onCase(_ command: CaseCommand, _ scope: IdempotencyScope) -> Self {
        Self(command: .onCase(command, scope)) {
            if case .accepted(let receipt) = $0 { receipt } else { nil }
        }
    }
}

extension ShardRequest<ProfileReceipt> {
    /// Runs a command on a profile, once for each idempotency key.
    package static func onProfile(_ command: ProfileCommand, _ scope: IdempotencyScope) -> Self {
        Self(command: .onProfile(command, scope)) {
            if case .profile(let receipt) = $0 { receipt } else { nil }
        }
    }
}

extension ShardRequest<ImportReceipt> {
    /// Imports a case. Send it to `CaseImport.shard(of:)`.
    package static func importCase(_ order: CaseImport) -> Self { Self(.importCase(order)) }

    /// Imports a page of messages. Send it to the case's shard.
    package static func importMessages(_ page: MessagesImport) -> Self {
        Self(.importMessages(page))
    }

    /// Imports a profile. Send it to the shard that `onProfile` would go to.
    package static func importProfile(_ order: ProfileImport) -> Self {
        Self(.importProfile(order))
    }

    private init(_ command: ShardCommand) {
        self.init(command: command) { if case .imported(let receipt) = $0 { receipt } else { nil } }
    }
}

/// The result of creating a case together with the claim of its contact.
package enum DeduplicatedCreation: Hashable, Sendable {
    case created(CaseReceipt)
    /// The contact's key was registered earlier, so nothing was created.
    case alreadyClaimed
}

extension ShardRequest<DeduplicatedCreation> {
    /// Runs a creation that has a `CaseCommand.claim`.
    package static func claimAndCreate(_ command: CaseCommand, _ scope: IdempotencyScope) -> Self {
        Self(command: .onCase(command, scope)) {
            switch $0 {
            case .accepted(let receipt): .created(receipt)
            case .claimed: .alreadyClaimed
            default: nil
            }
        }
    }
}

/// The registered key of an incoming email, chat or call.
package struct DeduplicationResult: Hashable, Sendable {
    /// The contact's case, or nil until one is recorded.
    package let caseID: CaseID?
}

extension ShardRequest<DeduplicationResult> {
    /// Registers a contact's key, unless it is known.
    package static func claim(key: String, channel: UserID, contentHash: SHA256Digest) -> Self {
        Self(.claim(key: key, channel: channel, contentHash: contentHash))
    }

    /// Records a contact's case. The first case that is recorded stays.
    package static func recordClaim(key: String, channel: UserID, caseID: CaseID) -> Self {
        Self(.recordClaim(key: key, channel: channel, caseID: caseID))
    }

    private init(_ command: ShardCommand) {
        self.init(command: command) {
            if case .claimed(let id) = $0 { DeduplicationResult(caseID: id) } else { nil }
        }
    }
}

/// A shard's answer to a request for something that is limited.
package enum QuotaDecision: Hashable, Sendable {
    case granted
    case denied
}

extension ShardRequest<QuotaDecision> {
    /// Asks for the exclusive right to make this attempt to send an email.
    package static func beginDelivery(
        _ id: CaseID,
        entry: UInt64,
        copy: UInt32,
        attempt: UInt32,
        lasting: TimeSpan
    ) -> Self {
        Self(.beginDelivery(id, entry: entry, copy: copy, attempt: attempt, lasting: lasting))
    }

    /// Asks to send one automatic email within the address's hourly limit. Requests with the same
    /// `key` count once, unless it is empty.
    package static func allowAutomatic(address: String, perHour: UInt32, key: String = "") -> Self {
        Self(.allowAutomatic(address: address, perHour: perHour, key: key))
    }

    /// Stores a chunk of a file. Denied if the upload exceeds the budget of its case.
    package static func putChunk(
        file: SHA256Digest,
        number: UInt64,
        bytes: [UInt8],
        upload: Upload?
    ) -> Self {
        Self(.putChunk(file: file, number: number, bytes: bytes, upload: upload))
    }

    /// Keeps a stored file as an image of the knowledge base. Denied if a chunk is missing.
    package static func addImage(_ file: SHA256Digest, size: UInt64) -> Self {
        Self(.addImage(file, size: size))
    }

    /// Overwrites a part of a stored file on all replicas. Denied if the file is gone.
    package static func repairFile(_ part: FilePart, content: [UInt8]) -> Self {
        Self(.repairFile(part, content: content))
    }

    /// Records what a chat's visitor has seen. Denied if no reply is newly seen.
    package static func markSeen(_ id: CaseID, through number: UInt64) -> Self {
        Self(.markSeen(id, through: number))
    }

    /// Ends a person's mention. Denied if they have none up to this entry.
    package static func readMention(
        _ id: CaseID,
        by person: UserID,
        through number: UInt64
    ) -> Self {
        Self(.readMention(id, by: person, through: number))
    }

    private init(_ command: ShardCommand) {
        self.init(counting: command) { $0.count == 1 ? .granted : .denied }
    }
}

/// The result of adding an email to the list of refused ones.
package enum RejectedEmailResult: Hashable, Sendable {
    case added
    case duplicate
}

extension ShardRequest<RejectedEmailResult> {
    package static func refuseMail(key: String, _ mail: RejectedEmailRecord) -> Self {
        Self(counting: .rejectEmail(key: key, mail)) { $0.count == 0 ? .duplicate : .added }
    }
}

/// The result of one batch of a longer job.
package struct BatchProgress: Hashable, Sendable {
    /// The number of cases or emails in this batch.
    package let count: UInt32
    /// True if the caller must repeat the command.
    package let hasMore: Bool
}

extension ShardRequest<BatchProgress> {
    /// Makes failed emails due at once: those of one case, or a batch of all.
    package static func retryDeliveries(of id: CaseID?, limit: UInt32) -> Self {
        Self(counting: .retryDeliveries(of: id, limit: limit)) { $0 }
    }

    /// Records that an article names these images. Counts those that the shard has.
    package static func keepImages(_ files: [SHA256Digest]) -> Self {
        Self(counting: .keepImages(files)) { $0 }
    }

    /// Records that no article names these images. Counts those that were removed for it.
    package static func releaseImages(_ files: [SHA256Digest]) -> Self {
        Self(counting: .releaseImages(files)) { $0 }
    }

    /// Records the names of objects that are about to be uploaded.
    package static func reserveObjects(_ names: [[UInt8]]) -> Self {
        Self(counting: .reserveObjects(names)) { $0 }
    }

    /// Replaces parts of files by their objects. Counts the replaced parts.
    package static func moveFiles(_ objects: [StoredObject], lost: [[UInt8]]) -> Self {
        Self(counting: .moveFiles(objects, lost: lost)) { $0 }
    }

    /// Records that these objects have been deleted, and ends the reservations that have expired.
    package static func forgetObjects(_ names: [[UInt8]]) -> Self {
        Self(counting: .forgetObjects(names)) { $0 }
    }

    /// Stores the queues' settings, after moving their cases to new teams in batches.
    package static func setService(version: UInt64, _ queues: QueueServices) -> Self {
        Self(counting: .setService(version: version, queues)) { $0 }
    }
}

/// The result of closing or reopening a queue.
package struct QueueOccupancy: Hashable, Sendable {
    /// The number of the queue's cases in this shard that have not ended.
    package let liveCases: UInt32
}

extension ShardRequest<QueueOccupancy> {
    /// Stops a queue from accepting cases until the given time. Nil reopens it.
    package static func closeQueue(_ queue: QueueID, until: Timestamp?) -> Self {
        Self(counting: .closeQueue(queue, until: until)) { QueueOccupancy(liveCases: $0.count) }
    }
}

extension ShardRequest<Void> {
    /// Erases a profile, if it exists.
    package static func eraseProfile(_ id: CaseID) -> Self {
        Self(counting: .eraseProfile(id)) { _ in }
    }

    /// Gives no case number up to this one any more.
    package static func skipNumbers(through number: CaseNumber) -> Self {
        Self(counting: .skipNumbers(number)) { _ in }
    }

    /// Switches the shard to a newer cluster version.
    package static func raiseVersion(_ version: ClusterVersion) -> Self {
        Self(counting: .raiseVersion(version)) { _ in }
    }
}

extension ShardRequest {
    private init(
        counting command: ShardCommand,
        _ read: @escaping @Sendable (BatchProgress) -> Answer
    ) {
        self.init(command: command) {
            guard case .swept(let count, let more, _) = $0 else { return nil }
            return read(BatchProgress(count: count, hasMore: more))
        }
    }
}
