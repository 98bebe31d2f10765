import CaseModel
import Primitives

// Commands that bootstrap the cluster and change members, settings and epochs.
extension SystemState {
    /// The id of the team and the queue that every cluster begins with.
    static let defaultID = "default"

    mutating func found(_ founding: ClusterFounding) throws(SystemRefusal) -> String {
        guard cluster == nil else { throw .alreadyInitialized }
        try checkFounding(founding)
        let token = founding.adminToken
        let versions = founding.members.map(\.versionKnown)
        let identity = ClusterIdentity(
            id: founding.clusterID,
            createdAt: meta.now,
            shardCount: founding.shardCount,
            incarnation: founding.incarnation,
            version: versions.min() ?? .first,
            secret: founding.secret
        )
        store(.cluster(identity))
        meta.epoch = Epoch(incarnation: founding.incarnation, term: .zero)
        place(founders: founding.members, of: identity)
        store(.settings(settings))
        store(.team(TeamRecord(id: TeamID(Self.defaultID))))
        store(.queue(WorkQueue(id: QueueID(Self.defaultID), team: TeamID(Self.defaultID))))
        store(.user(UserRecord(id: founding.admin, role: .admin)))
        store(.token(accessToken(token, role: .admin)))
        store(Trigger.spamFilter.record)
        meta.directoryVersion += 1
        meta.mapVersion += 1
        assert(shardMap.count == Int(founding.shardCount))
        return Hex.encode(founding.clusterID)
    }

    /// Records the first members, and spreads the shards over them.
    mutating func place(founders: [Member], of identity: ClusterIdentity) {
        for member in founders {
            store(.member(MemberRecord(member: member, joinedAt: identity.createdAt)))
        }
        for target in Placement.spread(
            shardCount: Int(identity.shardCount),
            over: founders.map(\.id)
        ) {
            store(
                .shard(
                    ShardPlacement(
                        shard: target.shard,
                        voters: target.nodes,
                        learners: [],
                        configurationIndex: .zero,
                        target: target.nodes
                    )
                )
            )
        }
    }

    private func checkFounding(_ founding: ClusterFounding) throws(SystemRefusal) {
        guard founding.clusterID.count == ClusterFounding.idBytes else {
            throw .invalid(field: "cluster_id", reason: "takes \(ClusterFounding.idBytes) bytes")
        }
        guard founding.secret.count == ClusterFounding.secretBytes else {
            throw .invalid(field: "secret", reason: "takes \(ClusterFounding.secretBytes) bytes")
        }
        guard (1...UInt32(ShardID.countMax)).contains(founding.shardCount) else {
            throw .invalid(field: "shard_count", reason: "takes 1 to \(ShardID.countMax)")
        }
        guard founding.incarnation >= 1 else {
            throw .invalid(field: "incarnation", reason: "begins with 1")
        }
        guard !founding.members.isEmpty else {
            throw .invalid(field: "members", reason: "takes one or more")
        }
        guard founding.members.count <= SystemLimits.membersActiveMax else {
            throw .tooMany(field: "members", limit: UInt32(SystemLimits.membersActiveMax))
        }
        for (position, member) in founding.members.enumerated() {
            try Self.check(member)
            for other in founding.members[..<position] {
                try Self.checkDistinct(member, from: other)
            }
        }
        try checkUserID(founding.admin, field: "admin")
        let token = founding.adminToken
        guard TextKey(token.user.rawValue) == TextKey(founding.admin.rawValue) else {
            throw .invalid(field: "admin_token.user", reason: "is not the first admin")
        }
        try checkNew(token)
    }

    // MARK: Members

    private static func check(_ member: Member) throws(SystemRefusal) {
        guard member.id != .none else {
            throw .invalid(field: "member.id", reason: "takes 1 and up")
        }
        try checkAddress(member.peerAddress, field: "member.peer_address")
        try checkAddress(member.clientAddress, field: "member.client_address")
        guard member.versionKnown >= .first else {
            throw .invalid(
                field: "member.version_known",
                reason: "takes \(ClusterVersion.first) and up"
            )
        }
    }

    private static func checkAddress(_ text: String, field: String) throws(SystemRefusal) {
        guard text.utf8.count <= SystemLimits.addressBytesMax else {
            throw .tooLong(field: field, limit: UInt32(SystemLimits.addressBytesMax))
        }
        let bytes = Array(text.utf8)
        guard bytes.allSatisfy({ (0x21...0x7E).contains($0) }),
            let colon = bytes.lastIndex(of: UInt8(ascii: ":")), colon > 0,
            bytes[(colon + 1)...].allSatisfy({ (0x30...0x39).contains($0) }),
            let port = UInt16(String(decoding: bytes[(colon + 1)...], as: UTF8.self)), port > 0
        else {
            throw .invalid(field: field, reason: "takes host:port")
        }
    }

    private static func checkDistinct(
        _ member: Member,
        from other: Member
    ) throws(SystemRefusal) {
        guard member.id != other.id else {
            throw .exists(field: "member.id", id: "\(other.id)")
        }
        guard member.peerAddress != other.peerAddress else {
            throw .exists(field: "member.peer_address", id: "\(other.id)")
        }
    }

