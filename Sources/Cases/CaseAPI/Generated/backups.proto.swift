// Written by Protocol/generate from casecluster/v1/backups.proto. Do not edit.

import Primitives

/// The states of a cluster that was restored from a backup or recovered from one disk.
public enum RestoreStage: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// People can work, but no mailbox is read, no timer fires and no email leaves.
    case closed = 1
    /// The cluster is rereading its mailboxes. Afterwards, timers and outgoing email resume
    /// automatically.
    case opening = 2
    /// The cluster is a read-only copy for looking up data. It cannot be switched to normal operation.
    case readOnly = 3

    public var label: String {
        switch self {
        case .closed: "closed"
        case .opening: "opening"
        case .readOnly: "read-only"
        }
    }
}

/// The place that keeps a backup, or the object storage.
public struct StorageTarget: Hashable, Sendable, ProtoMessage {
    /// `s3://BUCKET/FOLDER`. For a backup, also the absolute path of a directory that all nodes see.
    public var location: String
    /// The S3 server's URL. Null means Amazon's server for the region.
    public var endpoint: String
    /// The S3 region. Null means us-east-1.
    public var region: String
    /// The ID of the S3 access key. If it is null, each node finds credentials in its own environment,
    /// and renews them.
    public var accessKey: String

    public init(
        location: String = "",
        endpoint: String = "",
        region: String = "",
        accessKey: String = ""
    ) {
        self.location = location
        self.endpoint = endpoint
        self.region = region
        self.accessKey = accessKey
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.accessKey)
        writer.plain(3, self.region)
        writer.plain(2, self.endpoint)
        writer.plain(1, self.location)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.location = try reader.plain(1)
        self.endpoint = try reader.plain(2)
        self.region = try reader.plain(3)
        self.accessKey = try reader.plain(4)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.location.hasSameBytes(as: right.location) else { return false }
        guard left.endpoint.hasSameBytes(as: right.endpoint) else { return false }
        guard left.region.hasSameBytes(as: right.region) else { return false }
        guard left.accessKey.hasSameBytes(as: right.accessKey) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "location", 2: "endpoint", 3: "region", 4: "access_key"] }
}

/// The place and the options of a backup.
public struct CreateBackupRequest: Hashable, Sendable, CallMessage {
    /// The place that keeps the backup.
    public var target: StorageTarget = .init()
    /// The secret of the S3 access key.
    public var secret: String = ""
    /// The backup's encryption key, as 64 hexadecimal digits. If it is empty, see `encrypt`.
    public var key: String = ""
    /// How far back a restore can reach, in milliseconds. 0 keeps the current value, or selects 30
    /// days for a new backup.
    public var keepMs: Int64 = 0
    /// Whether to encrypt a backup without `key`, with a key that the cluster makes and puts into the
    /// rescue file. By default the present backup stays as it is, and a new one is encrypted if it is in S3.
    public var encrypt: Bool?
    /// The session token of temporary S3 credentials.
    public var sessionToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.sessionToken)
        writer.optional(5, self.encrypt)
        writer.plain(4, self.keepMs)
        writer.plain(3, self.key)
        writer.plain(2, self.secret)
        writer.unlessEmpty(1, self.target)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: StorageTarget = try reader.optional(1) { self.target = value }
        self.secret = try reader.plain(2)
        self.key = try reader.plain(3)
        self.keepMs = try reader.plain(4)
        self.encrypt = try reader.optional(5)
        self.sessionToken = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "target", 2: "secret", 3: "key", 4: "keep_ms", 5: "encrypt", 6: "session_token"] }
}

/// A copy of the rescue file to check.
public struct RescueFileRequest: Hashable, Sendable, CallMessage {
    /// The text of a copy of `rescue.json`.
    public var content: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.content)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.content = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "content"] }
}

