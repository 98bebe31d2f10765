// Written by Protocol/generate from casecluster/v1/peer.proto. Do not edit.

import CaseDirectory
import CaseModel
import Primitives

/// Identifies the sender and the receiver. It is validated before any other field.
public struct PBPeerHello: Hashable, Sendable, CallMessage {
    /// The cluster's ID, 16 bytes.
    public var clusterID: [UInt8] = []
    /// The sending node. Over TLS, its certificate must name this node.
    public var from: UInt64 = 0
    /// The intended receiver.
    public var to: UInt64 = 0
    /// The newest version of this service that the sender supports.
    public var versionNewest: UInt32 = 0
    /// The oldest version that the sender supports. The version ranges of both sides must overlap.
    public var versionOldest: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.versionOldest)
        writer.plain(4, self.versionNewest)
        writer.plain(3, self.to)
        writer.plain(2, self.from)
        writer.plain(1, self.clusterID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.clusterID = try reader.plain(1)
        self.from = try reader.plain(2)
        self.to = try reader.plain(3)
        self.versionNewest = try reader.plain(4)
        self.versionOldest = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "cluster_id", 2: "from", 3: "to", 4: "version_newest", 5: "version_oldest"] }
}

/// One frame of a Link stream.
public struct PBPeerFrame: Hashable, Sendable, CallMessage {
    /// Set only in the first frame.
    public var hello: PBPeerHello = .init()
    /// Concatenated messages for any groups. Each consists of the group number and the message length
    /// (both LEB128), followed by the message in the canonical form of Protocol/Specs/peer.md.
    public var messages: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.messages)
        writer.unlessEmpty(1, self.hello)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBPeerHello = try reader.optional(1) { self.hello = value }
        self.messages = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "messages"] }
}

/// One frame of a snapshot transfer.
public struct PBSnapshotFrame: Hashable, Sendable, CallMessage {
    /// Set only in the first frame.
    public var head: PBSnapshotHead = .init()
    /// The chunk's offset in the file. Chunks are contiguous.
    public var offset: UInt64 = 0
    /// At most 256 KiB.
    public var data: [UInt8] = []
    /// CRC-32C of the file from its start to the end of this chunk.
    public var checksum: Fixed32 = Fixed32(0)

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.checksum)
        writer.plain(3, self.data)
        writer.plain(2, self.offset)
        writer.unlessEmpty(1, self.head)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBSnapshotHead = try reader.optional(1) { self.head = value }
        self.offset = try reader.plain(2)
        self.data = try reader.plain(3)
        self.checksum = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "head", 2: "offset", 3: "data", 4: "checksum"] }
}

/// Describes the snapshot that follows.
public struct PBSnapshotHead: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    public var hello: PBPeerHello = .init()
    /// The Raft group's number: 0 for the system group, otherwise the shard number plus 1.
    public var group: UInt32 = 0
    /// The Raft snapshot message, in its canonical encoding.
    public var message: [UInt8] = []
    /// The size of the whole file, in bytes.
    public var size: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.size)
        writer.plain(3, self.message)
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBPeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
        self.message = try reader.plain(3)
        self.size = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group", 3: "message", 4: "size"] }
}

/// Confirms that the receiver has the file and has passed it to its replica.
public struct PBSnapshotReceipt: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A command forwarded to the group's leader.
public struct PBProposeRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    public var hello: PBPeerHello = .init()
    /// The group.
    public var group: UInt32 = 0
    /// The command in its canonical encoding. Its timestamp field is left unset for the leader to fill
    /// in.
    public var command: [UInt8] = []
    /// The time limit for proposing the command, in milliseconds. After that, the receiver does not
    /// propose it.
    public var withinMs: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.withinMs)
        writer.plain(3, self.command)
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBPeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
        self.command = try reader.plain(3)
        self.withinMs = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group", 3: "command", 4: "within_ms"] }
}

