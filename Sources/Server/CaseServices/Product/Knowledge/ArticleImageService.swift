import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Stores and serves the images of articles. Each is a file in the shard that its digest chooses,
/// because every node holds the system group in memory.
struct ArticleImageService: Sendable {
    /// The limit for all images. The shards have equal parts of it, but each at least
    /// `shardBytesMin`. Agents may fill only half, so that they can't keep supervisors from working.
    private static let clusterBytesMax: UInt64 = 8 << 30
    private static let shardBytesMin: UInt64 = 64 << 20
    /// A smaller image counts as this many bytes, so that the limits also bound their number.
    fileprivate static let countedBytesMin = 64 << 10
    /// An agent's new images in an hour on one node, in KiB.
    private static let agentKibibytes: Int64 = 100 << 10
    /// Each waiting upload holds its whole image in memory.
    private static let waitingMax = 8
    private static let readRequestBytesMax = 1 << 10

    let context: ServiceContext
    private let turns = KeyedLock()

    init(context: ServiceContext) { self.context = context }

    func register(in router: inout RPCRouter) {
        let (gate, bytesMax) = (router.gate, router.messageBytesMax)
        defer { (router.gate, router.messageBytesMax) = (gate, bytesMax) }
        context.serve(&router, ArticlesMethods.getImage) { request, actor in
            guard actor.role.readsCases || context.isAdmin(actor) else {
                throw WireError.forbidden(actor.role, needs: "staff, or an admin")
            }
            return try await read(request, isStaff: true)
        }
        // A file that is somewhat too large gets an error that names the field.
        router.messageBytesMax = ArticleImage.bytesMax + Features.requestBytesMax
        context.serve(&router, ArticlesMethods.addImage) { request, actor in
            let digest = try await add(request.content, by: actor)
            return .with { $0.path = ArticleImage.path(of: digest) }
        }
        (router.gate, router.messageBytesMax) = ({ admitReader($0) }, Self.readRequestBytesMax)
        context.serveAnybody(&router, HelpCenterMethods.getImage) { request, _ in
            try await read(request, isStaff: false)
        }
    }

    private func add(_ content: [UInt8], by actor: Actor) async throws -> SHA256Digest {
        let publishes = context.system.machine.state.user(actor.id)?.mayPublish == true
        guard actor.role == .agent || actor.role != .requester && publishes else {
            throw WireError.forbidden(actor.role, needs: "an agent, a supervisor or an admin")
        }
        guard ArticleImage.fileType(of: content) != nil else {
            throw WireError.invalid("content", "takes a PNG, JPEG, GIF or WebP image")
        }
        let file = Attachment(size: UInt64(content.count), sha256: SHA256Digest(hashing: content))
        let shard = context.shard(ofImage: file.sha256)
        let keep = ShardRequest<QuotaDecision>.addImage(file.sha256, size: file.size)
        // A case's attachment with the same bytes does not count: it is outside the limits here.
        let known = try await context.query(
            ReadImageChunk(file: file.sha256, number: .max),
            of: shard
        )
        if known != nil, try await context.propose(keep, to: shard).refusalAsError.get() == .granted
        {
            return file.sha256
        }
        guard await turns.enter("", waitingMax: Self.waitingMax) else {
            let limit = Self.waitingMax + 1
            throw WireError(ReplicaFailure.overloaded(inFlight: limit, limit: limit))
        }
        defer { turns.leave("") }
        try await charge(content.count, to: shard, agent: publishes ? nil : actor)
        try await context.store(content, as: file, in: shard)
        // The erasure of a message with the same file may have removed a chunk. The client retries.
        guard try await context.propose(keep, to: shard).refusalAsError.get() == .granted else {
            throw WireError(ReplicaFailure.outcomeUnknown)
        }
        return file.sha256
    }

    private func charge(
        _ bytes: Int,
        to shard: GroupRoute<ShardMachine>,
        agent: Actor?
    ) async throws {
        func full(_ message: String) -> WireError {
            WireError(
                code: WireError.Code.failedPrecondition,
                kind: .quotaExceeded,
                field: "content",
                message: message
            )
        }
        guard !context.isShortOfSpace else { throw full("this node's disk is nearly full") }
        let size = max(bytes, Self.countedBytesMin)
        let part = max(Self.clusterBytesMax / UInt64(context.shards.count), Self.shardBytesMin)
        let total = try await context.query(ReadImagesSize(), of: shard) + UInt64(size)
        guard total <= part else {
            throw full("there is no room for more images: remove articles, and wait a day")
        }
        guard let agent else { return }
        guard total <= part / 2 else {
            throw full("the remaining room for images is for supervisors and admins")
        }
        let cost = Int64(size >> 10)
        if let wait = context.budgets.uploads.charge(cost, to: agent.payer, of: Self.agentKibibytes)
        {
            throw full("too many images in a short time: try again in \(wait / 60_000 + 1) min")
        }
    }

