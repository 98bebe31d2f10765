// Written by Protocol/generate from casecluster/v1/peer.proto. Do not edit.

import Primitives

/// Identifies the sender and the receiver. It is validated before any other field.
package struct PeerHello: Hashable, Sendable, CallMessage {
    /// The cluster's ID, 16 bytes.
    package var clusterID: [UInt8] = []
    /// The sending node. Over TLS, its certificate must name this node.
    package var from: UInt64 = 0
    /// The intended receiver.
    package var to: UInt64 = 0
    /// The newest version of this service that the sender supports.
    package var versionNewest: UInt32 = 0
    /// The oldest version that the sender supports. The version ranges of both sides must overlap.
    package var versionOldest: UInt32 = 0

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.versionOldest)
        writer.plain(4, self.versionNewest)
        writer.plain(3, self.to)
        writer.plain(2, self.from)
        writer.plain(1, self.clusterID)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.clusterID = try reader.plain(1)
        self.from = try reader.plain(2)
        self.to = try reader.plain(3)
        self.versionNewest = try reader.plain(4)
        self.versionOldest = try reader.plain(5)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "cluster_id", 2: "from", 3: "to", 4: "version_newest", 5: "version_oldest"] }
}

/// One frame of a Link stream.
package struct PeerFrame: Hashable, Sendable, CallMessage {
    /// Set only in the first frame.
    package var hello: PeerHello = .init()
    /// Concatenated messages for any groups. Each consists of the group number and the message length
    /// (both LEB128), followed by the message in the canonical form of Protocol/Specs/peer.md.
    package var messages: [UInt8] = []

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.messages)
        writer.unlessEmpty(1, self.hello)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PeerHello = try reader.optional(1) { self.hello = value }
        self.messages = try reader.plain(2)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "messages"] }
}

/// One frame of a snapshot transfer.
package struct SnapshotFrame: Hashable, Sendable, CallMessage {
    /// Set only in the first frame.
    package var head: SnapshotHead = .init()
    /// The chunk's offset in the file. Chunks are contiguous.
    package var offset: UInt64 = 0
    /// At most 256 KiB.
    package var data: [UInt8] = []
    /// CRC-32C of the file from its start to the end of this chunk.
    package var checksum: Fixed32 = Fixed32(0)

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.checksum)
        writer.plain(3, self.data)
        writer.plain(2, self.offset)
        writer.unlessEmpty(1, self.head)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: SnapshotHead = try reader.optional(1) { self.head = value }
        self.offset = try reader.plain(2)
        self.data = try reader.plain(3)
        self.checksum = try reader.plain(4)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "head", 2: "offset", 3: "data", 4: "checksum"] }
}

/// Describes the snapshot that follows.
package struct SnapshotHead: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    package var hello: PeerHello = .init()
    /// The Raft group's number: 0 for the system group, otherwise the shard number plus 1.
    package var group: UInt32 = 0
    /// The Raft snapshot message, in its canonical encoding.
    package var message: [UInt8] = []
    /// The size of the whole file, in bytes.
    package var size: UInt64 = 0

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.size)
        writer.plain(3, self.message)
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
        self.message = try reader.plain(3)
        self.size = try reader.plain(4)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group", 3: "message", 4: "size"] }
}

/// Confirms that the receiver has the file and has passed it to its replica.
package struct SnapshotReceipt: Hashable, Sendable, CallMessage {
    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A command forwarded to the group's leader.
package struct ProposeRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    package var hello: PeerHello = .init()
    /// The group.
    package var group: UInt32 = 0
    /// The command in its canonical encoding. Its timestamp field is left unset for the leader to fill
    /// in.
    package var command: [UInt8] = []
    /// The time limit for proposing the command, in milliseconds. After that, the receiver does not
    /// propose it.
    package var withinMs: UInt32 = 0

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.withinMs)
        writer.plain(3, self.command)
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
        self.command = try reader.plain(3)
        self.withinMs = try reader.plain(4)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group", 3: "command", 4: "within_ms"] }
}

/// The outcome of a proposal.
package struct ProposeResponse: Hashable, Sendable, CallMessage {
    /// The result in its canonical form; absent if there is a failure.
    package var answer: [UInt8] = []
    /// Why there is no result.
    package var failure: PeerFailure?
    /// The leader's applied index after the command. The sender waits for this index to see the
    /// command's effect.
    package var appliedIndex: UInt64 = 0

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.appliedIndex)
        writer.optional(2, self.failure)
        writer.plain(1, self.answer)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.answer = try reader.plain(1)
        self.failure = try reader.optional(2)
        self.appliedIndex = try reader.plain(3)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "answer", 2: "failure", 3: "applied_index"] }
}

