import CaseAPI
import CaseDirectory
import CaseLabels
import CaseModel
import CaseRuntime
import Logging
import Primitives
import RPC
import RPCServer
import ShardRuntime
import Synchronization
import Translations

/// Implements the status and settings methods of `casecluster.v1.Cluster`.
package struct ClusterService: Sendable {
    static let name = "casecluster.v1.Cluster"
    /// The default page size when listing the runs of the nightly archive job.
    static let nightsDefault = 10
    /// The maximum page size when listing the runs of the nightly archive job.
    static let nightsMax = 100

    let context: ServiceContext
    let log: LogWriter
    let startedAt: Int64
    /// The client for calls to other nodes. Nil if this node cannot have peers.
    let calls: RPCPeerClient?
    /// Returns this node's current metrics, or nil until the node is serving.
    let load: @Sendable () async throws -> LoadResponse?
    let logger: Logger

    package init(
        context: ServiceContext,
        log: LogWriter,
        startedAt: Int64,
        calls: RPCPeerClient?,
        load: @escaping @Sendable () async throws -> LoadResponse?,
        logger: Logger
    ) {
        self.context = context
        self.log = log
        self.startedAt = startedAt
        self.calls = calls
        self.load = load
        self.logger = logger
    }

    func register(in router: inout RPCRouter) {
        router.unary(ClusterMethods.status, calling: status)
        context.lookUp(&router, ClusterMethods.getSettings, settings)
        context.change(&router, ClusterMethods.setSetting, setSetting)
        context.change(&router, ClusterMethods.setSettings, setSettings)
        context.lookUp(&router, ClusterMethods.listArchiveRuns, listArchiveRuns)
        router.unary(ClusterMethods.load, calling: answerLoad)
        router.unary(ClusterMethods.confirmClock, calling: confirmClock)
        ChecksumService(context: context).register(in: &router)
        NodesService(context: context, calls: calls).register(in: &router)
    }

    private static func requireStaff(_ actor: Actor) throws(WireError) {
        guard actor.role != .requester else {
            throw .forbidden(actor.role, needs: "staff or an admin")
        }
    }

    // MARK: Status

    @Sendable
    private func status(_ request: StatusRequest, _ reply: MessageReply<StatusResponse>) {
        context.answering(reply) { actor throws(WireError) in
            try Self.requireStaff(actor)
            let isAdmin = context.isAdmin(actor)
            let elsewhere = context.shards.filter { $0.local == nil }
            guard !elsewhere.isEmpty else { return gatherStatus(reply, forAdmin: isAdmin) }
            // This node learns the leader of such a shard only when it sends a command there.
            Task {
                await findLeaders(of: elsewhere)
                gatherStatus(reply, forAdmin: isAdmin)
            }
        }
    }

    private func findLeaders(of shards: [GroupRoute<ShardMachine>]) async {
        guard let calls else { return }
        await withDiscardingTaskGroup { tasks in
            for peer in calls.links.alive {
                tasks.addTask {
                    let led = await calls.led(
                        at: peer,
                        within: .milliseconds(NodesService.askMilliseconds)
                    )
                    let groups = Set(led.map(\.group))
                    for shard in shards where groups.contains(shard.group.rawValue) {
                        shard.noteLeader(peer)
                    }
                }
            }
        }
    }

    private func gatherStatus(_ reply: MessageReply<StatusResponse>, forAdmin isAdmin: Bool) {
        let gather = StatusGather(count: context.shards.count + 1) { [self] groups in
            log.segmentBytes { bytes in
                reply.complete(response(groups, logBytes: bytes, forAdmin: isAdmin))
            }
        }
        let now = context.clock.now()
        let system = context.system
        GroupStatus.read(system.replica) { status in
            var group = status
            group.timeMs = system.machine.time.rawValue
            gather.take(group)
        }
        for shard in context.shards {
            guard let replica = shard.local else {
                gather.take(GroupStatus(elsewhere: shard, in: system.machine.state))
                continue
            }
            GroupStatus.read(replica) { status in
                var group = status
                let state = replica.machine.store.state
                group.timeMs = max(state.shardTime, now).rawValue
                group.casesByStatus = CaseStatus.allCases.map { state.count($0) }
                gather.take(group)
            }
        }
    }

    private func response(
        _ groups: [GroupStatus],
        logBytes: UInt64,
        forAdmin isAdmin: Bool
    ) -> StatusResponse {
        let state = context.system.machine.state
        return StatusResponse.with {
            $0.clusterID = Hex.encode(state.cluster?.id ?? [])
            $0.nodeID = context.node.rawValue
            $0.nodes = state.activeMembers.map { member in
                var node = context.status(of: member)
                node.versionKnown = member.versionKnown.rawValue
                return node
            }
            $0.groups = groups.sorted { $0.group < $1.group }
            $0.coordinator = context.system.replica.leadership.leader?.rawValue ?? 0
            $0.incarnation = state.cluster?.incarnation ?? 0
            $0.restoreStage = state.restoreStage
            $0.stage = state.restoreStage?.label.replacing("-", with: "_") ?? "open"
            $0.problems = context.problems(forAdmin: isAdmin).map(\.summarized)
            $0.version = ProgramVersion.text
            $0.clusterVersion = state.clusterVersion.rawValue
            $0.shardCount = UInt32(context.shards.count)
            $0.directoryVersion = state.directoryVersion
            $0.logBytes = logBytes
            $0.uptimeMs = UInt64(max(0, SystemClock.monotonicMilliseconds() - startedAt))
            guard let step = context.clock.step else { return }
            $0.clockJump = ClockJump.with {
                $0.timeMs = step.time.rawValue
                $0.aheadMs = step.ahead.milliseconds
                $0.refused = step.isRefused
                $0.machineTimeMs = (step.time + step.ahead).rawValue
            }
        }
    }

    @Sendable
    private func confirmClock(
        _ request: ConfirmClockRequest,
        _ reply: MessageReply<ConfirmClockResponse>
    ) {
        context.answering(reply) { [context, logger] actor throws(WireError) in
            try context.requireAdmin(actor)
            let ahead = TimeSpan(milliseconds: request.aheadMs)
            guard let time = context.clock.judge(isRight: request.confirm, ahead: ahead) else {
                throw .noClockStep
            }
            logger.notice(
                request.confirm
                    ? "an admin accepted the clock jump: following the system clock"
                    : "an admin rejected the clock jump: ignoring the system clock",
                metadata: [
                    "admin": "\(actor.id)", "time": "\(time)",
                    "clock": "\(request.confirm ? time : time + ahead)",
                ]
            )
            reply.complete(ConfirmClockResponse.with { $0.timeMs = time.rawValue })
        }
    }

    /// Returns the metrics that `casectl cluster top` shows.
    @Sendable
    private func answerLoad(_ request: LoadRequest, _ reply: MessageReply<LoadResponse>) {
        context.answering(reply) { [load] actor throws(WireError) in
            try context.requireAdmin(actor)
            // Start a task, because `load` is asynchronous. One task per call is cheap enough,
            // because each client polls only once a second.
            Task {
                do {
                    guard let response = try await load() else {
                        return reply.fail(RPCStatus(WireError.notFounded))
                    }
                    reply.complete(response)
                } catch {
                    reply.fail(RPCStatus(.cancelled, "the node is stopping"))
                }
            }
        }
    }

    // MARK: Settings

    @Sendable
    private func settings(
        _ request: GetSettingsRequest,
        _ actor: Actor
    ) throws(WireError) -> @Sendable (SystemState) -> GetSettingsResponse {
        try Self.requireStaff(actor)
        return { GetSettingsResponse($0.settings) }
    }

    @Sendable
    private func setSetting(
        _ request: SetSettingRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<SetSettingResponse> {
        let command = try command(setting: [NamedValue(request.name, request.value)], by: actor)
        return SystemChange(command: command) { [context] _ in
            let settings = context.system.machine.state.settings
            let row = ClusterSettings.descriptions.first { $0.name == request.name }
            return SetSettingResponse.with {
                if let row { $0.setting = Setting(row, in: settings) }
            }
        }
    }

    @Sendable
    private func setSettings(
        _ request: SetSettingsRequest,
        _ actor: Actor
    ) throws(WireError) -> SystemChange<GetSettingsResponse> {
        let isChecked = !request.expected.isEmpty
        return SystemChange(
            command: try command(setting: request.settings, by: actor),
            condition: isChecked ? .settings(SettingValues(values: request.expected)) : nil
        ) { [context] _ in GetSettingsResponse(context.system.machine.state.settings) }
    }

    /// Returns the command that changes the settings, after the checks that only a node can make.
    private func command(
        setting pairs: [NamedValue],
        by actor: Actor
    ) throws(WireError) -> SystemCommand {
        for pair in pairs {
            guard !pair.name.isEmpty else { throw WireError.invalid("name", "is required") }
            if pair.name == "signature" || pair.name == "sender-name" {
                try EmailNames.check(pair.value, field: pair.name)
            }
            if pair.name == "language", !pair.value.isEmpty, Language.named(pair.value) == nil {
                let codes = Language.all.map(\.code).joined(separator: ", ")
                throw WireError.invalid("language", "takes one of \(codes)")
            }
        }
        let checked = try QueueRuleSync.checked(pairs, now: context.clock.now()) { $0.rawValue }
        return .setSettings(try context.sealingSecrets(in: checked, by: actor))
    }

    @Sendable
    private func listArchiveRuns(
        _ request: ListArchiveRunsRequest,
        _ actor: Actor
    ) throws(WireError) -> @Sendable (SystemState) -> ListArchiveRunsResponse {
        try Self.requireStaff(actor)
        let paging = try Paging(
            "archive runs",
            size: request.pageSize,
            token: request.pageToken,
            default: Self.nightsDefault,
            max: Self.nightsMax
        )
        let below = try paging.numbers(1)?[0] ?? .max
        return { state in
            let older = state.archiveRuns.reversed().map(ArchiveRun.init).filter {
                $0.number < below
            }
            var response = ListArchiveRunsResponse()
            response.runs = Array(older.prefix(paging.size))
            if older.count > paging.size {
                response.nextPageToken = paging.token(afterNumbers: older[paging.size - 1].number)
            }
            return response
        }
    }
}

extension WireError {
    /// There is no clock jump to confirm, or it differs from the one that the admin saw.
    fileprivate static let noClockStep = WireError(
        code: Code.failedPrecondition,
        kind: .noClockStep,
        field: "ahead_ms",
        message:
            "this node's clock has not stepped ahead by that much: see casectl cluster status"
    )
}

extension ArchiveRun {
    init(_ night: NightRecord) {
        self.init()
        number = night.number
        boundaryMs = night.boundary.rawValue
        shardsDone = UInt32(night.shardsDone.count)
        finished = night.finishedAt != nil
        eraseAfterYears = night.eraseAfterYears
    }
}

extension GroupStatus {
    /// Replies with a local replica's status, on its event loop.
    fileprivate static func read<Machine>(
        _ replica: ReplicaHost<Machine>,
        _ reply: @escaping @Sendable (Self) -> Void
    ) {
        replica.status { status in
            var result = Self()
            result.group = status.group.rawValue
            result.leader = status.lead.rawValue
            result.term = status.term.rawValue
            result.commitIndex = status.commit.rawValue
            result.appliedIndex = status.applied.rawValue
            result.voters = status.configuration.voters.voters.map(\.rawValue)
            result.learners = status.configuration.learners.map(\.rawValue)
            result.held = true
            result.checkpointIndex = replica.checkpointIndex.rawValue
            reply(result)
        }
    }

    /// Builds the status from the shard map, for a shard that has no replica on this node.
    init(elsewhere shard: GroupRoute<ShardMachine>, in state: SystemState) {
        self.init()
        group = shard.group.rawValue
        leader = shard.leader?.rawValue ?? 0
        guard let placement = state.placement(of: shard.shard) else { return }
        voters = placement.voters.sorted().map(\.rawValue)
        learners = placement.learners.map(\.rawValue)
    }
}

extension GetSettingsResponse {
    fileprivate init(_ all: ClusterSettings) {
        self.init()
        settings = ClusterSettings.descriptions.map { Setting($0, in: all) }
            .sorted { $0.name < $1.name }
    }
}

extension Setting {
    init(_ row: ClusterSettings.Description, in settings: ClusterSettings) {
        self.init()
        name = row.name
        value = settings.value(of: row.name) ?? ""
        self.default = row.defaultValue
        description = "\(row.purpose) Takes \(row.form)."
    }
}

/// Collects the status of every Raft group.
private final class StatusGather: Sendable {
    private let state: Mutex<(groups: [GroupStatus], missing: Int)>
    private let reply: @Sendable ([GroupStatus]) -> Void

    init(count: Int, reply: @escaping @Sendable ([GroupStatus]) -> Void) {
        state = Mutex(([], count))
        self.reply = reply
    }

    func take(_ group: GroupStatus) {
        let all: [GroupStatus]? = state.withLock { state in
            state.groups.append(group)
            state.missing -= 1
            return state.missing == 0 ? state.groups : nil
        }
        if let all { reply(all) }
    }
}