    /// Checks that the member is valid and supports the cluster's version.
    private func checkKnows(_ member: Member) throws(SystemRefusal) {
        try Self.check(member)
        if let cluster, member.versionKnown < cluster.version {
            throw .versionUnknown(to: member.id, known: member.versionKnown)
        }
    }

    /// Checks that the member supports the cluster's version and that its peer address is free. A
    /// node with a key on record may take the address of its predecessors.
    private func checkFits(_ member: Member, replacing lost: NodeID?) throws(SystemRefusal) {
        try checkKnows(member)
        guard !isDecommissioned(member.peerAddress) else {
            throw .invalid(
                field: "member.peer_address",
                reason: "is decommissioned: readmit it first"
            )
        }
        for other in members where other.isActive && other.member.id != member.id {
            let isReplaced = other.member.id == lost || other.successor != nil
            if isReplaced, !member.publicKey.isEmpty { continue }
            try Self.checkDistinct(member, from: other.member)
        }
    }

    mutating func add(
        _ member: Member,
        replacing lost: NodeID? = nil
    ) throws(SystemRefusal) -> String {
        if let known = memberTable[member.id] {
            guard known.isActive, known.member == member else {
                throw .exists(field: "member.id", id: "\(member.id)")
            }
            return "\(member.id)"
        }
        try checkFits(member, replacing: lost)
        guard memberTable.count < SystemLimits.membersEverMax else {
            throw .tooMany(field: "members ever", limit: UInt32(SystemLimits.membersEverMax))
        }
        guard activeMembers.count < SystemLimits.membersActiveMax else {
            throw .tooMany(field: "members", limit: UInt32(SystemLimits.membersActiveMax))
        }
        // Make the join time later than the cluster's creation time, even if the clock has not
        // advanced. `founders` compares these times to identify the initial members.
        let founded = cluster?.createdAt ?? meta.now
        let joinedAt = max(meta.now, founded + TimeSpan(milliseconds: 1))
        store(.member(MemberRecord(member: member, joinedAt: joinedAt)))
        meta.mapVersion += 1
        return "\(member.id)"
    }

    mutating func update(_ member: Member) throws(SystemRefusal) -> String {
        guard var known = memberTable[member.id], known.isActive else {
            throw .notFound(field: "member.id", id: "\(member.id)")
        }
        // Allow duplicate addresses here. Machines may have swapped addresses, and their updates
        // arrive one at a time.
        try checkKnows(member)
        if known.member != member {
            known.member = member
            store(.member(known))
            meta.mapVersion += 1
        }
        return "\(member.id)"
    }

    /// Returns true if the member has started and registered its client address. Until then, that
    /// field holds its peer address.
    package func hasTakenPart(_ node: NodeID) -> Bool {
        guard let member = member(node)?.member else { return false }
        return member.clientAddress != member.peerAddress
    }

    /// Returns a shard that needs `node` as a current or planned voter, or nil if there is none.
    /// Plans are ignored for a node that has never started.
    package func shardNeeding(_ node: NodeID) -> ShardID? {
        shardMap.first {
            $0.voters.contains(node) || hasTakenPart(node) && $0.target.contains(node)
        }?.shard
    }

    /// Removes a node from the cluster. Throws if a shard still needs it as a voter. Shards in
    /// which it is only a learner drop it automatically.
    mutating func removeMember(_ id: NodeID) throws(SystemRefusal) -> String {
        guard var known = memberTable[id] else { throw .notFound(field: "member.id", id: "\(id)") }
        guard known.isActive else { return "\(id)" }
        if let shard = shardNeeding(id) {
            throw .inUse(field: "member.id", id: "\(id)", by: "shard \(shard)")
        }
        // Another member must exist, because every shard has voters and this node is not one of
        // them.
        assert(activeMembers.count > 1)
        known.removedAt = meta.now
        store(.member(known))
        meta.mapVersion += 1
        return "\(id)"
    }

    /// The member that an admin has drained, if any.
    package var drainedNode: NodeID? { members.first { $0.isActive && $0.isDrained }?.member.id }

    /// Marks a member as drained for maintenance, or clears the mark. Only one member may be
    /// drained at a time, so that two admins don't stop two nodes at once.
    mutating func drain(_ id: NodeID, _ isDrained: Bool) throws(SystemRefusal) -> String {
        guard var known = memberTable[id], known.isActive else {
            throw .notFound(field: "member.id", id: "\(id)")
        }
        if isDrained, let other = drainedNode, other != id {
            throw .inUse(field: "member.id", id: "\(id)", by: "the drain of node \(other)")
        }
        if known.isDrained != isDrained {
            known.isDrained = isDrained
            store(.member(known))
        }
        return "\(id)"
    }

