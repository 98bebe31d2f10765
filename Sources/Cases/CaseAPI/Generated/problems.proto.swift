// Written by Protocol/generate from casecluster/v1/problems.proto. Do not edit.

import Primitives

/// The part of the system that has a problem.
public enum ProblemKind: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// A mailbox can't be read. The subject is its address.
    case mailbox = 1
    /// Outgoing email waits. The subject is the sending mailbox's address, or empty for the relay.
    case relay = 2
    /// The backup can't be written, is behind, or failed its drill.
    case backup = 3
    /// A node's disk is full, or nearly so.
    case disk = 4
    /// A certificate expires soon or can't be used. The subject is its file.
    case certificate = 5
    /// The responding node has no connection to another node.
    case nodeDown = 6
    /// No agent or supervisor is in a queue's team. The subject is the queue's name.
    case queueWithoutAgents = 7
    /// A node can't write a search index, so its searches are incomplete.
    case searchIndex = 8
    /// The embedding endpoint fails or is slow, so articles are suggested without it.
    case embeddings = 9
    /// The language model's endpoint fails, so there are no drafts and no summaries.
    case languageModel = 10
    /// A webhook's events can't be delivered, and wait. The subject is its name.
    case webhook = 11
    /// The bucket of the object storage can't be used, so older files can't be downloaded.
    case objectStorage = 12
    /// A node has a damaged file, or rows that differ from those of the other replicas. The subject
    /// lists the groups. The node is 0 if no majority shows which replica is right.
    case damagedData = 15
    /// Messages that came above a widget's hourly limit wait in the trash for review.
    case suspendedCases = 17
    /// A webhook's receiver has refused events, which are set aside. The subject is the webhook's name.
    case webhookSetAside = 50
    /// Triggers have run 20 times in a day on one case, and leave it alone for the rest of that day. The
    /// subject is the case's number.
    case triggerLimit = 140

    public var label: String {
        switch self {
        case .mailbox: "mailbox"
        case .relay: "relay"
        case .backup: "backup"
        case .disk: "disk"
        case .certificate: "certificate"
        case .nodeDown: "node-down"
        case .queueWithoutAgents: "queue-without-agents"
        case .searchIndex: "search-index"
        case .embeddings: "embeddings"
        case .languageModel: "language-model"
        case .webhook: "webhook"
        case .objectStorage: "object-storage"
        case .damagedData: "damaged-data"
        case .suspendedCases: "suspended-cases"
        case .webhookSetAside: "webhook-set-aside"
        case .triggerLimit: "trigger-limit"
        }
    }
}

/// A fault that lasts until a person or another system repairs it. It then disappears by itself.
public struct Problem: Hashable, Sendable, ProtoMessage {
    /// The part of the system that has the problem.
    public var kind: ProblemKind?
    /// The thing that has the problem. The description of each `kind` says what it is.
    public var subject: String
    /// The node that has the problem, or null if it concerns the whole cluster.
    public var node: UInt64
    /// The cause, in the words of the server that failed if there are any. At most 400 bytes.
    public var reason: String
    /// A sentence in English that says what is wrong. `reason` says why.
    public var summary: String

    public init(
        kind: ProblemKind? = nil,
        subject: String = "",
        node: UInt64 = 0,
        reason: String = "",
        summary: String = ""
    ) {
        self.kind = kind
        self.subject = subject
        self.node = node
        self.reason = reason
        self.summary = summary
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(400, self.summary)
        writer.plain(4, self.reason)
        writer.plain(3, self.node)
        writer.plain(2, self.subject)
        writer.optional(1, self.kind)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.kind = try reader.optional(1)
        self.subject = try reader.plain(2)
        self.node = try reader.plain(3)
        self.reason = try reader.plain(4)
        self.summary = try reader.plain(400)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.kind == right.kind else { return false }
        guard left.subject.hasSameBytes(as: right.subject) else { return false }
        guard left.node == right.node else { return false }
        guard left.reason.hasSameBytes(as: right.reason) else { return false }
        guard left.summary.hasSameBytes(as: right.summary) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "kind", 2: "subject", 3: "node", 4: "reason", 400: "summary"] }
}
