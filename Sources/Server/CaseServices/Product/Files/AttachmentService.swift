import CaseAPI
import CaseModel
import CaseRuntime
import CaseStore
import HTTP2Server
import HTTP2Transport
import Mail
import Primitives
import ShardRuntime

/// Implements `casecluster.v1.Cases/UploadAttachment`. A file is stored in the same shard as the case that it
/// will be attached to.
struct AttachmentService: Sendable {
    /// A customer's uploads in an hour on one node, in KiB. They may use all of it at once.
    private static let customerKibibytes: Int64 = 100 << 10
    /// The maximum number of waiting uploads, counted separately for staff, customers and importers.
    /// Each waiting upload holds its whole file in memory.
    private static let waitingMax = 2
    /// The limit for one customer's unattached uploads to one case: the files of two messages.
    private static let unattachedBytesMax = 2 * UInt64(CaseLimits.fileBytesMax)
    /// The limit for everything that customers upload to one case.
    private static let caseBytesMax: UInt64 = 250 << 20
    /// The limit for all customers' unattached uploads. The shards have equal parts of it, but each
    /// at least `unattachedBytesMax`.
    private static let clusterBytesMax: UInt64 = 256 << 20
    /// Staff's unattached uploads have a budget of their own, this many times as large.
    private static let staffFactor: UInt64 = 8
    /// A smaller file counts as this many bytes, so that the budgets also limit the number of
    /// files.
    private static let countedBytesMin = 64 << 10

    let cases: CasesService
    private let turns = KeyedLock()

    @Sendable func upload(
        _ request: UploadAttachmentRequest,
        _ actor: Actor
    ) async throws -> UploadAttachmentResponse {
        let context = cases.context
        guard actor.role.speaksForCompany || actor.role == .requester else {
            throw WireError.forbidden(actor.role, needs: "a requester's or staff's token")
        }
        let shard = try await shard(for: request, actor)
        let (isCustomer, holder) = (actor.role == .requester, actor.payer.name)
        if isCustomer, context.isShortOfSpace {
            throw WireError.attachmentCapacityExceeded(
                "no attachments can be accepted just now: try again later"
            )
        }
        // A customer has one upload in line at a time, so that they can't fill the line.
        if isCustomer { try await enter("customer \(holder)", waitingMax: 0) }
        defer { if isCustomer { turns.leave("customer \(holder)") } }
        // An import uploads for hours, and must not keep agents' uploads out.
        let turn = isCustomer ? "customers" : context.mayImport(actor) ? "importers" : "staff"
        try await enter(turn, waitingMax: Self.waitingMax)
        defer { turns.leave(turn) }
        if isCustomer,
            let wait = context.budgets.uploads.charge(
                Int64(max(request.content.count, Self.countedBytesMin) >> 10),
                to: actor.payer,
                of: Self.customerKibibytes
            )
        {
            // Clients don't retry this error. The desk would hold the file in memory while it
            // waits.
            throw WireError.attachmentCapacityExceeded(
                "too many attachments in a short time: try again in \(wait / 60_000 + 1) min"
            )
        }
        let name = context.system.machine.state.masked(text: FileName.safe(request.fileName))
        let file = MailFile(name: name, content: [UInt8](request.content))
        guard !file.name.isEmpty else { throw WireError.invalid("file_name", "is required") }
        let stored = Attachment(
            fileName: file.name,
            contentType: file.mediaType,
            size: UInt64(file.content.count),
            sha256: SHA256Digest(hashing: file.content)
        )
        let id = request.caseIDText.isEmpty ? nil : try cases.locate(request.caseIDText).0
        let upload = Self.budgets(for: stored, in: id, by: actor, context)
        try await context.store(file.content, as: stored, in: shard, upload: upload)
        let bytes = stored.encodedBytes
        return .with { $0.token = PageToken.encode(context.proof(of: bytes, actor, shard) + bytes) }
    }

    private func enter(_ turn: String, waitingMax: Int) async throws {
        guard await turns.enter(turn, waitingMax: waitingMax) else {
            throw WireError(
                ReplicaFailure.overloaded(inFlight: waitingMax + 1, limit: waitingMax + 1)
            )
        }
    }

