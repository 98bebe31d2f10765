// Written by Protocol/generate from casecluster/v1/cluster.proto. Do not edit.

import Primitives

/// A request for the cluster's status.
public struct StatusRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A node.
public struct NodeStatus: Hashable, Sendable, CallMessage {
    /// The node's ID.
    public var nodeID: UInt64 = 0
    /// The address that clients connect to.
    public var address: String = ""
    /// True if the responding node has heard from this node in the last few seconds.
    public var alive: Bool = false
    /// The address that other nodes connect to.
    public var peerAddress: String = ""
    /// The highest version of formats and rules that the node supports, as last reported.
    public var versionKnown: UInt32 = 0
    /// True while the node is drained; see DrainNode.
    public var drained: Bool = false
    /// True while the node is being decommissioned or replaced.
    public var leaving: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.leaving)
        writer.plain(6, self.drained)
        writer.plain(5, self.versionKnown)
        writer.plain(4, self.peerAddress)
        writer.plain(3, self.alive)
        writer.plain(2, self.address)
        writer.plain(1, self.nodeID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.nodeID = try reader.plain(1)
        self.address = try reader.plain(2)
        self.alive = try reader.plain(3)
        self.peerAddress = try reader.plain(4)
        self.versionKnown = try reader.plain(5)
        self.drained = try reader.plain(6)
        self.leaving = try reader.plain(7)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node_id", 2: "address", 3: "alive", 4: "peer_address", 5: "version_known", 6: "drained", 7: "leaving"] }
}

/// One replication group on the responding node.
public struct GroupStatus: Hashable, Sendable, CallMessage {
    /// The Raft group's ID: 0 for the system group, or the shard number plus 1.
    public var group: UInt32 = 0
    /// The leader's node ID, or null if unknown.
    public var leader: UInt64 = 0
    /// The Raft term.
    public var term: UInt64 = 0
    /// The commit index.
    public var commitIndex: UInt64 = 0
    /// The last applied index.
    public var appliedIndex: UInt64 = 0
    /// The last index that a completed checkpoint has made durable in SQLite.
    public var checkpointIndex: UInt64 = 0
    /// The group's current time: the latest timestamp that it has applied or issued.
    package var timeMs: Int64 = 0
    /// The time at which the group's next timer is due, or null if there is none.
    package var nextDueAtMs: Int64 = 0
    /// The case counts, in the numeric order of the statuses, starting with new. Set only for shards.
    public var casesByStatus: [UInt64] = []
    /// The node IDs of the voters.
    public var voters: [UInt64] = []
    /// The node IDs of the learners, which replicate the log but do not vote.
    public var learners: [UInt64] = []
    /// True if the responding node has a replica of the group. If false, the node reports only the
    /// group's members and, if it had recent contact with it, the leader. The other fields are then 0.
    public var held: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(12, self.held)
        writer.repeated(11, self.learners)
        writer.repeated(10, self.voters)
        writer.repeated(9, self.casesByStatus)
        writer.plain(8, self.nextDueAtMs)
        writer.plain(7, self.timeMs)
        writer.plain(6, self.checkpointIndex)
        writer.plain(5, self.appliedIndex)
        writer.plain(4, self.commitIndex)
        writer.plain(3, self.term)
        writer.plain(2, self.leader)
        writer.plain(1, self.group)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.group = try reader.plain(1)
        self.leader = try reader.plain(2)
        self.term = try reader.plain(3)
        self.commitIndex = try reader.plain(4)
        self.appliedIndex = try reader.plain(5)
        self.checkpointIndex = try reader.plain(6)
        self.timeMs = try reader.plain(7)
        self.nextDueAtMs = try reader.plain(8)
        self.casesByStatus = try reader.repeated(9)
        self.voters = try reader.repeated(10)
        self.learners = try reader.repeated(11)
        self.held = try reader.plain(12)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "group", 2: "leader", 3: "term", 4: "commit_index", 5: "applied_index", 6: "checkpoint_index", 7: "time", 8: "next_due_at", 9: "cases_by_status", 10: "voters", 11: "learners", 12: "held"] }
}