/// The reason why a command or query produced no result.
package struct PeerFailure: Hashable, Sendable, CallMessage {
    /// The failure reasons. All except the last two guarantee that the command was not proposed.
    package enum Kind: UInt8, ProtoEnumeration {
        package typealias RawValue = UInt8

        /// The receiver is not the leader. `leader` names the leader, if known.
        case notLeader = 1
        /// Too many requests are in flight.
        case overloaded = 2
        /// The command exceeds the log's size limit.
        case tooLarge = 3
        /// The receiver's disk is full.
        case diskFull = 4
        /// The command may still take effect.
        case outcomeUnknown = 5
        /// The node is shutting down. The command may still take effect.
        case stopping = 6

        package var label: String {
            switch self {
            case .notLeader: "not-leader"
            case .overloaded: "overloaded"
            case .tooLarge: "too-large"
            case .diskFull: "disk-full"
            case .outcomeUnknown: "outcome-unknown"
            case .stopping: "stopping"
            }
        }
    }

    /// The reason.
    package var kind: PeerFailure.Kind?
    /// The leader's node ID if `kind` is KIND_NOT_LEADER. 0 if the leader is unknown.
    package var leader: UInt64 = 0
    /// The count or size that exceeded the limit. Set for KIND_OVERLOADED and KIND_TOO_LARGE.
    package var found: UInt64 = 0
    /// The limit that was exceeded. Set for KIND_OVERLOADED and KIND_TOO_LARGE.
    package var limit: UInt64 = 0

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.limit)
        writer.plain(3, self.found)
        writer.plain(2, self.leader)
        writer.optional(1, self.kind)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.kind = try reader.known(1)
        self.leader = try reader.plain(2)
        self.found = try reader.plain(3)
        self.limit = try reader.plain(4)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "kind", 2: "leader", 3: "found", 4: "limit"] }
}

/// A request for the read index.
package struct ReadIndexRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    package var hello: PeerHello = .init()
    /// The group.
    package var group: UInt32 = 0

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group"] }
}

/// The read index, or a failure.
package struct ReadIndexResponse: Hashable, Sendable, CallMessage {
    /// A replica may serve the read once it has applied this index.
    package var index: UInt64 = 0
    /// The reason why there is no read index.
    package var failure: PeerFailure?

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.failure)
        writer.plain(1, self.index)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.index = try reader.plain(1)
        self.failure = try reader.optional(2)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "index", 2: "failure"] }
}

/// A query to a shard's store.
package struct ReadRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    package var hello: PeerHello = .init()
    /// The group.
    package var group: UInt32 = 0
    /// The query in canonical form. See Protocol/Specs/peer.md.
    package var question: [UInt8] = []

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.question)
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
        self.question = try reader.plain(3)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group", 3: "question"] }
}

/// The response to a query.
package struct ReadResponse: Hashable, Sendable, CallMessage {
    /// The result in canonical form. Absent on failure.
    package var answer: [UInt8] = []
    /// The reason why there is no result.
    package var failure: PeerFailure?

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.failure)
        writer.plain(1, self.answer)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.answer = try reader.plain(1)
        self.failure = try reader.optional(2)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "answer", 2: "failure"] }
}

/// A request for another node's clock and health.
package struct LookRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    package var hello: PeerHello = .init()

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(1, self.hello)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PeerHello = try reader.optional(1) { self.hello = value }
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello"] }
}

