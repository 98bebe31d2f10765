// Written by Protocol/generate from casecluster/v1/backups.proto. Do not edit.

import CaseDirectory
import CaseModel
import Primitives

/// The states of a cluster that was restored from a backup or recovered from one disk.
public enum PBRestoreStage: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// People can work, but no mailbox is read, no timer fires and no mail leaves.
    case closed = 1
    /// The cluster is rereading its mailboxes. Afterwards, timers and outgoing mail resume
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

public struct PBCreateBackupRequest: Hashable, Sendable, CallMessage {
    public var target: BackupTarget = .init()
    /// The secret of the S3 access key.
    public var secret: String = ""
    /// The backup's encryption key, as 64 hexadecimal digits. Empty means no encryption.
    public var key: String = ""
    /// How far back a restore can reach, in milliseconds. 0 keeps the current value, or selects 30
    /// days for a new backup.
    public var keep: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.keep)
        writer.plain(3, self.key)
        writer.plain(2, self.secret)
        writer.unlessEmpty(1, self.target)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: BackupTarget = try reader.optional(1) { self.target = value }
        self.secret = try reader.plain(2)
        self.key = try reader.plain(3)
        self.keep = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "target", 2: "secret", 3: "key", 4: "keep"] }
}

public struct PBBackupRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

public struct PBBackupStatus: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var target: BackupTarget?
        internal var encrypted: Bool = false
        internal var keep: Int64 = 0
        internal var requestedAt: Int64 = 0
        internal var groups: UInt32 = 0
        internal var groupsCopied: UInt32 = 0
        internal var restorableFrom: Int64 = 0
        internal var restorableUntil: Int64 = 0
        internal var problems: [BackupProblem] = []
        internal var drillRequestedAt: Int64 = 0
        internal var drill: BackupDrill = .init()
        internal var verifiedAt: Int64 = 0
        internal var gapFrom: Int64 = 0
        internal var gapUntil: Int64 = 0
        internal var damagedBefore: Int64 = 0

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(15, self.damagedBefore)
            writer.plain(14, self.gapUntil)
            writer.plain(13, self.gapFrom)
            writer.plain(12, self.verifiedAt)
            writer.unlessEmpty(11, self.drill)
            writer.plain(10, self.drillRequestedAt)
            writer.repeated(9, self.problems)
            writer.plain(8, self.restorableUntil)
            writer.plain(7, self.restorableFrom)
            writer.plain(6, self.groupsCopied)
            writer.plain(5, self.groups)
            writer.plain(4, self.requestedAt)
            writer.plain(3, self.keep)
            writer.plain(2, self.encrypted)
            writer.optional(1, self.target)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.target = try reader.optional(1)
            self.encrypted = try reader.plain(2)
            self.keep = try reader.plain(3)
            self.requestedAt = try reader.plain(4)
            self.groups = try reader.plain(5)
            self.groupsCopied = try reader.plain(6)
            self.restorableFrom = try reader.plain(7)
            self.restorableUntil = try reader.plain(8)
            self.problems = try reader.repeated(9)
            self.drillRequestedAt = try reader.plain(10)
            if let value: BackupDrill = try reader.optional(11) { self.drill = value }
            self.verifiedAt = try reader.plain(12)
            self.gapFrom = try reader.plain(13)
            self.gapUntil = try reader.plain(14)
            self.damagedBefore = try reader.plain(15)
        }
    }

    var box: Box<Fields>

    /// Absent if the cluster has no backup.
    public var target: BackupTarget? {
        get { box.value.target }
        _modify { Box.makeUnique(&box); yield &box.value.target }
    }
    public var encrypted: Bool {
        get { box.value.encrypted }
        _modify { Box.makeUnique(&box); yield &box.value.encrypted }
    }
    /// How far back a restore can reach, in milliseconds.
    public var keep: Int64 {
        get { box.value.keep }
        _modify { Box.makeUnique(&box); yield &box.value.keep }
    }
    /// The time of the last `Create` call.
    public var requestedAt: Int64 {
        get { box.value.requestedAt }
        _modify { Box.makeUnique(&box); yield &box.value.requestedAt }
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
    /// The earliest and the latest time that can be restored.
    public var restorableFrom: Int64 {
        get { box.value.restorableFrom }
        _modify { Box.makeUnique(&box); yield &box.value.restorableFrom }
    }
    public var restorableUntil: Int64 {
        get { box.value.restorableUntil }
        _modify { Box.makeUnique(&box); yield &box.value.restorableUntil }
    }
    public var problems: [BackupProblem] {
        get { box.value.problems }
        _modify { Box.makeUnique(&box); yield &box.value.problems }
    }
    /// The time at which a test restore was last requested with `Verify`. A test restore that started
    /// before this time does not satisfy the request.
    public var drillRequestedAt: Int64 {
        get { box.value.drillRequestedAt }
        _modify { Box.makeUnique(&box); yield &box.value.drillRequestedAt }
    }
    /// The test restore that is running, or the most recent one.
    public var drill: BackupDrill {
        get { box.value.drill }
        _modify { Box.makeUnique(&box); yield &box.value.drill }
    }
    /// The time of the last successful test restore.
    public var verifiedAt: Int64 {
        get { box.value.verifiedAt }
        _modify { Box.makeUnique(&box); yield &box.value.verifiedAt }
    }
    /// Some times between these two can't be restored, because the target was away for too long.
    public var gapFrom: Int64 {
        get { box.value.gapFrom }
        _modify { Box.makeUnique(&box); yield &box.value.gapFrom }
    }
    public var gapUntil: Int64 {
        get { box.value.gapUntil }
        _modify { Box.makeUnique(&box); yield &box.value.gapUntil }
    }
    /// A drill found damage before this time. Later drills check only newer objects.
    public var damagedBefore: Int64 {
        get { box.value.damagedBefore }
        _modify { Box.makeUnique(&box); yield &box.value.damagedBefore }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "target", 2: "encrypted", 3: "keep", 4: "requested_at", 5: "groups", 6: "groups_copied", 7: "restorable_from", 8: "restorable_until", 9: "problems", 10: "drill_requested_at", 11: "drill", 12: "verified_at", 13: "gap_from", 14: "gap_until", 15: "damaged_before"] }
}