/// A node's view of the cluster.
public struct StatusResponse: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var clusterID: String = ""
        internal var nodeID: UInt64 = 0
        internal var nodes: [NodeStatus] = []
        internal var groups: [GroupStatus] = []
        internal var coordinator: UInt64 = 0
        internal var incarnation: UInt64 = 0
        internal var version: String = ""
        internal var shardCount: UInt32 = 0
        internal var directoryVersion: UInt64 = 0
        internal var logBytes: UInt64 = 0
        internal var uptimeMs: UInt64 = 0
        internal var clockJump: ClockJump?
        internal var clusterVersion: UInt32 = 0
        internal var restoreStage: RestoreStage?
        internal var stage: String = ""
        internal var problems: [Problem] = []

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(400, self.stage)
            writer.repeated(15, self.problems)
            writer.optional(14, self.restoreStage)
            writer.plain(13, self.clusterVersion)
            writer.optional(12, self.clockJump)
            writer.plain(11, self.uptimeMs)
            writer.plain(10, self.logBytes)
            writer.plain(9, self.directoryVersion)
            writer.plain(8, self.shardCount)
            writer.plain(7, self.version)
            writer.plain(6, self.incarnation)
            writer.plain(5, self.coordinator)
            writer.repeated(4, self.groups)
            writer.repeated(3, self.nodes)
            writer.plain(2, self.nodeID)
            writer.plain(1, self.clusterID)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.clusterID = try reader.plain(1)
            self.nodeID = try reader.plain(2)
            self.nodes = try reader.repeated(3)
            self.groups = try reader.repeated(4)
            self.coordinator = try reader.plain(5)
            self.incarnation = try reader.plain(6)
            self.version = try reader.plain(7)
            self.shardCount = try reader.plain(8)
            self.directoryVersion = try reader.plain(9)
            self.logBytes = try reader.plain(10)
            self.uptimeMs = try reader.plain(11)
            self.clockJump = try reader.optional(12)
            self.clusterVersion = try reader.plain(13)
            self.restoreStage = try reader.known(14)
            self.problems = try reader.allKnown(15)
            self.stage = try reader.plain(400)
        }
    }

    var box: Box<Fields>

    /// The cluster's ID, as 32 hexadecimal digits.
    public var clusterID: String {
        get { box.value.clusterID }
        _modify { Box.makeUnique(&box); yield &box.value.clusterID }
    }
    /// The responding node.
    public var nodeID: UInt64 {
        get { box.value.nodeID }
        _modify { Box.makeUnique(&box); yield &box.value.nodeID }
    }
    /// All members.
    public var nodes: [NodeStatus] {
        get { box.value.nodes }
        _modify { Box.makeUnique(&box); yield &box.value.nodes }
    }
    /// All groups.
    public var groups: [GroupStatus] {
        get { box.value.groups }
        _modify { Box.makeUnique(&box); yield &box.value.groups }
    }
    /// The node that runs the coordinator, or null if unknown.
    public var coordinator: UInt64 {
        get { box.value.coordinator }
        _modify { Box.makeUnique(&box); yield &box.value.coordinator }
    }
    /// The cluster's incarnation number, which increases with every restore from backup.
    public var incarnation: UInt64 {
        get { box.value.incarnation }
        _modify { Box.makeUnique(&box); yield &box.value.incarnation }
    }
    /// The program's version.
    public var version: String {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// The number of shards, fixed when the cluster was created.
    public var shardCount: UInt32 {
        get { box.value.shardCount }
        _modify { Box.makeUnique(&box); yield &box.value.shardCount }
    }
    /// The directory's version.
    public var directoryVersion: UInt64 {
        get { box.value.directoryVersion }
        _modify { Box.makeUnique(&box); yield &box.value.directoryVersion }
    }
    /// Bytes of live log segments on this node.
    public var logBytes: UInt64 {
        get { box.value.logBytes }
        _modify { Box.makeUnique(&box); yield &box.value.logBytes }
    }
    /// Milliseconds since the node started.
    public var uptimeMs: UInt64 {
        get { box.value.uptimeMs }
        _modify { Box.makeUnique(&box); yield &box.value.uptimeMs }
    }
    /// Set while an admin needs to confirm or reject a jump of this node's clock.
    public var clockJump: ClockJump? {
        get { box.value.clockJump }
        _modify { Box.makeUnique(&box); yield &box.value.clockJump }
    }
    /// The version of formats and rules that the cluster follows.
    public var clusterVersion: UInt32 {
        get { box.value.clusterVersion }
        _modify { Box.makeUnique(&box); yield &box.value.clusterVersion }
    }
    /// Set after a restore from backup, until the cluster has resumed normal operation.
    public var restoreStage: RestoreStage? {
        get { box.value.restoreStage }
        _modify { Box.makeUnique(&box); yield &box.value.restoreStage }
    }
    /// `open` in normal operation. After a restore from backup it is `closed`, `opening` or `read_only`.
    public var stage: String {
        get { box.value.stage }
        _modify { Box.makeUnique(&box); yield &box.value.stage }
    }
    /// The current problems, at most 32. Empty if all is well.
    public var problems: [Problem] {
        get { box.value.problems }
        _modify { Box.makeUnique(&box); yield &box.value.problems }
    }

    public init(
    ) {
        box = Box(Fields())
    }

    public func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    public static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    public func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    public var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "cluster_id", 2: "node_id", 3: "nodes", 4: "groups", 5: "coordinator", 6: "incarnation", 7: "version", 8: "shard_count", 9: "directory_version", 10: "log_bytes", 11: "uptime_ms", 12: "clock_jump", 13: "cluster_version", 14: "restore_stage", 400: "stage", 15: "problems"] }
}