/// The responding node's clock and health.
package struct LookResponse: Hashable, Sendable, CallMessage {
    /// The system wall clock, in milliseconds since 1970.
    package var wallMs: Int64 = 0
    /// True if the calling node has run as a member of this cluster before. If the caller's data
    /// directory is empty nevertheless, it has lost its data.
    package var knowsCaller: Bool = false
    /// The nodes that currently respond to this node's messages, in ascending order.
    package var hears: [UInt64] = []
    /// True if this node can accept leadership: it is not shutting down, and its disk is not full.
    package var takesLeadership: Bool = false
    /// The end of this node's synced log: the segment's generation times 2^32, plus the offset. It is
    /// 0 until the caller has answered a call of this method from this node.
    package var logPosition: UInt64 = 0
    /// The highest `log_position` that the caller has reported since this node started. If the
    /// caller's log is shorter, its disk was rolled back.
    package var callerLogPosition: UInt64 = 0

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.callerLogPosition)
        writer.plain(5, self.logPosition)
        writer.plain(4, self.takesLeadership)
        writer.repeated(3, self.hears)
        writer.plain(2, self.knowsCaller)
        writer.plain(1, self.wallMs)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.wallMs = try reader.plain(1)
        self.knowsCaller = try reader.plain(2)
        self.hears = try reader.repeated(3)
        self.takesLeadership = try reader.plain(4)
        self.logPosition = try reader.plain(5)
        self.callerLogPosition = try reader.plain(6)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "wall_ms", 2: "knows_caller", 3: "hears", 4: "takes_leadership", 5: "log_position", 6: "caller_log_position"] }
}

/// A request for the groups that the receiver leads.
package struct LedRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    package var hello: PeerHello = .init()

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(1, self.hello)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PeerHello = try reader.optional(1) { self.hello = value }
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello"] }
}

/// One member of a group, as its leader sees it.
package struct MemberProgress: Hashable, Sendable, CallMessage {
    /// The node.
    package var node: UInt64 = 0
    /// True if the member is a voter.
    package var votes: Bool = false
    /// True if the member responded recently and its log is nearly up to date, so making it a voter
    /// would not delay commits.
    package var caughtUp: Bool = false

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.caughtUp)
        writer.plain(2, self.votes)
        writer.plain(1, self.node)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.node = try reader.plain(1)
        self.votes = try reader.plain(2)
        self.caughtUp = try reader.plain(3)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node", 2: "votes", 3: "caught_up"] }
}

/// A group that the receiver leads.
package struct LedGroup: Hashable, Sendable, CallMessage {
    /// The group's number.
    package var group: UInt32 = 0
    /// The group's members, one entry per node.
    package var members: [MemberProgress] = []

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.members)
        writer.plain(1, self.group)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.group = try reader.plain(1)
        self.members = try reader.repeated(2)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "group", 2: "members"] }
}

/// The groups that the receiver leads.
package struct LedResponse: Hashable, Sendable, CallMessage {
    /// One entry per group.
    package var groups: [LedGroup] = []

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.groups)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.groups = try reader.repeated(1)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "groups"] }
}

/// Notifies the coordinator of relevant changes in a shard.
package struct AnnounceRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    package var hello: PeerHello = .init()
    /// The shard's group.
    package var group: UInt32 = 0
    /// The due time of the earliest newly set timer, in milliseconds since 1970. 0 if no timer was
    /// set.
    package var dueAt: Int64 = 0
    /// True if cases were created, or changed in a way that affects their assignment.
    package var movesCases: Bool = false

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.movesCases)
        writer.plain(3, self.dueAt)
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
        self.dueAt = try reader.plain(3)
        self.movesCases = try reader.plain(4)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group", 3: "due_at", 4: "moves_cases"] }
}

/// Acknowledges the announcement.
package struct AnnounceResponse: Hashable, Sendable, CallMessage {
    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The methods of `casecluster.v1.Peer`.
package enum PeerMethods {
    package static let link = ProtocolMethod<PeerFrame, PeerFrame>(path: "/casecluster.v1.Peer/Link")
    package static let snapshot = ProtocolMethod<SnapshotFrame, SnapshotReceipt>(path: "/casecluster.v1.Peer/Snapshot")
    package static let propose = ProtocolMethod<ProposeRequest, ProposeResponse>(path: "/casecluster.v1.Peer/Propose")
    package static let readIndex = ProtocolMethod<ReadIndexRequest, ReadIndexResponse>(path: "/casecluster.v1.Peer/ReadIndex")
    package static let read = ProtocolMethod<ReadRequest, ReadResponse>(path: "/casecluster.v1.Peer/Read")
    package static let look = ProtocolMethod<LookRequest, LookResponse>(path: "/casecluster.v1.Peer/Look")
    package static let announce = ProtocolMethod<AnnounceRequest, AnnounceResponse>(path: "/casecluster.v1.Peer/Announce")
    package static let led = ProtocolMethod<LedRequest, LedResponse>(path: "/casecluster.v1.Peer/Led")
}