/// The outcome of a proposal.
public struct PBProposeResponse: Hashable, Sendable, CallMessage {
    /// The result in its canonical form; absent if there is a failure.
    public var answer: [UInt8] = []
    /// Why there is no result.
    public var failure: PBPeerFailure?
    /// The leader's applied index after the command. The sender waits for this index to see the
    /// command's effect.
    public var appliedIndex: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.appliedIndex)
        writer.optional(2, self.failure)
        writer.plain(1, self.answer)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.answer = try reader.plain(1)
        self.failure = try reader.optional(2)
        self.appliedIndex = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "answer", 2: "failure", 3: "applied_index"] }
}

/// The reason why a command or query produced no result.
public struct PBPeerFailure: Hashable, Sendable, CallMessage {
    /// The failure reasons. All except the last two guarantee that the command was not proposed.
    public enum Kind: UInt8, ProtoEnumeration {
        public typealias RawValue = UInt8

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

        public var label: String {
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
    public var kind: PBPeerFailure.Kind?
    /// The leader's node ID if `kind` is KIND_NOT_LEADER. 0 if the leader is unknown.
    public var leader: UInt64 = 0
    /// The count or size that exceeded the limit. Set for KIND_OVERLOADED and KIND_TOO_LARGE.
    public var found: UInt64 = 0
    /// The limit that was exceeded. Set for KIND_OVERLOADED and KIND_TOO_LARGE.
    public var limit: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.limit)
        writer.plain(3, self.found)
        writer.plain(2, self.leader)
        writer.optional(1, self.kind)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.kind = try reader.known(1)
        self.leader = try reader.plain(2)
        self.found = try reader.plain(3)
        self.limit = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "kind", 2: "leader", 3: "found", 4: "limit"] }
}

/// A request for the read index.
public struct PBReadIndexRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    public var hello: PBPeerHello = .init()
    /// The group.
    public var group: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBPeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group"] }
}

/// The read index, or a failure.
public struct PBReadIndexResponse: Hashable, Sendable, CallMessage {
    /// A replica may serve the read once it has applied this index.
    public var index: UInt64 = 0
    /// The reason why there is no read index.
    public var failure: PBPeerFailure?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.failure)
        writer.plain(1, self.index)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.index = try reader.plain(1)
        self.failure = try reader.optional(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "index", 2: "failure"] }
}

/// A query to a shard's store.
public struct PBReadRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    public var hello: PBPeerHello = .init()
    /// The group.
    public var group: UInt32 = 0
    /// The query in canonical form. See Protocol/Specs/peer.md.
    public var question: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.question)
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBPeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
        self.question = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group", 3: "question"] }
}

/// The response to a query.
public struct PBReadResponse: Hashable, Sendable, CallMessage {
    /// The result in canonical form. Absent on failure.
    public var answer: [UInt8] = []
    /// The reason why there is no result.
    public var failure: PBPeerFailure?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.failure)
        writer.plain(1, self.answer)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.answer = try reader.plain(1)
        self.failure = try reader.optional(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "answer", 2: "failure"] }
}

/// A request for another node's clock and health.
public struct PBLookRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    public var hello: PBPeerHello = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(1, self.hello)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBPeerHello = try reader.optional(1) { self.hello = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello"] }
}

/// The responding node's clock and health.
public struct PBLookResponse: Hashable, Sendable, CallMessage {
    /// The system wall clock, in milliseconds since 1970.
    public var wallMs: Int64 = 0
    /// True if the calling node has run as a member of this cluster before. If the caller's data
    /// directory is empty nevertheless, it has lost its data.
    public var knowsCaller: Bool = false
    /// The nodes that currently respond to this node's messages, in ascending order.
    public var hears: [UInt64] = []
    /// True if this node can accept leadership: it is not shutting down, and its disk is not full.
    public var takesLeadership: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.takesLeadership)
        writer.repeated(3, self.hears)
        writer.plain(2, self.knowsCaller)
        writer.plain(1, self.wallMs)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.wallMs = try reader.plain(1)
        self.knowsCaller = try reader.plain(2)
        self.hears = try reader.repeated(3)
        self.takesLeadership = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "wall_ms", 2: "knows_caller", 3: "hears", 4: "takes_leadership"] }
}