    /// The budgets that a file must fit until a command attaches it. `id` is nil for a new case.
    static func budgets(
        for file: Attachment,
        in id: CaseID?,
        by actor: Actor,
        _ context: ServiceContext
    ) -> Upload {
        let isCustomer = actor.role == .requester
        let part = max(Self.clusterBytesMax / UInt64(context.shards.count), Self.unattachedBytesMax)
        return Upload(
            caseID: id,
            holder: context.derivedKey("uploader \(actor.payer.name)"),
            isCustomers: isCustomer,
            size: max(file.size, UInt64(Self.countedBytesMin)),
            shardBytesMax: isCustomer ? part : part * Self.staffFactor,
            unattachedBytesMax: Self.unattachedBytesMax,
            caseBytesMax: Self.caseBytesMax
        )
    }

    private func shard(
        for request: UploadAttachmentRequest,
        _ actor: Actor
    ) async throws -> GroupRoute<ShardMachine> {
        guard request.caseIDText.isEmpty else {
            let (id, shard) = try cases.locate(request.caseIDText)
            _ = try await cases.context.query(
                GetCase(caller: actor, id: id, request: .init()),
                of: shard
            )
            return shard
        }
        guard !request.createKey.isEmpty, actor.onlyCase == nil else {
            throw WireError.invalid("case_id", "is required, or create_key for a new case")
        }
        return cases.context.shard(
            of: IdempotencyScope(
                user: actor.id,
                method: CasesMethods.create.path,
                key: request.createKey,
                requestHash: .zero
            )
        )
    }
}

extension ServiceContext {
    /// Replicates a file one chunk at a time, so that the shard can process other commands between
    /// chunks.
    func store(
        _ content: [UInt8],
        as file: Attachment,
        in shard: GroupRoute<ShardMachine>,
        upload: Upload? = nil
    ) async throws {
        for number in 0..<file.chunkCount {
            let put = ShardRequest.putChunk(
                file: file.sha256,
                number: UInt64(number),
                bytes: content.chunk(number),
                upload: upload
            )
            guard try await propose(put, to: shard).refusalAsError.get() == .granted else {
                throw WireError.attachmentCapacityExceeded(
                    "this case has no room for more attachments"
                )
            }
        }
    }

    /// Verifies a request's upload tokens and returns the files that they refer to.
    func files(
        _ tokens: [String],
        of actor: Actor,
        in shard: GroupRoute<ShardMachine>
    ) throws(WireError) -> [Attachment] {
        let files = try tokens.map { token throws(WireError) in
            let bytes = PageToken.decode(token) ?? []
            let (given, file) = (Array(bytes.prefix(32)), Array(bytes.dropFirst(32)))
            // Check the token's signature (`proof`). Hash both sides first, so that the
            // comparison's timing reveals nothing about the correct signature.
            guard
                SHA256Digest(hashing: given)
                    == SHA256Digest(hashing: proof(of: file, actor, shard)),
                // A token that does not decode is refused like a forged one.
                let file = try? Attachment(decoding: file)
            else {
                throw .invalid(
                    "attachments",
                    "has a token that is not from your upload for this case"
                )
            }
            return file
        }
        guard files.reduce(0, { $0 + $1.size }) <= CaseLimits.fileBytesMax else {
            throw .filesTooLarge
        }
        return files
    }

    /// Returns a signature that proves that `actor` uploaded the file. Without it, anyone who knows
    /// a file's digest could gain access to another case's file.
    ///
    /// The same upload always gets the same signature, so a retried command is still recognized as
    /// a retry.
    fileprivate func proof(
        of file: [UInt8],
        _ actor: Actor,
        _ shard: GroupRoute<ShardMachine>
    ) -> [UInt8] {
        SHA256Digest(authenticating: file, key: derivedKey("upload \(shard.shard) \(actor.id)"))
            .bytes
    }

    /// A key for one purpose, derived from the token key.
    func derivedKey(_ purpose: String) -> [UInt8] {
        SHA256Digest(
            authenticating: Array(purpose.utf8),
            key: system.machine.version.state.tokenKey
        ).bytes
    }

    /// Reads the full contents of a history entry's files, to attach them to an email.
    func contents(
        _ files: [Attachment],
        of id: CaseID,
        entry: UInt64,
        in shard: GroupRoute<ShardMachine>
    ) async throws -> [MailFile] {
        var found: [MailFile] = []
        for (index, file) in files.enumerated() where !file.isRedacted {
            let bytes = try await content(of: file, at: index, of: id, entry: entry, in: shard)
            found.append(MailFile(name: file.fileName, content: bytes))
        }
        return found
    }

