// Written by Protocol/generate from casecluster/v1. Do not edit.

import CaseAPI

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

extension Case {
    /// The creation time.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }

    /// The time of the last change.
    public var updatedAt: Date {
        get { Date(milliseconds: updatedAtMs) }
        set { updatedAtMs = newValue.milliseconds }
    }

    /// The time at which the case was resolved. Null if it was not, or has been reopened.
    public var resolvedAt: Date? {
        get { Date?(milliseconds: resolvedAtMs) }
        set { resolvedAtMs = newValue.milliseconds }
    }

    /// The time of the next automatic action, or null if none is scheduled. Depending on the status,
    /// the action closes the case, resumes it, withdraws its offer to an agent, or stops waiting for a
    /// reply.
    public var nextTimerAt: Date? {
        get { Date?(milliseconds: nextTimerAtMs) }
        set { nextTimerAtMs = newValue.milliseconds }
    }

    /// The time at which the case was closed, or null.
    public var closedAt: Date? {
        get { Date?(milliseconds: closedAtMs) }
        set { closedAtMs = newValue.milliseconds }
    }

    /// The time at which the case was archived, or null.
    public var archivedAt: Date? {
        get { Date?(milliseconds: archivedAtMs) }
        set { archivedAtMs = newValue.milliseconds }
    }

    /// The time of the first response to the customer. Null if there is none yet.
    public var firstResponseAt: Date? {
        get { Date?(milliseconds: firstResponseAtMs) }
        set { firstResponseAtMs = newValue.milliseconds }
    }

    /// The SLA deadline of the next response. Null if the customer awaits none, or no SLA target
    /// applies. Staff only.
    public var responseDueAt: Date? {
        get { Date?(milliseconds: responseDueAtMs) }
        set { responseDueAtMs = newValue.milliseconds }
    }

    /// The SLA deadline of the resolution. Null if there is none, or while the case is parked or
    /// pending. Staff only.
    public var resolutionDueAt: Date? {
        get { Date?(milliseconds: resolutionDueAtMs) }
        set { resolutionDueAtMs = newValue.milliseconds }
    }

    /// The time by which the work order sorts the case: its earliest deadline, or else the one that it
    /// would have with the SLA of the other cases. A chat that nobody has taken has a time long ago. It
    /// promises nothing. 0 if nobody waits. Staff only.
    public var rankedAt: Date? {
        get { Date?(milliseconds: rankedAtMs) }
        set { rankedAtMs = newValue.milliseconds }
    }

    /// The time at which the case entered its queue, which determines its position. Staff only.
    public var queuedAt: Date? {
        get { Date?(milliseconds: queuedAtMs) }
        set { queuedAtMs = newValue.milliseconds }
    }

    /// The time of the latest import of the case's values. Staff only.
    public var importedAt: Date? {
        get { Date?(milliseconds: importedAtMs) }
        set { importedAtMs = newValue.milliseconds }
    }
}

extension Mention {
    /// The time of the note.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension ScheduledReply {
    /// The time at which the reply is sent, or would have been.
    public var sendAt: Date {
        get { Date(milliseconds: sendAtMs) }
        set { sendAtMs = newValue.milliseconds }
    }
}

extension PhoneCall {
    /// The time of the earliest event.
    public var startedAt: Date {
        get { Date(milliseconds: startedAtMs) }
        set { startedAtMs = newValue.milliseconds }
    }

    /// The time of the first answer, or null.
    public var answeredAt: Date? {
        get { Date?(milliseconds: answeredAtMs) }
        set { answeredAtMs = newValue.milliseconds }
    }

    /// The time of the hangup. Null if none was reported, also if the call has timed out.
    public var endedAt: Date? {
        get { Date?(milliseconds: endedAtMs) }
        set { endedAtMs = newValue.milliseconds }
    }
}

extension SupervisorAlert {
    /// The time at which the alert was raised.
    public var since: Date {
        get { Date(milliseconds: sinceMs) }
        set { sinceMs = newValue.milliseconds }
    }
}

extension Draft {
    /// The time at which the draft was written.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension LastMessage {
    /// The time of the message.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension Delivery {
    /// The time of the next attempt.
    public var nextAt: Date? {
        get { Date?(milliseconds: nextAtMs) }
        set { nextAtMs = newValue.milliseconds }
    }

