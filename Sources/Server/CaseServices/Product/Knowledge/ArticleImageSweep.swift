import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import NIOPosix
import Primitives
import ShardRuntime

/// Tells the shards that this node leads which of their images no kept version of an article names,
/// after a change of the articles and with each archive run. A shard removes an image when it hears
/// that again a day later.
struct ArticleImageSweep {
    private static let roundPause = Duration.seconds(1)
    /// The images of one command. Removing one may delete 5 MiB.
    private static let batchMax = 32

    private let context: ServiceContext
    private let log: RateLimitedLogger
    private let alarm = JobAlarm()
    /// The articles' version and the archive run at each shard's last sweep.
    private var swept: [ShardID: [UInt64]] = [:]
    /// The images of each article's earlier versions, which are on disk only.
    private var earlier: [ArticleKey: Set<SHA256Digest>] = [:]

    /// Runs until its task is cancelled.
    static func run(_ context: ServiceContext, log: RateLimitedLogger) async {
        var sweep = Self(context: context, log: log)
        var seen: UInt64 = 0
        while await context.wait(for: sweep.alarm, after: roundPause) {
            let version = context.system.machine.state.articlesVersion
            defer { seen = version }
            // An import is still running if the version has changed again.
            if version != seen {
                sweep.alarm.ring()
            } else if !context.isReadOnly {
                await sweep.sweepShards(at: version)
            }
        }
    }

    private init(context: ServiceContext, log: RateLimitedLogger) {
        (self.context, self.log) = (context, log)
    }

    private mutating func sweepShards(at version: UInt64) async {
        var known: Set<SHA256Digest>?
        let night = context.system.machine.state.lastArchiveRun?.number ?? 0
        for shard in context.shards where shard.isLeader && swept[shard.shard] != [version, night] {
            do {
                let images = try await context.read(shard) { try $0.images() }
                if !images.isEmpty, known == nil { known = try await namedImages() }
                let named = known ?? []
                let unnamed = images.filter { !named.contains($0.file) }.map(\.file)
                let namedAgain = images.filter { !$0.isKept && named.contains($0.file) }.map(\.file)
                try await send(namedAgain, to: shard) { .keepImages($0) }
                try await send(unnamed, to: shard) { .releaseImages($0) }
                swept[shard.shard] = [version, night]
            } catch {
                alarm.ring()
                log.notice("failed to sweep unused images", metadata: ["error": "\(error)"])
            }
        }
    }

    private func send(
        _ files: [SHA256Digest],
        to shard: GroupRoute<ShardMachine>,
        as request: ([SHA256Digest]) -> ShardRequest<BatchProgress>
    ) async throws {
        for start in stride(from: 0, to: files.count, by: Self.batchMax) {
            let batch = Array(files.dropFirst(start).prefix(Self.batchMax))
            _ = try await context.propose(request(batch), to: shard).refusalAsError.get()
        }
    }

    private mutating func namedImages() async throws -> Set<SHA256Digest> {
        try await context.catchUpDirectory()
        let machine = context.system.machine
        var (named, fresh) = (Set<SHA256Digest>(), [ArticleKey: Set<SHA256Digest>]())
        for article in machine.state.articles {
            let key = ArticleKey(article)
            var images = earlier[key] ?? []
            if earlier[key] == nil, article.version > 1 {
                images = try await NIOThreadPool.singleton.runIfActive {
                    let versions = try machine.versions(
                        ofArticle: article.name,
                        below: article.version,
                        limit: article.keptVersions.count
                    )
                    return Set(versions.flatMap(\.images))
                }
            }
            fresh[key] = images
            named.formUnion(images)
            named.formUnion(article.images)
        }
        earlier = fresh
        return named
    }
}