    private func read(_ request: GetImageRequest, isStaff: Bool) async throws -> ImageChunk {
        let missing = WireError(SystemRefusal.notFound(field: "path", id: request.path))
        guard let file = ArticleImage.digest(ofPath: request.path) else { throw missing }
        if !isStaff {
            // A lagging node would serve the image of an article that is internal by now.
            try await context.catchUpDirectory()
            guard context.system.machine.state.isPublic(image: file) else { throw missing }
        }
        let query = ReadImageChunk(file: file, number: request.chunk)
        guard let chunk = try await context.query(query, of: context.shard(ofImage: file)) else {
            throw missing
        }
        return chunk
    }

    /// Only the web server counts the memory of responses that a stranger is slow to read.
    private func admitReader(_ call: RPCContext) -> RPCRouter.Admission {
        guard call.peer.isInProcess else { return .refused(RPCStatus(WireError.unauthenticated)) }
        let rate = context.system.machine.state.settings.requesterRate
        let reader = Budget.Payer(name: context.callerNetwork(call), network: nil)
        if let wait = context.budgets.images.charge(1, to: reader, of: rate) {
            return .refused(RPCStatus(WireError.rateLimited(retryAfterMilliseconds: wait)))
        }
        return .granted(.anonymous)
    }
}

extension ServiceContext {
    func shard(ofImage file: SHA256Digest) -> GroupRoute<ShardMachine> {
        shards[Int(file.prefix64 % UInt64(shards.count))]
    }

    /// Keeps the images of an article that is about to be saved, so that `ArticleImageSweep` can't
    /// remove one in between.
    /// - Throws: `invalid` if the text names an image that is not stored, unless it did so before.
    func keepImages(of article: ArticleRecord, by actor: Actor) async throws {
        let named = ArticleImage.digests(in: article.text)
        guard !named.isEmpty else { return }
        try await catchUpDirectory()
        let state = system.machine.state
        // The system group gives the refusal. Such a caller must not write to the shards.
        guard state.refusal(of: .put(article), by: actor.id) == nil else { return }
        let kept = Set(state.article(article.name)?.images ?? [])
        let added = named.filter { !kept.contains($0) }
        try await withThrowingDiscardingTaskGroup { group in
            for files in Dictionary(grouping: added, by: { shard(ofImage: $0).shard }).values {
                group.addTask { try await self.keep(files) }
            }
        }
    }

    /// Keeps images of one shard.
    private func keep(_ files: [SHA256Digest]) async throws {
        let home = shard(ofImage: files[0])
        let kept = try await propose(.keepImages(files), to: home).refusalAsError.get()
        guard kept.count < files.count else { return }
        for file in files
        where try await query(ReadImageChunk(file: file, number: .max), of: home) == nil {
            throw WireError.missingImage(file, in: "article.text")
        }
        // The missing image has been added meanwhile, so the client's retry succeeds.
        throw WireError(ReplicaFailure.outcomeUnknown)
    }

    /// Returns a whole image, or nil if it is not stored.
    func content(ofImage file: SHA256Digest) async throws -> [UInt8]? {
        var content: [UInt8] = []
        for number in UInt32(0)... {
            let read = ReadImageChunk(file: file, number: number)
            guard let chunk = try await query(read, of: shard(ofImage: file)) else { return nil }
            content += chunk.content
            if !chunk.more { break }
        }
        return content
    }
}

extension WireError {
    static func missingImage(_ file: SHA256Digest, in field: String) -> WireError {
        invalid(field, "shows the image \(ArticleImage.path(of: file)), which does not exist")
    }
}

extension ReadImageChunk: ShardQuery {
    static let readsFile = true

    func read(_ shard: ShardReader) throws -> ImageChunk? {
        guard let size = try shard.size(ofImage: file) else { return nil }
        var chunk = ImageChunk()
        chunk.content =
            try shard.content(of: .chunk(file: file, number: UInt64(number))).checked()?.content
            ?? []
        (chunk.size, chunk.more) = (UInt32(size), (Int(number) + 1) * CaseLimits.chunkBytes < size)
        return chunk
    }
}

extension ReadImagesSize: ShardQuery {
    func read(_ shard: ShardReader) throws -> UInt64 {
        try shard.sizeOfImages(chunkBytesMin: ArticleImageService.countedBytesMin)
    }
}