/// A forward jump of the clock in a single-node cluster: more than one day while the node was
/// running, or more than 30 days while it was stopped. Cluster time ignores the jump until an admin
/// confirms it (`Cluster/ConfirmClock`) or the clock is corrected.
public struct ClockJump: Hashable, Sendable, CallMessage {
    /// The current cluster time.
    package var timeMs: Int64 = 0
    /// How far the machine's clock is ahead of cluster time, in milliseconds.
    public var aheadMs: Int64 = 0
    /// An admin has said that the clock is wrong.
    public var refused: Bool = false
    /// The time that the machine's clock shows.
    package var machineTimeMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.machineTimeMs)
        writer.plain(3, self.refused)
        writer.plain(2, self.aheadMs)
        writer.plain(1, self.timeMs)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.timeMs = try reader.plain(1)
        self.aheadMs = try reader.plain(2)
        self.refused = try reader.plain(3)
        self.machineTimeMs = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "time", 2: "ahead_ms", 3: "refused", 4: "machine_time"] }
}

/// An admin's decision about a clock jump.
public struct ConfirmClockRequest: Hashable, Sendable, CallMessage {
    /// True to confirm that the machine's clock is correct, false to reject the jump.
    public var confirm: Bool = false
    /// The value of `ClockJump.ahead_ms` that the admin saw. It prevents the decision from applying to
    /// a different clock jump.
    public var aheadMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.aheadMs)
        writer.plain(1, self.confirm)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.confirm = try reader.plain(1)
        self.aheadMs = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "confirm", 2: "ahead_ms"] }
}

/// The result of a decision about a clock jump.
public struct ConfirmClockResponse: Hashable, Sendable, CallMessage {
    /// The cluster time after the decision.
    package var timeMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.timeMs)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.timeMs = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "time"] }
}

