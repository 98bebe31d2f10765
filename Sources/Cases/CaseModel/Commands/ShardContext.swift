import Primitives

/// The shard state that is needed to accept or refuse a command, besides the case itself. It is
/// read in the same transaction as the case.
package struct ShardContext: Hashable, Sendable {
    /// True if the case's assignee was removed from the directory. The shard keeps its own list of
    /// removed users.
    package var assigneeIsRemoved: Bool
    /// True if the prospective assignee (`CaseCommand.candidate`) was removed from the directory. The
    /// command may have been validated before that removal.
    package var candidateIsRemoved: Bool
    /// The shard's copy of each queue's SLAs and team.
    package var service: [QueueID: QueueService]
    /// The effects of a `redact` command, which depend on the case's history.
    package var redaction: EntryRedaction?
    /// The number for a newly created case.
    package var newNumber: CaseNumber

    package init(
        assigneeIsGone: Bool = false,
        candidateIsGone: Bool = false,
        service: [QueueID: QueueService] = [:],
        newNumber: CaseNumber = .first
    ) {
        self.assigneeIsRemoved = assigneeIsGone
        self.candidateIsRemoved = candidateIsGone
        self.service = service
        self.newNumber = newNumber
    }
}

extension CaseRefusal: Error {}

extension CaseRefusal {
    /// Whether the refusal is stored, so that every retry of the command gets the same result.
    /// False for transient refusals.
    package var isRemembered: Bool {
        switch self {
        case .queueClosed, .staleEpoch, .overtaken: false
        default: true
        }
    }
}