public struct PBOpenRequest: Hashable, Sendable, CallMessage {
    /// If true, the call returns its report but changes nothing.
    public var dryRun: Bool = false
    /// If true, sends the mails that were still unsent in the restored data. By default they are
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

public struct PBOpenResponse: Hashable, Sendable, CallMessage {
    /// The cluster's restore stage after the call.
    public var stage: PBRestoreStage?
    /// The point in time that was restored. Changes from this time on may be missing. 0 if the cluster
    /// was never restored.
    public var restoredTo: Int64 = 0
    /// The number of mails that were still unsent in the restored data.
    public var waitingMails: UInt64 = 0
    /// The number of mails that were written since the restore.
    public var newMails: UInt64 = 0
    /// The number of overdue timers that close a case, send a reminder or erase a case. They are
    /// delayed until one day after the cluster is opened.
    public var heldTimers: UInt64 = 0
    /// The mailboxes that still have to be read again.
    public var mailboxes: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(6, self.mailboxes)
        writer.plain(5, self.heldTimers)
        writer.plain(4, self.newMails)
        writer.plain(3, self.waitingMails)
        writer.plain(2, self.restoredTo)
        writer.optional(1, self.stage)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.stage = try reader.known(1)
        self.restoredTo = try reader.plain(2)
        self.waitingMails = try reader.plain(3)
        self.newMails = try reader.plain(4)
        self.heldTimers = try reader.plain(5)
        self.mailboxes = try reader.repeated(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "stage", 2: "restored_to", 3: "waiting_mails", 4: "new_mails", 5: "held_timers", 6: "mailboxes"] }
}

/// The methods of `casecluster.v1.Backups`.
package enum BackupsMethods {
    package static let create = ProtocolMethod<PBCreateBackupRequest, PBBackupStatus>(path: "/casecluster.v1.Backups/Create")
    package static let status = ProtocolMethod<PBBackupRequest, PBBackupStatus>(path: "/casecluster.v1.Backups/Status")
    package static let verify = ProtocolMethod<PBBackupRequest, PBBackupStatus>(path: "/casecluster.v1.Backups/Verify")
    package static let stop = ProtocolMethod<PBBackupRequest, PBBackupStatus>(path: "/casecluster.v1.Backups/Stop")
    package static let open = ProtocolMethod<PBOpenRequest, PBOpenResponse>(path: "/casecluster.v1.Backups/Open")
}
