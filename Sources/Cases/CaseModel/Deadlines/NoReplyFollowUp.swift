import Primitives

extension CaseRecord {
    /// Sets when to send a reminder and when to stop waiting for a reply.
    ///
    /// Both times are measured from the delivery of the last staff message. If there is no such
    /// message, they are measured from the start of the wait. They are recomputed whenever the case
    /// changes, so new settings take effect at its next change.
    mutating func setSilenceTimes(_ service: QueueService?) {
        guard let silence, status != .deleted else { return }
        let isAsked = pendingReason == .requester
        guard !isAsked || undelivered == 0 else {
            dueAt = nil
            self.silence?.remindAt = nil
            return
        }
        let rule = service?.silence ?? SilenceRule()
        let hours = service?.hours ?? OpeningHours()
        let since = isAsked ? max(silence.since, lastWordAt ?? silence.since) : silence.since
        dueAt = hours.addingDays(of: rule.endsAfter, to: since)
        let isByMail = !silence.mailDomain.isEmpty && mailAddress != nil
        let remindAt = rule.remindsAfter.map { hours.addingDays(of: $0, to: since) }
        let isInTime = remindAt ?? .distantFuture < dueAt ?? .zero
        self.silence?.remindAt =
            isAsked && isByMail && !silence.isReminded && isInTime ? remindAt : nil
    }
}
