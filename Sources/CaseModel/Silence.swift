import ClusterPrimitives

extension CaseRecord {
    /// Sets the reminder time and the time at which waiting ends. Both count from the delivery of
    /// the last staff message, or otherwise from the start of the wait. They are recomputed on
    /// every change, so new settings take effect at a case's next change.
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
