import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives

extension VisitorService {
    /// Counts a new case against the limits, or throws the refusal.
    /// - Returns: the mark with which the case must begin in the trash, if any.
    func count(
        _ new: NewCase,
        files: [Attachment],
        as scope: IdempotencyScope,
        from network: String,
        isHoneypot: Bool = false,
        isPermit: Bool = false
    ) async throws -> Spam? {
        let (limits, settings) = (context.visitorLimits, context.system.machine.state.settings)
        let (widget, user) = (new.visitor?.widget ?? "", new.visitor?.signedAs ?? "")
        if user.isEmpty, limits.isUsedUp(widget: widget, settings) {
            do {
                try await limits.refreshSuspendedSize {
                    try await context.queryAll(ReadSuspendedSize()).reduce(0, +)
                }
            } catch {
                // A shard can't be read. The last sum and this node's own count still bound the
                // others, which must go on taking messages.
            }
        }
        let reason = try limits.admitCase(
            scope.digest,
            from: network,
            widget: widget,
            signedAs: user,
            size: CaseLimits.suspendedSize(of: new.firstMessage.text, files: files),
            isHoneypot: isHoneypot,
            isPermit: isPermit,
            settings
        )
        return reason.map { Spam(reason: $0, source: widget) }
    }
}

extension ReadSuspendedSize: ShardQuery {
    func read(_ shard: ShardReader) throws -> UInt64 { try shard.state().suspendedSize }
}