/// A request for the groups that the receiver leads.
public struct PBLedRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    public var hello: PBPeerHello = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(1, self.hello)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBPeerHello = try reader.optional(1) { self.hello = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello"] }
}

/// One member of a group, as its leader sees it.
public struct PBMemberProgress: Hashable, Sendable, CallMessage {
    /// The node.
    public var node: UInt64 = 0
    /// The highest log index known to be replicated on the member.
    public var match: UInt64 = 0
    /// True if the member is a voter.
    public var votes: Bool = false
    /// True if the member responded recently and its log is nearly up to date, so making it a voter
    /// would not delay commits.
    public var caughtUp: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.caughtUp)
        writer.plain(3, self.votes)
        writer.plain(2, self.match)
        writer.plain(1, self.node)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.node = try reader.plain(1)
        self.match = try reader.plain(2)
        self.votes = try reader.plain(3)
        self.caughtUp = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "node", 2: "match", 3: "votes", 4: "caught_up"] }
}

/// A group that the receiver leads.
public struct PBLedGroup: Hashable, Sendable, CallMessage {
    /// The group's number.
    public var group: UInt32 = 0
    /// The group's commit index.
    public var commit: UInt64 = 0
    /// The group's members, one entry per node.
    public var members: [PBMemberProgress] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.members)
        writer.plain(2, self.commit)
        writer.plain(1, self.group)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.group = try reader.plain(1)
        self.commit = try reader.plain(2)
        self.members = try reader.repeated(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "group", 2: "commit", 3: "members"] }
}

/// The groups that the receiver leads.
public struct PBLedResponse: Hashable, Sendable, CallMessage {
    /// One entry per group.
    public var groups: [PBLedGroup] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.groups)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.groups = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "groups"] }
}

/// Notifies the coordinator of relevant changes in a shard.
public struct PBAnnounceRequest: Hashable, Sendable, CallMessage {
    /// Identifies the sender.
    public var hello: PBPeerHello = .init()
    /// The shard's group.
    public var group: UInt32 = 0
    /// The due time of the earliest newly set timer, in milliseconds since 1970. 0 if no timer was
    /// set.
    public var dueAt: Int64 = 0
    /// True if cases were created, or changed in a way that affects their assignment.
    public var movesCases: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.movesCases)
        writer.plain(3, self.dueAt)
        writer.plain(2, self.group)
        writer.unlessEmpty(1, self.hello)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: PBPeerHello = try reader.optional(1) { self.hello = value }
        self.group = try reader.plain(2)
        self.dueAt = try reader.plain(3)
        self.movesCases = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hello", 2: "group", 3: "due_at", 4: "moves_cases"] }
}

/// Acknowledges the announcement.
public struct PBAnnounceResponse: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The methods of `casecluster.v1.Peer`.
package enum PeerMethods {
    package static let link = ProtocolMethod<PBPeerFrame, PBPeerFrame>(path: "/casecluster.v1.Peer/Link")
    package static let snapshot = ProtocolMethod<PBSnapshotFrame, PBSnapshotReceipt>(path: "/casecluster.v1.Peer/Snapshot")
    package static let propose = ProtocolMethod<PBProposeRequest, PBProposeResponse>(path: "/casecluster.v1.Peer/Propose")
    package static let readIndex = ProtocolMethod<PBReadIndexRequest, PBReadIndexResponse>(path: "/casecluster.v1.Peer/ReadIndex")
    package static let read = ProtocolMethod<PBReadRequest, PBReadResponse>(path: "/casecluster.v1.Peer/Read")
    package static let look = ProtocolMethod<PBLookRequest, PBLookResponse>(path: "/casecluster.v1.Peer/Look")
    package static let announce = ProtocolMethod<PBAnnounceRequest, PBAnnounceResponse>(path: "/casecluster.v1.Peer/Announce")
    package static let led = ProtocolMethod<PBLedRequest, PBLedResponse>(path: "/casecluster.v1.Peer/Led")
}