/// A request for all settings.
public struct GetSettingsRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// One setting.
public struct Setting: Hashable, Sendable, CallMessage {
    /// The setting's name, for example reopen-window.
    public var name: String = ""
    /// The setting's value, for example 7d.
    public var value: String = ""
    /// The default value.
    public var `default`: String = ""
    /// A description of the setting's effect.
    public var description: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.description)
        writer.plain(3, self.default)
        writer.plain(2, self.value)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.value = try reader.plain(2)
        self.default = try reader.plain(3)
        self.description = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "value", 3: "default", 4: "description"] }
}

/// All settings.
public struct GetSettingsResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var settings: [Setting] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.settings)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.settings = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "settings"] }
}

/// A request to change one setting.
public struct SetSettingRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The setting's name.
    public var name: String = ""
    /// The new value.
    public var value: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.value)
        writer.plain(2, self.name)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.name = try reader.plain(2)
        self.value = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "name", 3: "value"] }
}

/// The setting after the change.
public struct SetSettingResponse: Hashable, Sendable, CallMessage {
    /// The setting.
    public var setting: Setting = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(1, self.setting)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: Setting = try reader.optional(1) { self.setting = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "setting"] }
}

/// A request to change several settings together.
public struct SetSettingsRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The new values, at most 64. An empty value restores the default.
    public var settings: [NamedValue] = []
    /// Values that the caller has read, at most 64. If a setting has another value by now, the call is
    /// refused with `directory-changed`.
    public var expected: [NamedValue] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.expected)
        writer.repeated(2, self.settings)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.settings = try reader.repeated(2)
        self.expected = try reader.repeated(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "settings", 3: "expected"] }
}

/// Selects the replicas to checksum.
public struct ChecksumsRequest: Hashable, Sendable, CallMessage {
    /// The shards to checksum. Leave it out for all.
    public var shards: [UInt32] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.shards)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.shards = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "shards"] }
}

/// The checksum of one replica.
public struct ShardChecksum: Hashable, Sendable, CallMessage {
    /// The shard.
    public var shard: UInt32 = 0
    /// Everything up to this index has been applied.
    public var appliedIndex: UInt64 = 0
    /// SHA-256 over all rows: equal on replicas that have applied the same entries.
    public var checksum: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.checksum)
        writer.plain(2, self.appliedIndex)
        writer.plain(1, self.shard)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.shard = try reader.plain(1)
        self.appliedIndex = try reader.plain(2)
        self.checksum = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "shard", 2: "applied_index", 3: "checksum"] }
}

/// The checksums of this node's replicas.
public struct ChecksumsResponse: Hashable, Sendable, CallMessage {
    /// The responding node.
    public var nodeID: UInt64 = 0
    /// One checksum per shard.
    public var shards: [ShardChecksum] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.shards)
        writer.plain(1, self.nodeID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.nodeID = try reader.plain(1)
        self.shards = try reader.repeated(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node_id", 2: "shards"] }
}

/// A request to compare the replicas.
public struct VerifyReplicasRequest: Hashable, Sendable, CallMessage {
    /// Returns the state without starting a run.
    public var watchOnly: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.watchOnly)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.watchOnly = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "watch_only"] }
}

/// The result of the last comparison of the replicas.
public struct VerifyReplicasResponse: Hashable, Sendable, CallMessage {
    /// True until the requested run has finished.
    public var running: Bool = false
    /// The damage that is known, one problem for each node.
    public var problems: [Problem] = []
    /// The number of chunks and original messages that the run has repaired.
    public var repaired: UInt32 = 0
    /// The groups of which a replica was down, behind or too busy to be compared, such as "shard 3".
    public var incomplete: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.incomplete)
        writer.plain(3, self.repaired)
        writer.repeated(2, self.problems)
        writer.plain(1, self.running)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.running = try reader.plain(1)
        self.problems = try reader.allKnown(2)
        self.repaired = try reader.plain(3)
        self.incomplete = try reader.repeated(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "running", 2: "problems", 3: "repaired", 4: "incomplete"] }
}