    /// Begins to move a member's replicas to the others. Members leave one at a time, because a
    /// shard that loses two planned voters at once may lose its quorum.
    mutating func decommission(_ id: NodeID) throws(SystemRefusal) -> String {
        guard var known = memberTable[id], known.isActive || known.isDecommissioned else {
            throw .notFound(field: "node", id: "\(id)")
        }
        guard !known.isDecommissioned else { return "\(id)" }
        if let other = members.first(where: { $0.isLeaving && heir(of: $0.member.id) != id }) {
            throw .invalid(
                field: "node",
                reason: "must wait until node \(other.member.id) has left"
            )
        }
        guard nodesForReplicas.count > SystemLimits.replicasTarget else {
            throw .invalid(
                field: "node",
                reason:
                    "can't leave, because \(SystemLimits.replicasTarget) nodes must remain: add another first"
            )
        }
        known.isDecommissioned = true
        store(.member(known))
        meta.mapVersion += 1
        return "\(id)"
    }

    /// Ends a decommission, or reverses a replacement: the successor then hands back to the member.
    mutating func readmit(_ id: NodeID) throws(SystemRefusal) -> String {
        guard var known = memberTable[id] else { throw .notFound(field: "node", id: "\(id)") }
        guard known.isDecommissioned || known.isLeaving else { return "\(id)" }
        if known.isActive, known.successor != nil {
            if var last = heir(of: id).flatMap({ member($0) }) {
                last.successor = id
                store(.member(last))
            }
            known.successor = nil
        }
        known.isDecommissioned = false
        store(.member(known))
        meta.mapVersion += 1
        return "\(id)"
    }

    func isDecommissioned(_ peerAddress: String) -> Bool {
        members.contains { $0.isDecommissioned && $0.member.peerAddress == peerAddress }
    }

    /// Adds `member` as the successor of a lost node. Idempotent, like `add`.
    mutating func replace(_ lost: NodeID, with member: Member) throws(SystemRefusal) -> String {
        guard var record = memberTable[lost] else {
            throw .notFound(field: "lost", id: "\(lost)")
        }
        if let successor = record.successor {
            guard successor == member.id else {
                throw .exists(field: "successor", id: "\(successor)")
            }
            return "\(successor)"
        }
        guard record.isActive else { throw .notFound(field: "lost", id: "\(lost)") }
        guard lost < member.id else {
            throw .invalid(field: "member.id", reason: "is not above the one it replaces")
        }
        // A reversed replacement must not close a circle.
        guard
            !sequence(first: member.id, next: { [self] in self.member($0)?.successor }).contains(
                lost
            )
        else {
            throw .exists(field: "member.id", id: "\(member.id)")
        }
        let id = try add(member, replacing: lost)
        record.successor = member.id
        store(.member(record))
        meta.mapVersion += 1
        return id
    }

    mutating func raise(to version: ClusterVersion) throws(SystemRefusal) -> String {
        guard var identity = cluster else { throw .notInitialized }
        guard version >= identity.version else {
            throw .invalid(field: "version", reason: "never falls; it is \(identity.version)")
        }
        for member in activeMembers where member.versionKnown < version {
            throw .versionUnknown(to: member.id, known: member.versionKnown)
        }
        if version > identity.version {
            identity.version = version
            store(.cluster(identity))
        }
        return "\(version)"
    }

    mutating func report(_ known: ClusterVersion, of node: NodeID) throws(SystemRefusal) -> String {
        guard var member = memberTable[node]?.member else {
            throw .notFound(field: "member.id", id: "\(node)")
        }
        member.versionKnown = known
        return try update(member)
    }

    // MARK: Settings

    mutating func set(_ pairs: [NamedValue]) throws(SystemRefusal) -> String {
        var changed = settings
        for pair in pairs { try changed.set(pair.name, to: pair.value) }
        guard queue(changed.defaultQueue) != nil else {
            throw .unknown("queue", field: "default-queue")
        }
        // The shards know their copy of the rules by this version.
        if changed.rules != settings.rules { meta.directoryVersion += 1 }
        if changed != settings { store(.settings(changed)) }
        return ""
    }

    // MARK: Epochs

    /// Validates a command's epoch before the command runs. Refuses commands from an older
    /// coordinator.
    func check(_ epoch: Epoch, term: Term) throws(SystemRefusal) {
        guard let cluster else { throw .notInitialized }
        guard epoch >= meta.epoch else { throw .staleEpoch(current: meta.epoch) }
        guard epoch.incarnation == cluster.incarnation else {
            throw .invalid(field: "epoch.incarnation", reason: "is not the cluster's")
        }
        guard epoch.term <= term else {
            throw .invalid(field: "epoch.term", reason: "is above the entry's")
        }
    }

    mutating func begin(incarnation: UInt64) throws(SystemRefusal) -> String {
        guard var identity = cluster else { throw .notInitialized }
        guard incarnation >= identity.incarnation else {
            throw .invalid(
                field: "incarnation",
                reason: "never falls; it is \(identity.incarnation)"
            )
        }
        if incarnation > identity.incarnation {
            identity.incarnation = incarnation
            store(.cluster(identity))
            meta.epoch = Epoch(incarnation: incarnation, term: .zero)
        }
        return "\(incarnation)"
    }
}