    /// When the text was written.
    public var since: Date {
        get { Date(milliseconds: sinceMs) }
        set { sinceMs = newValue.milliseconds }
    }
}

extension Entry {
    /// The time of the entry.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }

    /// The time at which an email reached the mailbox. Null if unknown.
    public var arrivedAt: Date? {
        get { Date?(milliseconds: arrivedAtMs) }
        set { arrivedAtMs = newValue.milliseconds }
    }
}

extension ChatMessage {
    /// The time of the message.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension Receipt {
    /// The time of this change. It is the time at which the case was created only after `Create`.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension BackupStatus {
    /// The time of the last `Create` call.
    public var requestedAt: Date? {
        get { Date?(milliseconds: requestedAtMs) }
        set { requestedAtMs = newValue.milliseconds }
    }

    /// The earliest time that can be restored.
    public var restorableFrom: Date? {
        get { Date?(milliseconds: restorableFromMs) }
        set { restorableFromMs = newValue.milliseconds }
    }

    /// The latest time that can be restored. While nothing changes, it advances every four minutes.
    public var restorableUntil: Date? {
        get { Date?(milliseconds: restorableUntilMs) }
        set { restorableUntilMs = newValue.milliseconds }
    }

    /// The time at which a test restore was last requested with `Verify`. A test restore that started
    /// before this time does not satisfy the request.
    public var drillRequestedAt: Date? {
        get { Date?(milliseconds: drillRequestedAtMs) }
        set { drillRequestedAtMs = newValue.milliseconds }
    }

    /// The time of the last successful test restore.
    public var verifiedAt: Date? {
        get { Date?(milliseconds: verifiedAtMs) }
        set { verifiedAtMs = newValue.milliseconds }
    }

    /// The start of a period that can't be restored, because the target was away for too long.
    public var gapFrom: Date? {
        get { Date?(milliseconds: gapFromMs) }
        set { gapFromMs = newValue.milliseconds }
    }

    /// The end of that period.
    public var gapUntil: Date? {
        get { Date?(milliseconds: gapUntilMs) }
        set { gapUntilMs = newValue.milliseconds }
    }

    /// A drill found damage before this time. Later drills check only newer objects.
    public var damagedBefore: Date? {
        get { Date?(milliseconds: damagedBeforeMs) }
        set { damagedBeforeMs = newValue.milliseconds }
    }
}

extension OpenResponse {
    /// The point in time that was restored. Changes from this time on may be missing. Null if the
    /// cluster was never restored.
    public var restoredTo: Date? {
        get { Date?(milliseconds: restoredToMs) }
        set { restoredToMs = newValue.milliseconds }
    }
}

extension User {
    /// The time at which `available` last changed, or null if never.
    public var availabilitySetAt: Date? {
        get { Date?(milliseconds: availabilitySetAtMs) }
        set { availabilitySetAtMs = newValue.milliseconds }
    }

    /// The new end of the caller's session, if this call has renewed it. The session of somebody who
    /// can't get a link by email is renewed once a day. Only the `Me` call sets this field.
    public var sessionRenewedUntil: Date? {
        get { Date?(milliseconds: sessionRenewedUntilMs) }
        set { sessionRenewedUntilMs = newValue.milliseconds }
    }
}

extension AuditEvent {
    /// The time of the change.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension Widget {
    /// The time at which the signing key was made, or null if there is none.
    public var keyCreatedAt: Date? {
        get { Date?(milliseconds: keyCreatedAtMs) }
        set { keyCreatedAtMs = newValue.milliseconds }
    }
}

extension BlockedSender {
    /// The time of the block.
    public var blockedAt: Date {
        get { Date(milliseconds: blockedAtMs) }
        set { blockedAtMs = newValue.milliseconds }
    }
}

extension QueueBacklog {
    /// The time at which the first of these cases began waiting.
    public var oldestAt: Date? {
        get { Date?(milliseconds: oldestAtMs) }
        set { oldestAtMs = newValue.milliseconds }
    }
}