/// A request to drain a node, or to end its drain.
public struct DrainNodeRequest: Hashable, Sendable, CallMessage {
    /// The node's ID.
    public var nodeID: UInt64 = 0
    /// True to end the drain.
    public var undo: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.undo)
        writer.plain(1, self.nodeID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.nodeID = try reader.plain(1)
        self.undo = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node_id", 2: "undo"] }
}

/// The progress of a drain.
public struct DrainNodeResponse: Hashable, Sendable, CallMessage {
    /// The number of Raft groups that would have no leader or no quorum if the node stopped now. The
    /// drained node can be stopped once this is 0.
    public var groupsNeeding: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.groupsNeeding)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.groupsNeeding = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "groups_needing"] }
}

/// Names the node to remove from the cluster.
public struct DecommissionRequest: Hashable, Sendable, CallMessage {
    /// The node's ID, its host name, the first label of that name, or one of its addresses.
    public var node: String = ""
    /// Makes the call fail, instead of beginning again, if the decommission was cancelled.
    public var watchOnly: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.watchOnly)
        writer.plain(1, self.node)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.node = try reader.plain(1)
        self.watchOnly = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node", 2: "watch_only"] }
}

/// Names the node that may join again.
public struct ReadmitRequest: Hashable, Sendable, CallMessage {
    /// The node, named as in DecommissionRequest.
    public var node: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.node)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.node = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node"] }
}

/// The progress of a decommission.
public struct DecommissionResponse: Hashable, Sendable, CallMessage {
    /// The node's ID.
    public var nodeID: UInt64 = 0
    /// The number of shards of which the node still has a replica.
    public var replicas: UInt32 = 0
    /// True once the node is no member any more.
    public var removed: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.removed)
        writer.plain(2, self.replicas)
        writer.plain(1, self.nodeID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.nodeID = try reader.plain(1)
        self.replicas = try reader.plain(2)
        self.removed = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node_id", 2: "replicas", 3: "removed"] }
}

/// A request to list archive runs.
public struct ListArchiveRunsRequest: Hashable, Sendable, CallMessage {
    /// The most runs on the page, from 1 to 100. The default is 10.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.pageToken)
        writer.plain(1, self.pageSize)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.pageSize = try reader.plain(1)
        self.pageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "page_size", 2: "page_token"] }
}

/// One nightly run that archives closed cases.
public struct ArchiveRun: Hashable, Sendable, CallMessage {
    /// The run's number, starting at 1.
    public var number: UInt64 = 0
    /// Cases closed before this time are archived.
    package var boundaryMs: Int64 = 0
    /// The number of shards that have finished.
    public var shardsDone: UInt32 = 0
    /// True if all shards have finished.
    public var finished: Bool = false
    /// The number of years after which cases are erased, or null for never. Copied from the setting
    /// `erase-after` when the run began.
    public var eraseAfterYears: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.eraseAfterYears)
        writer.plain(4, self.finished)
        writer.plain(3, self.shardsDone)
        writer.plain(2, self.boundaryMs)
        writer.plain(1, self.number)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.number = try reader.plain(1)
        self.boundaryMs = try reader.plain(2)
        self.shardsDone = try reader.plain(3)
        self.finished = try reader.plain(4)
        self.eraseAfterYears = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "number", 2: "boundary", 3: "shards_done", 4: "finished", 5: "erase_after_years"] }
}

/// A list of archive runs.
public struct ListArchiveRunsResponse: Hashable, Sendable, CallMessage {
    /// The runs, newest first.
    public var runs: [ArchiveRun] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.runs)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.runs = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "runs", 2: "next_page_token"] }
}

