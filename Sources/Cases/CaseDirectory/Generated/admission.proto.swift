// Written by Protocol/generate from casecluster/node/admission.proto. Do not edit.

import Primitives

/// A node's description of itself.
package struct Introduction: Hashable, Sendable, ProtoMessage {
    /// The `host:port` of its peer port. This is the node's name.
    package var address: String
    /// Its public key, in DER. A node with a new disk has a new key.
    package var publicKey: [UInt8]
    /// The peer addresses in its option `--peers`, sorted.
    package var peers: [String]
    /// True if it was started with `--bootstrap`.
    package var mayBootstrap: Bool
    /// True while an empty node asks for admission, so that it may be a member at any moment.
    package var isJoining: Bool
    /// Its cluster's ID. Empty if it has no data.
    package var cluster: [UInt8]
    package var node: NodeID
    package var versionKnown: ClusterVersion
    /// In a response to a node of the same cluster: as `caller_log_position` of `v1.LookResponse`.
    package var callerLogPosition: UInt64

    package init(
        address: String = "",
        publicKey: [UInt8] = [],
        peers: [String] = [],
        mayBootstrap: Bool = false,
        isJoining: Bool = false,
        cluster: [UInt8] = [],
        node: NodeID = .none,
        versionKnown: ClusterVersion = ClusterVersion.newest,
        callerLogPosition: UInt64 = 0
    ) {
        self.address = address
        self.publicKey = publicKey
        self.peers = peers
        self.mayBootstrap = mayBootstrap
        self.isJoining = isJoining
        self.cluster = cluster
        self.node = node
        self.versionKnown = versionKnown
        self.callerLogPosition = callerLogPosition
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(9, self.callerLogPosition)
        writer.plain(8, self.versionKnown)
        writer.plain(7, self.node)
        writer.plain(6, self.cluster)
        writer.plain(5, self.isJoining)
        writer.plain(4, self.mayBootstrap)
        writer.repeated(3, self.peers)
        writer.plain(2, self.publicKey)
        writer.plain(1, self.address)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.address = try reader.plain(1)
        self.publicKey = try reader.plain(2)
        self.peers = try reader.repeated(3)
        self.mayBootstrap = try reader.plain(4)
        self.isJoining = try reader.plain(5)
        self.cluster = try reader.plain(6)
        self.node = try reader.plain(7)
        self.versionKnown = try reader.plain(8)
        self.callerLogPosition = try reader.plain(9)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.address.hasSameBytes(as: right.address) else { return false }
        guard left.publicKey == right.publicKey else { return false }
        guard left.peers.hasSameBytes(as: right.peers) else { return false }
        guard left.mayBootstrap == right.mayBootstrap else { return false }
        guard left.isJoining == right.isJoining else { return false }
        guard left.cluster == right.cluster else { return false }
        guard left.node == right.node else { return false }
        guard left.versionKnown == right.versionKnown else { return false }
        guard left.callerLogPosition == right.callerLogPosition else { return false }
        return true
    }
}

/// A node's place in a cluster. The node keeps it in the file `admission`.
package struct AdmissionRecord: Hashable, Sendable, ProtoMessage {
    package var cluster: [UInt8]
    package var node: NodeID
    /// The members at the time of the admission, including this node.
    package var members: [Member]
    /// True if `members` are the founders.
    package var isFounder: Bool

    package init(
        cluster: [UInt8] = [],
        node: NodeID,
        members: [Member] = [],
        isFounder: Bool = false
    ) {
        self.cluster = cluster
        self.node = node
        self.members = members
        self.isFounder = isFounder
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.isFounder)
        writer.repeated(3, self.members)
        writer.plain(2, self.node)
        writer.plain(1, self.cluster)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.cluster = try reader.plain(1)
        self.node = try reader.plain(2)
        self.members = try reader.repeated(3)
        self.isFounder = try reader.plain(4)
    }
}

/// The answer to a request for admission.
package struct AdmissionResponse: Hashable, Sendable, ProtoMessage {
    /// Absent if the node has to wait.
    package var record: AdmissionRecord?
    /// The reason for waiting, for the operator.
    package var reason: String
    /// The contents of the files `tls/ca.pem`, `tls/ca.key`, `secret.keys` and `admin.token`.
    package var authority: [UInt8]
    package var authorityKey: [UInt8]
    package var secretKeys: [UInt8]
    package var adminToken: [UInt8]

    package init(
        record: AdmissionRecord? = nil,
        reason: String = "",
        authority: [UInt8] = [],
        authorityKey: [UInt8] = [],
        secretKeys: [UInt8] = [],
        adminToken: [UInt8] = []
    ) {
        self.record = record
        self.reason = reason
        self.authority = authority
        self.authorityKey = authorityKey
        self.secretKeys = secretKeys
        self.adminToken = adminToken
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.adminToken)
        writer.plain(5, self.secretKeys)
        writer.plain(4, self.authorityKey)
        writer.plain(3, self.authority)
        writer.plain(2, self.reason)
        writer.optional(1, self.record)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.record = try reader.optional(1)
        self.reason = try reader.plain(2)
        self.authority = try reader.plain(3)
        self.authorityKey = try reader.plain(4)
        self.secretKeys = try reader.plain(5)
        self.adminToken = try reader.plain(6)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.record == right.record else { return false }
        guard left.reason.hasSameBytes(as: right.reason) else { return false }
        guard left.authority == right.authority else { return false }
        guard left.authorityKey == right.authorityKey else { return false }
        guard left.secretKeys == right.secretKeys else { return false }
        guard left.adminToken == right.adminToken else { return false }
        return true
    }
}