extension IssueTokenResponse {
    /// The expiry time, or null if the token never expires.
    public var expiresAt: Date? {
        get { Date?(milliseconds: expiresAtMs) }
        set { expiresAtMs = newValue.milliseconds }
    }
}

extension InviteResponse {
    /// The time at which the link expires. Null while single sign-on is required.
    public var expiresAt: Date? {
        get { Date?(milliseconds: expiresAtMs) }
        set { expiresAtMs = newValue.milliseconds }
    }
}

extension SignInResponse {
    /// The expiry time. A session ends after 30 days, or earlier if the token that started it expires.
    /// A customer's session from a link in an email ends after 12 hours, and so does one by single
    /// sign-on.
    public var expiresAt: Date? {
        get { Date?(milliseconds: expiresAtMs) }
        set { expiresAtMs = newValue.milliseconds }
    }
}

extension Token {
    /// The time at which the token was issued.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }

    /// The expiry time, or null if the token never expires.
    public var expiresAt: Date? {
        get { Date?(milliseconds: expiresAtMs) }
        set { expiresAtMs = newValue.milliseconds }
    }
}

extension Mailbox {
    /// The time at which the mailbox was first connected.
    public var connectedAt: Date? {
        get { Date?(milliseconds: connectedAtMs) }
        set { connectedAtMs = newValue.milliseconds }
    }
}

