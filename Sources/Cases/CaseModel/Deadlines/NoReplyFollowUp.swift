import Primitives

extension CaseRecord {
    /// Sets when to send a reminder and when to stop waiting for a reply.
    ///
    /// Both times are measured from the delivery of the last staff message. If there is no such
    /// message, they are measured from the start of the wait. They are recomputed whenever the case
    /// changes, so new settings take effect at its next change.
    mutating func setNoReplyTimes(_ service: QueueService?) {
        guard let noReply, status != .deleted else { return }
        let isAsked = pendingReason == .requester
        guard !isAsked || !isReplyUnderway else {
            nextTimerAt = nil
            self.noReply?.remindAt = nil
            return
        }
        let rule = service?.noReply ?? NoReplyRule()
        let hours = service?.hours ?? OpeningHours()
        let since = isAsked ? max(noReply.since, lastWordAt ?? noReply.since) : noReply.since
        nextTimerAt = hours.addingDays(of: rule.endsAfter, to: since)
        let isByMail = !noReply.mailDomain.isEmpty && mailAddress != nil
        let remindAt = rule.remindsAfter.map { hours.addingDays(of: $0, to: since) }
        let isInTime = remindAt ?? .distantFuture < nextTimerAt ?? .zero
        self.noReply?.remindAt =
            isAsked && isByMail && !noReply.isReminded && isInTime ? remindAt : nil
    }
}