/// A request for a node's metrics.
public struct LoadRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// One replica on the responding node.
public struct GroupLoad: Hashable, Sendable, CallMessage {
    /// The Raft group's ID: 0 for the system group, or the shard number plus 1.
    public var group: UInt32 = 0
    /// The leader's node ID, or 0 if unknown.
    public var leader: UInt64 = 0
    /// True if the responding node leads the group and serves its requests.
    public var leads: Bool = false
    /// The Raft term.
    public var term: UInt64 = 0
    /// The commit index.
    public var commitIndex: UInt64 = 0
    /// The last applied index.
    public var appliedIndex: UInt64 = 0
    /// The replication lag of each other member. Set only on the leader.
    public var lags: [MemberLag] = []
    /// The size of the replica's SQLite file plus its write-ahead log, in bytes.
    public var storeBytes: UInt64 = 0
    /// Milliseconds since the last message from the leader. 0 on the leader itself, and -1 if no
    /// message has arrived.
    public var silentMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(9, self.silentMs)
        writer.plain(8, self.storeBytes)
        writer.repeated(7, self.lags)
        writer.plain(6, self.appliedIndex)
        writer.plain(5, self.commitIndex)
        writer.plain(4, self.term)
        writer.plain(3, self.leads)
        writer.plain(2, self.leader)
        writer.plain(1, self.group)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.group = try reader.plain(1)
        self.leader = try reader.plain(2)
        self.leads = try reader.plain(3)
        self.term = try reader.plain(4)
        self.commitIndex = try reader.plain(5)
        self.appliedIndex = try reader.plain(6)
        self.lags = try reader.repeated(7)
        self.storeBytes = try reader.plain(8)
        self.silentMs = try reader.plain(9)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "group", 2: "leader", 3: "leads", 4: "term", 5: "commit_index", 6: "applied_index", 7: "lags", 8: "store_bytes", 9: "silent_ms"] }
}

/// How far a member is behind its leader.
public struct MemberLag: Hashable, Sendable, CallMessage {
    /// The member.
    public var nodeID: UInt64 = 0
    /// The number of entries in the leader's log that the member is not known to have.
    public var entries: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.entries)
        writer.plain(1, self.nodeID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.nodeID = try reader.plain(1)
        self.entries = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node_id", 2: "entries"] }
}

/// The metrics of one node. Counters are cumulative since the node started.
public struct LoadResponse: Hashable, Sendable, CallMessage {
    /// The responding node.
    public var nodeID: UInt64 = 0
    /// The node's monotonic clock in nanoseconds, for computing rates.
    public var clockNs: UInt64 = 0
    /// Milliseconds since the node started.
    public var uptimeMs: UInt64 = 0
    /// The reasons why the node should not receive calls. Empty if it is ready.
    public var notReadyReasons: [String] = []
    /// The number of completed client calls.
    public var calls: UInt64 = 0
    /// The number of client calls in flight.
    public var callsOpen: UInt64 = 0
    /// The number of client connections.
    public var connections: UInt64 = 0
    /// The number of commands proposed in the groups that the node leads.
    public var commands: UInt64 = 0
    /// The number of committed commands.
    public var commits: UInt64 = 0
    /// The total time from proposal to commit of all committed commands, in nanoseconds.
    public var commitNs: UInt64 = 0
    /// The number of log syncs.
    public var syncs: UInt64 = 0
    /// The total duration of all log syncs, in nanoseconds.
    public var syncNs: UInt64 = 0
    /// Bytes of live log segments.
    public var logBytes: UInt64 = 0
    /// The free space on the data directory's file system, in bytes.
    public var diskFreeBytes: UInt64 = 0
    /// The size of the data directory's file system, in bytes.
    public var diskSizeBytes: UInt64 = 0
    /// Bytes of memory in use.
    public var residentBytes: UInt64 = 0
    /// Processor time in milliseconds.
    public var processorMs: UInt64 = 0
    /// The node's replicas, one per group.
    public var groups: [GroupLoad] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(18, self.groups)
        writer.plain(17, self.processorMs)
        writer.plain(16, self.residentBytes)
        writer.plain(15, self.diskSizeBytes)
        writer.plain(14, self.diskFreeBytes)
        writer.plain(13, self.logBytes)
        writer.plain(12, self.syncNs)
        writer.plain(11, self.syncs)
        writer.plain(10, self.commitNs)
        writer.plain(9, self.commits)
        writer.plain(8, self.commands)
        writer.plain(7, self.connections)
        writer.plain(6, self.callsOpen)
        writer.plain(5, self.calls)
        writer.repeated(4, self.notReadyReasons)
        writer.plain(3, self.uptimeMs)
        writer.plain(2, self.clockNs)
        writer.plain(1, self.nodeID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.nodeID = try reader.plain(1)
        self.clockNs = try reader.plain(2)
        self.uptimeMs = try reader.plain(3)
        self.notReadyReasons = try reader.repeated(4)
        self.calls = try reader.plain(5)
        self.callsOpen = try reader.plain(6)
        self.connections = try reader.plain(7)
        self.commands = try reader.plain(8)
        self.commits = try reader.plain(9)
        self.commitNs = try reader.plain(10)
        self.syncs = try reader.plain(11)
        self.syncNs = try reader.plain(12)
        self.logBytes = try reader.plain(13)
        self.diskFreeBytes = try reader.plain(14)
        self.diskSizeBytes = try reader.plain(15)
        self.residentBytes = try reader.plain(16)
        self.processorMs = try reader.plain(17)
        self.groups = try reader.repeated(18)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node_id", 2: "clock_ns", 3: "uptime_ms", 4: "not_ready_reasons", 5: "calls", 6: "calls_open", 7: "connections", 8: "commands", 9: "commits", 10: "commit_ns", 11: "syncs", 12: "sync_ns", 13: "log_bytes", 14: "disk_free_bytes", 15: "disk_size_bytes", 16: "resident_bytes", 17: "processor_ms", 18: "groups"] }
}

/// Raises the version of formats and rules that the cluster follows.
public struct UpgradeRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The new version. It must not be lower than `StatusResponse.cluster_version`.
    public var version: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.version)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.version = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "version"] }
}