/// Has no fields.
public struct BackupRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A test restore that verifies the backup.
public struct BackupDrill: Hashable, Sendable, ProtoMessage {
    /// The time at which the test restore began.
    public var startedAt: Timestamp
    /// The time at which the test restore finished, or null while it runs.
    public var finishedAt: Timestamp
    /// The number of shards that are restored and verified.
    public var shards: UInt32
    /// The number of cases whose audit chain is intact. Deleted ones are checked too, but not counted.
    public var cases: UInt64
    /// The reason why the test restore failed. Null unless it failed.
    public var error: String
    /// True if the backup itself is damaged, rather than out of reach.
    public var foundDamage: Bool
    /// Names the missing spare objects that the drill wrote. A crash leaves them out.
    public var completed: String
    /// The number of objects in the object storage that match their digests.
    public var objects: UInt64

    public init(
        startedAt: Timestamp = .zero,
        finishedAt: Timestamp = .zero,
        shards: UInt32 = 0,
        cases: UInt64 = 0,
        error: String = "",
        foundDamage: Bool = false,
        completed: String = "",
        objects: UInt64 = 0
    ) {
        self.startedAt = startedAt
        self.finishedAt = finishedAt
        self.shards = shards
        self.cases = cases
        self.error = error
        self.foundDamage = foundDamage
        self.completed = completed
        self.objects = objects
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(8, self.objects)
        writer.plain(7, self.completed)
        writer.plain(6, self.foundDamage)
        writer.plain(5, self.error)
        writer.plain(4, self.cases)
        writer.plain(3, self.shards)
        writer.plain(2, self.finishedAt)
        writer.plain(1, self.startedAt)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.startedAt = try reader.plain(1)
        self.finishedAt = try reader.plain(2)
        self.shards = try reader.plain(3)
        self.cases = try reader.plain(4)
        self.error = try reader.plain(5)
        self.foundDamage = try reader.plain(6)
        self.completed = try reader.plain(7)
        self.objects = try reader.plain(8)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.startedAt == right.startedAt else { return false }
        guard left.finishedAt == right.finishedAt else { return false }
        guard left.shards == right.shards else { return false }
        guard left.cases == right.cases else { return false }
        guard left.error.hasSameBytes(as: right.error) else { return false }
        guard left.foundDamage == right.foundDamage else { return false }
        guard left.completed.hasSameBytes(as: right.completed) else { return false }
        guard left.objects == right.objects else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "started_at", 2: "finished_at", 3: "shards", 4: "cases", 5: "error", 6: "found_damage", 7: "completed", 8: "objects"] }
}

/// The reason why a node can't write to the backup.
public struct BackupProblem: Hashable, Sendable, ProtoMessage {
    /// The node's ID.
    public var nodeID: NodeID
    /// The cause.
    public var reason: String

