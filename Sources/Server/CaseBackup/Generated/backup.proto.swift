// Written by Protocol/generate from casecluster/node/backup.proto. Do not edit.

import CaseStore
import Primitives

/// Identifies a backup and its cluster. It is written once.
package struct BackupManifest: Hashable, Sendable, ProtoMessage {
    /// The time at which the backup was created. It distinguishes this backup from a deleted one at
    /// the same location.
    package var begunAt: Timestamp
    package var cluster: [UInt8]
    /// Distinguishes clusters that were bootstrapped with the same options, and so have the same ID.
    package var clusterCreatedAt: Timestamp
    package var shardCount: UInt32

    package init(
        begunAt: Timestamp,
        cluster: [UInt8] = [],
        clusterCreatedAt: Timestamp,
        shardCount: UInt32 = 0
    ) {
        self.begunAt = begunAt
        self.cluster = cluster
        self.clusterCreatedAt = clusterCreatedAt
        self.shardCount = shardCount
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.shardCount)
        writer.plain(3, self.clusterCreatedAt)
        writer.plain(2, self.cluster)
        writer.plain(1, self.begunAt)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.begunAt = try reader.plain(1)
        self.cluster = try reader.plain(2)
        self.clusterCreatedAt = try reader.plain(3)
        self.shardCount = try reader.plain(4)
    }
}

/// A point up to which a backup is complete. The leader guarantees that every log entry acknowledged
/// before `time` has an index of at most `index`.
package struct BackupMark: Hashable, Sendable, ProtoMessage {
    package var index: LogIndex
    package var time: Timestamp

    package init(
        index: LogIndex = .zero,
        time: Timestamp = .zero
    ) {
        self.index = index
        self.time = time
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.time)
        writer.plain(1, self.index)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.index = try reader.plain(1)
        self.time = try reader.plain(2)
    }
}

/// The backup's progress, as known to one node. This is the only kind of backup object that is
/// overwritten.
package struct BackupHead: Hashable, Sendable, ProtoMessage {
    /// The manifest's `begun_at`.
    package var begunAt: Timestamp
    /// The progress of each Raft group, indexed by group number.
    package var groups: [GroupProgress]
    /// The timestamp in the name of the newest `BackupSegment` object.
    package var segmentAt: Timestamp
    /// True once a leader had fewer entries than the backup. Nothing more may be added then.
    package var isForked: Bool

    package init(
        begunAt: Timestamp,
        groups: [GroupProgress] = [],
        segmentAt: Timestamp = .zero,
        isForked: Bool = false
    ) {
        self.begunAt = begunAt
        self.groups = groups
        self.segmentAt = segmentAt
        self.isForked = isForked
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.isForked)
        writer.plain(3, self.segmentAt)
        writer.repeated(2, self.groups)
        writer.plain(1, self.begunAt)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.begunAt = try reader.plain(1)
        self.groups = try reader.repeated(2)
        self.segmentAt = try reader.plain(3)
        self.isForked = try reader.plain(4)
    }
}

/// The backup progress of one Raft group. Values never decrease, so the records of two nodes are
/// merged by taking the maximum of each field.
package struct GroupProgress: Hashable, Sendable, ProtoMessage {
    /// The backup contains all log entries after index `base`, up to and including index `shipped`.
    package var base: LogIndex
    package var shipped: LogIndex
    /// The latest point to which the group can be restored, by loading a copy of its store and
    /// replaying later log entries.
    package var mark: BackupMark
    /// The applied index and the time of the newest store copy in the backup.
    package var copied: LogIndex
    package var copiedAt: Timestamp
    package var oldestCopyAt: Timestamp
    /// The backup lists every case that was erased before this time, measured by the shard's clock.
    package var erasuresBefore: Timestamp
    /// The last period whose entries were lost before they could be shipped.
    package var gapFrom: Timestamp
    package var gapUntil: Timestamp

    package init(
        base: LogIndex = .zero,
        shipped: LogIndex = .zero,
        mark: BackupMark = BackupMark(),
        copied: LogIndex = .zero,
        copiedAt: Timestamp = .zero,
        oldestCopyAt: Timestamp = .zero,
        erasuresBefore: Timestamp = .zero,
        gapFrom: Timestamp = .zero,
        gapUntil: Timestamp = .zero
    ) {
        self.base = base
        self.shipped = shipped
        self.mark = mark
        self.copied = copied
        self.copiedAt = copiedAt
        self.oldestCopyAt = oldestCopyAt
        self.erasuresBefore = erasuresBefore
        self.gapFrom = gapFrom
        self.gapUntil = gapUntil
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(9, self.gapUntil)
        writer.plain(8, self.gapFrom)
        writer.plain(7, self.erasuresBefore)
        writer.plain(6, self.oldestCopyAt)
        writer.plain(5, self.copiedAt)
        writer.plain(4, self.copied)
        writer.plain(3, self.mark)
        writer.plain(2, self.shipped)
        writer.plain(1, self.base)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.base = try reader.plain(1)
        self.shipped = try reader.plain(2)
        self.mark = try reader.plain(3)
        self.copied = try reader.plain(4)
        self.copiedAt = try reader.plain(5)
        self.oldestCopyAt = try reader.plain(6)
        self.erasuresBefore = try reader.plain(7)
        self.gapFrom = try reader.plain(8)
        self.gapUntil = try reader.plain(9)
    }
}