    /// Reads the full content of the file at `index` of a history entry.
    func content(
        of file: Attachment,
        at index: Int,
        of id: CaseID,
        entry: UInt64,
        in shard: GroupRoute<ShardMachine>
    ) async throws -> [UInt8] {
        var content: [UInt8] = []
        content.reserveCapacity(Int(file.size))
        for chunk in 0..<UInt32(file.chunkCount) {
            let request = GetAttachmentRequest.with {
                ($0.entry, $0.attachment, $0.chunk) = (entry, UInt32(index + 1), chunk)
            }
            let query = GetAttachment(
                caller: Actor(id: UserID(StoreLimits.systemName), role: .supervisor),
                id: id,
                request: request
            )
            content += try await self.query(query, of: shard).content
        }
        return content
    }
}

extension GetAttachmentRequest: CaseRequest {}

extension GetAttachment: CaseRead {
    typealias Answer = GetAttachmentResponse

    static let method = CasesMethods.getAttachment
    static let readsFile = true

    func answer(about record: CaseRecord, in shard: ShardReader) throws -> GetAttachmentResponse {
        guard request.attachment > 0 else { throw WireError.invalid("attachment", "starts at 1") }
        let (isStaff, index) = (caller.role != .requester, Int(request.attachment) - 1)
        let missing = WireError(
            code: WireError.Code.notFound,
            kind: .notFound,
            field: "attachment",
            message: "this entry has no such attachment"
        )
        guard request.entry > 0, request.entry <= record.entryCount,
            let entry = try shard.entries(
                of: id,
                after: request.entry - 1,
                limit: 1,
                includeStaff: isStaff
            ).first, entry.number == request.entry,
            let file = entry.event.interaction?.attachments.dropFirst(index).first,
            !file.isRedacted, request.chunk < file.chunkCount
        else { throw missing }
        if case .replyScheduled = entry.event, caller.role == .aiAgent { throw missing }
        let part = FilePart.chunk(file: file.sha256, number: UInt64(request.chunk))
        var answer = GetAttachmentResponse()
        (answer.attachment, answer.more) = (file, request.chunk + 1 < file.chunkCount)
        try fill(&answer, with: shard.content(of: part).checked())
        return answer
    }

    func needsBucket(for answer: Answer) -> Bool {
        answer.content.isEmpty && answer.attachment?.size != 0
    }

    func fetch(
        into answer: inout Answer,
        of shard: GroupRoute<ShardMachine>,
        _ context: ServiceContext
    ) async throws {
        guard let file = answer.attachment else { return }
        let part = FilePart.chunk(file: file.sha256, number: UInt64(request.chunk))
        try fill(&answer, with: await context.query(ReadFilePart(part), of: shard))
    }

    private func fill(_ answer: inout Answer, with chunk: StoredChunk?) throws {
        guard let content = chunk?.content else {
            throw WireError(
                code: WireError.Code.notFound,
                kind: .notFound,
                field: "attachment",
                message: "this attachment's content is not stored, or was lost in a restore"
            )
        }
        answer.content = .init(content)
        if request.chunk == 0 { answer.viewableType = MailFile.viewableType(of: content) ?? "" }
    }
}

extension ReadFilePart: ShardQuery {
    static let readsFile = true

    func read(_ shard: ShardReader) throws -> StoredChunk? { try shard.content(of: part).checked() }
}

extension ReadOriginal: ShardQuery {
    static let readsFile = true

    func read(_ shard: ShardReader) throws -> StoredChunk? {
        try shard.original(of: id, entry: entry, includeStaff: true).checked()
    }
}

extension ShardQuery where Answer == StoredChunk? {
    func needsBucket(for answer: StoredChunk?) -> Bool { answer?.object != nil }

    func fetch(
        into answer: inout StoredChunk?,
        of shard: GroupRoute<ShardMachine>,
        _ context: ServiceContext
    ) async throws {
        guard let object = answer?.object else { return }
        answer = StoredChunk(content: try await context.content(of: object, in: shard))
    }
}

extension [UInt8] {
    fileprivate func chunk(_ number: Int) -> [UInt8] {
        Array(dropFirst(number * CaseLimits.chunkBytes).prefix(CaseLimits.chunkBytes))
    }
}

extension WireError {
    fileprivate static let filesTooLarge = invalid("attachments", "must have at most 25 MiB in all")

    fileprivate static func attachmentCapacityExceeded(_ message: String) -> WireError {
        WireError(
            code: Code.failedPrecondition,
            kind: .quotaExceeded,
            field: "attachments",
            message: message
        )
    }
}