    public init(
        nodeID: NodeID,
        reason: String = ""
    ) {
        self.nodeID = nodeID
        self.reason = reason
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.reason)
        writer.plain(1, self.nodeID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.nodeID = try reader.plain(1)
        self.reason = try reader.plain(2)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.nodeID == right.nodeID else { return false }
        guard left.reason.hasSameBytes(as: right.reason) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node_id", 2: "reason"] }
}

/// The state of the backup.
public struct BackupStatus: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var target: StorageTarget?
        internal var encrypted: Bool = false
        internal var keepMs: Int64 = 0
        internal var requestedAtMs: Int64 = 0
        internal var groups: UInt32 = 0
        internal var groupsCopied: UInt32 = 0
        internal var restorableFromMs: Int64 = 0
        internal var restorableUntilMs: Int64 = 0
        internal var problems: [BackupProblem] = []
        internal var drillRequestedAtMs: Int64 = 0
        internal var drill: BackupDrill = .init()
        internal var verifiedAtMs: Int64 = 0
        internal var gapFromMs: Int64 = 0
        internal var gapUntilMs: Int64 = 0
        internal var damagedBeforeMs: Int64 = 0
        internal var ageMs: Int64 = 0
        internal var lostAttachments: [String] = []
        internal var drillRunning: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(400, self.drillRunning)
            writer.repeated(20, self.lostAttachments)
            writer.plain(16, self.ageMs)
            writer.plain(15, self.damagedBeforeMs)
            writer.plain(14, self.gapUntilMs)
            writer.plain(13, self.gapFromMs)
            writer.plain(12, self.verifiedAtMs)
            writer.unlessEmpty(11, self.drill)
            writer.plain(10, self.drillRequestedAtMs)
            writer.repeated(9, self.problems)
            writer.plain(8, self.restorableUntilMs)
            writer.plain(7, self.restorableFromMs)
            writer.plain(6, self.groupsCopied)
            writer.plain(5, self.groups)
            writer.plain(4, self.requestedAtMs)
            writer.plain(3, self.keepMs)
            writer.plain(2, self.encrypted)
            writer.optional(1, self.target)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.target = try reader.optional(1)
            self.encrypted = try reader.plain(2)
            self.keepMs = try reader.plain(3)
            self.requestedAtMs = try reader.plain(4)
            self.groups = try reader.plain(5)
            self.groupsCopied = try reader.plain(6)
            self.restorableFromMs = try reader.plain(7)
            self.restorableUntilMs = try reader.plain(8)
            self.problems = try reader.repeated(9)
            self.drillRequestedAtMs = try reader.plain(10)
            if let value: BackupDrill = try reader.optional(11) { self.drill = value }
            self.verifiedAtMs = try reader.plain(12)
            self.gapFromMs = try reader.plain(13)
            self.gapUntilMs = try reader.plain(14)
            self.damagedBeforeMs = try reader.plain(15)
            self.ageMs = try reader.plain(16)
            self.lostAttachments = try reader.repeated(20)
            self.drillRunning = try reader.plain(400)
        }
    }

    var box: Box<Fields>

    /// The place that keeps the backup. Null if the cluster has none.
    public var target: StorageTarget? {
        get { box.value.target }
        _modify { Box.makeUnique(&box); yield &box.value.target }
    }
    /// True if the backup is encrypted.
    public var encrypted: Bool {
        get { box.value.encrypted }
        _modify { Box.makeUnique(&box); yield &box.value.encrypted }
    }
    /// How far back a restore can reach, in milliseconds.
    public var keepMs: Int64 {
        get { box.value.keepMs }
        _modify { Box.makeUnique(&box); yield &box.value.keepMs }
    }
    /// The time of the last `Create` call.
    package var requestedAtMs: Int64 {
        get { box.value.requestedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.requestedAtMs }
    }
    /// The number of replication groups: the shards and the system group.
    public var groups: UInt32 {
        get { box.value.groups }
        _modify { Box.makeUnique(&box); yield &box.value.groups }
    }
    /// The number of replication groups that have been copied to the backup since the last `Create`
    /// call.
    public var groupsCopied: UInt32 {
        get { box.value.groupsCopied }
        _modify { Box.makeUnique(&box); yield &box.value.groupsCopied }
    }
    /// The earliest time that can be restored.
    package var restorableFromMs: Int64 {
        get { box.value.restorableFromMs }
        _modify { Box.makeUnique(&box); yield &box.value.restorableFromMs }
    }
    /// The latest time that can be restored. While nothing changes, it advances every four minutes.
    package var restorableUntilMs: Int64 {
        get { box.value.restorableUntilMs }
        _modify { Box.makeUnique(&box); yield &box.value.restorableUntilMs }
    }
    /// The nodes that can't write to the backup.
    public var problems: [BackupProblem] {
        get { box.value.problems }
        _modify { Box.makeUnique(&box); yield &box.value.problems }
    }
    /// The time at which a test restore was last requested with `Verify`. A test restore that started
    /// before this time does not satisfy the request.
    package var drillRequestedAtMs: Int64 {
        get { box.value.drillRequestedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.drillRequestedAtMs }
    }
    /// The test restore that is running, or the most recent one.
    public var drill: BackupDrill {
        get { box.value.drill }
        _modify { Box.makeUnique(&box); yield &box.value.drill }
    }
    /// The time of the last successful test restore.
    package var verifiedAtMs: Int64 {
        get { box.value.verifiedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.verifiedAtMs }
    }
    /// The start of a period that can't be restored, because the target was away for too long.
    package var gapFromMs: Int64 {
        get { box.value.gapFromMs }
        _modify { Box.makeUnique(&box); yield &box.value.gapFromMs }
    }
    /// The end of that period.
    package var gapUntilMs: Int64 {
        get { box.value.gapUntilMs }
        _modify { Box.makeUnique(&box); yield &box.value.gapUntilMs }
    }
    /// A drill found damage before this time. Later drills check only newer objects.
    package var damagedBeforeMs: Int64 {
        get { box.value.damagedBeforeMs }
        _modify { Box.makeUnique(&box); yield &box.value.damagedBeforeMs }
    }
    /// The time since the backup was last known to have every change, in milliseconds.
    public var ageMs: Int64 {
        get { box.value.ageMs }
        _modify { Box.makeUnique(&box); yield &box.value.ageMs }
    }
    /// Names the stored files of which no replica has a good copy, so that the backup gets none either.
    public var lostAttachments: [String] {
        get { box.value.lostAttachments }
        _modify { Box.makeUnique(&box); yield &box.value.lostAttachments }
    }
    /// True if a drill has been requested or is running.
    public var drillRunning: Bool {
        get { box.value.drillRunning }
        _modify { Box.makeUnique(&box); yield &box.value.drillRunning }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "target", 2: "encrypted", 3: "keep_ms", 4: "requested_at", 5: "groups", 6: "groups_copied", 7: "restorable_from", 8: "restorable_until", 9: "problems", 10: "drill_requested_at", 11: "drill", 12: "verified_at", 13: "gap_from", 14: "gap_until", 15: "damaged_before", 16: "age_ms", 20: "lost_attachments", 400: "drill_running"] }
}

