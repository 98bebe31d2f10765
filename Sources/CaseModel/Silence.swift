import ClusterPrimitives

extension CaseRecord {
    /// When the customer is reminded, and when nobody waits any longer: from the arrival of the last word of staff, else from
    /// when the wait began. Computed anew with each change, so that new settings hold from a case's next change on.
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