extension TriggerMatch {
    /// The time at which the case was created.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension Customer {
    /// The time at which the profile was created. Null if there is no profile.
    public var createdAt: Date? {
        get { Date?(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }

    /// The time of the profile's last change. Null if there is no profile.
    public var updatedAt: Date? {
        get { Date?(milliseconds: updatedAtMs) }
        set { updatedAtMs = newValue.milliseconds }
    }

    /// The time of the last message or new case among their newest cases. Only `List` sets it.
    public var lastContactAt: Date? {
        get { Date?(milliseconds: lastContactAtMs) }
        set { lastContactAtMs = newValue.milliseconds }
    }
}

extension CustomerEvent {
    /// The time of the change.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension CustomerNote {
    /// The time at which the note was written.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension CustomerMerge {
    /// The time of the merge.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension ListCustomersRequest {
    /// If set, lists the profiles that were created or changed at or after this time, and then the
    /// customers without a profile whose cases were. It does not go with a search.
    public var updatedSince: Date? {
        get { Date?(milliseconds: updatedSinceMs) }
        set { updatedSinceMs = newValue.milliseconds }
    }
}

extension Webhook {
    /// The time at which the secret was last replaced, or null.
    public var secretRenewedAt: Date? {
        get { Date?(milliseconds: secretRenewedAtMs) }
        set { secretRenewedAtMs = newValue.milliseconds }
    }

    /// The time at which the header's value was last set. Null without a header.
    public var headerUpdatedAt: Date? {
        get { Date?(milliseconds: headerUpdatedAtMs) }
        set { headerUpdatedAtMs = newValue.milliseconds }
    }
}

extension WebhookEvent {
    /// The time of the change.
    public var timestamp: Date {
        get { Date(milliseconds: timestampMs) }
        set { timestampMs = newValue.milliseconds }
    }
}

extension CountedCase {
    /// The time at which it is counted. In a backlog, the time since which it was counted there.
    public var countedAt: Date {
        get { Date(milliseconds: countedAtMs) }
        set { countedAtMs = newValue.milliseconds }
    }
}

extension SearchResponse {
    /// The search has covered the cases created at or after this time. Null on the last page.
    public var searchedSince: Date? {
        get { Date?(milliseconds: searchedSinceMs) }
        set { searchedSinceMs = newValue.milliseconds }
    }

    /// While an index is being rebuilt: it holds the cases created at or after this time.
    public var indexedSince: Date? {
        get { Date?(milliseconds: indexedSinceMs) }
        set { indexedSinceMs = newValue.milliseconds }
    }
}

extension SendLaterAction {
    /// The time at which the reply is sent: in the future, and at most 90 days from now.
    public var sendAt: Date {
        get { Date(milliseconds: sendAtMs) }
        set { sendAtMs = newValue.milliseconds }
    }
}

extension ParkAction {
    /// The time at which the case resumes by itself.
    public var until: Date? {
        get { Date?(milliseconds: untilMs) }
        set { untilMs = newValue.milliseconds }
    }
}

extension ListRequest {
    /// Matches only cases changed at or after this time.
    public var updatedSince: Date? {
        get { Date?(milliseconds: updatedSinceMs) }
        set { updatedSinceMs = newValue.milliseconds }
    }
}

extension SearchProgress {
    /// The search has scanned all cases created at or after this time. If `ended` is true, it has
    /// scanned all cases that ended at or after this time.
    public var since: Date? {
        get { Date?(milliseconds: sinceMs) }
        set { sinceMs = newValue.milliseconds }
    }
}

extension WatchEvent {
    /// The time of the change, by the shard's clock.
    public var createdAt: Date? {
        get { Date?(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension OpenQuestion {
    /// The time at which the case was created.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension GroupStatus {
    /// The group's current time: the latest timestamp that it has applied or issued.
    public var time: Date? {
        get { Date?(milliseconds: timeMs) }
        set { timeMs = newValue.milliseconds }
    }

    /// The time at which the group's next timer is due, or null if there is none.
    public var nextDueAt: Date? {
        get { Date?(milliseconds: nextDueAtMs) }
        set { nextDueAtMs = newValue.milliseconds }
    }
}

extension ClockJump {
    /// The current cluster time.
    public var time: Date {
        get { Date(milliseconds: timeMs) }
        set { timeMs = newValue.milliseconds }
    }

    /// The time that the machine's clock shows.
    public var machineTime: Date {
        get { Date(milliseconds: machineTimeMs) }
        set { machineTimeMs = newValue.milliseconds }
    }
}

extension ConfirmClockResponse {
    /// The cluster time after the decision.
    public var time: Date {
        get { Date(milliseconds: timeMs) }
        set { timeMs = newValue.milliseconds }
    }
}

extension ArchiveRun {
    /// Cases closed before this time are archived.
    public var boundary: Date {
        get { Date(milliseconds: boundaryMs) }
        set { boundaryMs = newValue.milliseconds }
    }
}

extension Article {
    /// The time at which this version was written.
    public var updatedAt: Date {
        get { Date(milliseconds: updatedAtMs) }
        set { updatedAtMs = newValue.milliseconds }
    }
}

extension PublicArticle {
    /// The time of the article's last change.
    public var updatedAt: Date {
        get { Date(milliseconds: updatedAtMs) }
        set { updatedAtMs = newValue.milliseconds }
    }
}

extension ImportCaseRequest {
    /// The creation time, from the year 2000 on.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }

    /// The time of the last change.
    public var updatedAt: Date? {
        get { Date?(milliseconds: updatedAtMs) }
        set { updatedAtMs = newValue.milliseconds }
    }

    /// The time at which the case was resolved.
    public var resolvedAt: Date? {
        get { Date?(milliseconds: resolvedAtMs) }
        set { resolvedAtMs = newValue.milliseconds }
    }

    /// The time at which the case was closed.
    public var closedAt: Date? {
        get { Date?(milliseconds: closedAtMs) }
        set { closedAtMs = newValue.milliseconds }
    }

    /// The time of the first response to the customer.
    public var firstResponseAt: Date? {
        get { Date?(milliseconds: firstResponseAtMs) }
        set { firstResponseAtMs = newValue.milliseconds }
    }
}

extension MessageToImport {
    /// The time at which the message was written.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension ImportEmailRequest {
    /// The time of the email. The default is its Date header, or now if that is missing or absurd.
    public var sentAt: Date? {
        get { Date?(milliseconds: sentAtMs) }
        set { sentAtMs = newValue.milliseconds }
    }
}

extension RejectedEmail {
    /// The arrival time.
    public var createdAt: Date {
        get { Date(milliseconds: createdAtMs) }
        set { createdAtMs = newValue.milliseconds }
    }
}

extension WidgetInfo {
    /// The next opening time while the queue is closed, otherwise null.
    public var opensAt: Date? {
        get { Date?(milliseconds: opensAtMs) }
        set { opensAtMs = newValue.milliseconds }
    }
}