/// Confirms that the version was raised.
public struct UpgradeResponse: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The methods of `casecluster.v1.Cluster`.
package enum ClusterMethods {
    package static let status = ProtocolMethod<StatusRequest, StatusResponse>(path: "/casecluster.v1.Cluster/Status")
    package static let getSettings = ProtocolMethod<GetSettingsRequest, GetSettingsResponse>(path: "/casecluster.v1.Cluster/GetSettings")
    package static let setSetting = ProtocolMethod<SetSettingRequest, SetSettingResponse>(path: "/casecluster.v1.Cluster/SetSetting")
    package static let setSettings = ProtocolMethod<SetSettingsRequest, GetSettingsResponse>(path: "/casecluster.v1.Cluster/SetSettings")
    package static let listArchiveRuns = ProtocolMethod<ListArchiveRunsRequest, ListArchiveRunsResponse>(path: "/casecluster.v1.Cluster/ListArchiveRuns")
    package static let checksums = ProtocolMethod<ChecksumsRequest, ChecksumsResponse>(path: "/casecluster.v1.Cluster/Checksums")
    package static let verifyReplicas = ProtocolMethod<VerifyReplicasRequest, VerifyReplicasResponse>(path: "/casecluster.v1.Cluster/VerifyReplicas")
    package static let drainNode = ProtocolMethod<DrainNodeRequest, DrainNodeResponse>(path: "/casecluster.v1.Cluster/DrainNode")
    package static let decommissionNode = ProtocolMethod<DecommissionRequest, DecommissionResponse>(path: "/casecluster.v1.Cluster/DecommissionNode")
    package static let readmitNode = ProtocolMethod<ReadmitRequest, DecommissionResponse>(path: "/casecluster.v1.Cluster/ReadmitNode")
    package static let load = ProtocolMethod<LoadRequest, LoadResponse>(path: "/casecluster.v1.Cluster/Load")
    package static let confirmClock = ProtocolMethod<ConfirmClockRequest, ConfirmClockResponse>(path: "/casecluster.v1.Cluster/ConfirmClock")
    package static let upgrade = ProtocolMethod<UpgradeRequest, UpgradeResponse>(path: "/casecluster.v1.Cluster/Upgrade")
}