/// The options for opening a restored cluster.
public struct OpenRequest: Hashable, Sendable, CallMessage {
    /// If true, the call returns its report but changes nothing.
    public var dryRun: Bool = false
    /// If true, sends the emails that were still unsent in the restored data. By default they are
    /// marked as failed, because the original cluster may have sent them already.
    public var sendWaiting: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.sendWaiting)
        writer.plain(1, self.dryRun)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.dryRun = try reader.plain(1)
        self.sendWaiting = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "dry_run", 2: "send_waiting"] }
}

/// The work that a restored cluster takes up when it is opened.
public struct OpenResponse: Hashable, Sendable, CallMessage {
    /// The cluster's restore stage after the call.
    public var stage: RestoreStage?
    /// The point in time that was restored. Changes from this time on may be missing. Null if the
    /// cluster was never restored.
    package var restoredToMs: Int64 = 0
    /// The number of emails that were still unsent in the restored data.
    public var waitingEmails: UInt64 = 0
    /// The number of emails that were written since the restore.
    public var newEmails: UInt64 = 0
    /// The number of overdue timers that close a case, send a reminder or erase a case. They are
    /// delayed until one day after the cluster is opened.
    public var heldTimers: UInt64 = 0
    /// The mailboxes that still have to be read again.
    public var mailboxes: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(6, self.mailboxes)
        writer.plain(5, self.heldTimers)
        writer.plain(4, self.newEmails)
        writer.plain(3, self.waitingEmails)
        writer.plain(2, self.restoredToMs)
        writer.optional(1, self.stage)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.stage = try reader.known(1)
        self.restoredToMs = try reader.plain(2)
        self.waitingEmails = try reader.plain(3)
        self.newEmails = try reader.plain(4)
        self.heldTimers = try reader.plain(5)
        self.mailboxes = try reader.repeated(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "stage", 2: "restored_to", 3: "waiting_emails", 4: "new_emails", 5: "held_timers", 6: "mailboxes"] }
}

/// The methods of `casecluster.v1.Backups`.
package enum BackupsMethods {
    package static let create = ProtocolMethod<CreateBackupRequest, BackupStatus>(path: "/casecluster.v1.Backups/Create")
    package static let status = ProtocolMethod<BackupRequest, BackupStatus>(path: "/casecluster.v1.Backups/Status")
    package static let verify = ProtocolMethod<BackupRequest, BackupStatus>(path: "/casecluster.v1.Backups/Verify")
    package static let checkRescueFile = ProtocolMethod<RescueFileRequest, BackupStatus>(path: "/casecluster.v1.Backups/CheckRescueFile")
    package static let stop = ProtocolMethod<BackupRequest, BackupStatus>(path: "/casecluster.v1.Backups/Stop")
    package static let open = ProtocolMethod<OpenRequest, OpenResponse>(path: "/casecluster.v1.Backups/Open")
}