/// The log entries that one node uploaded to the backup in one request.
package struct BackupSegment: Hashable, Sendable, ProtoMessage {
    package var runs: [EntryRun]

    package init(
        runs: [EntryRun] = []
    ) {
        self.runs = runs
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.runs)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.runs = try reader.repeated(1)
    }
}

/// Consecutive committed entries of one group.
package struct EntryRun: Hashable, Sendable, ProtoMessage {
    package struct Item: Hashable, Sendable, ProtoMessage {
        package var term: Term
        /// Empty for a leader's no-op and for a change of membership.
        package var command: [UInt8]

        package init(
            term: Term,
            command: [UInt8] = []
        ) {
            self.term = term
            self.command = command
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.command)
            writer.plain(1, self.term)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.term = try reader.plain(1)
            self.command = try reader.plain(2)
        }
    }

    package var group: UInt32
    /// The index before the first entry.
    package var after: LogIndex
    /// The group's `GroupProgress.base`. If a log entry after this index is missing, the backup is
    /// damaged.
    package var base: LogIndex
    package var entries: [EntryRun.Item]

    package init(
        group: UInt32 = 0,
        after: LogIndex,
        base: LogIndex,
        entries: [EntryRun.Item] = []
    ) {
        self.group = group
        self.after = after
        self.base = base
        self.entries = entries
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.entries)
        writer.plain(3, self.base)
        writer.plain(2, self.after)
        writer.plain(1, self.group)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.group = try reader.plain(1)
        self.after = try reader.plain(2)
        self.base = try reader.plain(3)
        self.entries = try reader.repeated(4)
    }
}

/// A copy of one group's store.
package struct BackupCopy: Hashable, Sendable, ProtoMessage {
    /// The last entry that the copy holds.
    package var index: LogIndex
    /// All log entries after `index` were uploaded after this time, so a restore can skip older
    /// uploads.
    package var startedAt: Timestamp
    /// The group's latest restorable point before this copy was made. If log entries are missing
    /// between two copies, the earlier copy can still be replayed up to this point.
    package var previous: BackupMark
    package var dump: StoreDump

    package init(
        index: LogIndex,
        startedAt: Timestamp,
        previous: BackupMark,
        dump: StoreDump
    ) {
        self.index = index
        self.startedAt = startedAt
        self.previous = previous
        self.dump = dump
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.dump)
        writer.plain(3, self.previous)
        writer.plain(2, self.startedAt)
        writer.plain(1, self.index)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.index = try reader.plain(1)
        self.startedAt = try reader.plain(2)
        self.previous = try reader.plain(3)
        self.dump = try reader.plain(4)
    }
}

/// The cases that have been erased. A restore erases them again, even if it returns to a time before
/// their erasure.
package struct ErasedCases: Hashable, Sendable, ProtoMessage {
    package var ids: [CaseID]
    /// The erased customer profiles.
    package var profiles: [CaseID]
    /// The messages, attachments and words that have been redacted, which a restore redacts again.
    package var redactions: [PastRedaction]

    package init(
        ids: [CaseID] = [],
        profiles: [CaseID] = [],
        redactions: [PastRedaction] = []
    ) {
        self.ids = ids
        self.profiles = profiles
        self.redactions = redactions
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(145, self.redactions)
        writer.repeated(130, self.profiles)
        writer.repeated(1, self.ids)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.ids = try reader.repeated(1)
        self.profiles = try reader.repeated(130)
        self.redactions = try reader.repeated(145)
    }
}
