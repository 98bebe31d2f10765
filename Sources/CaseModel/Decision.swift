import ClusterPrimitives

/// What the shard knows besides the case, read in the same transaction.
package struct ShardFacts: Hashable, Sendable {
    /// The case's owner was removed from the directory (the shard keeps the list itself).
    package var ownerIsGone: Bool
    /// So was who would own it after the command, `CaseCommand.candidate`. The directory that the command was checked
    /// against may be older than the removal.
    package var candidateIsGone: Bool
    /// What customers are promised, by queue; those without a promise are missing.
    package var service: [QueueID: QueueService]
    /// The version whose rules hold.
    package var version: ClusterVersion

    package init(
        ownerIsGone: Bool = false,
        candidateIsGone: Bool = false,
        service: [QueueID: QueueService] = [:],
        version: ClusterVersion = .newest
    ) {
        self.ownerIsGone = ownerIsGone
        self.candidateIsGone = candidateIsGone
        self.service = service
        self.version = version
    }
}

extension CaseRefusal: Error {}

extension CaseRefusal {
    /// Whether the same command gets the same answer for ever. The others say what was missing for a moment.
    package var isRemembered: Bool {
        switch self {
        case .queueClosed, .staleEpoch, .needsVersion: false
        default: true
        }
    }
}
