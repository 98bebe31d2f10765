// Written by Protocol/generate from casecluster/node. Do not edit.

import CaseAPI
import CaseCoordinator
import CaseDirectory
import CaseModel

extension Case {
    init(_ value: CaseRecord) {
        self.init()
        self.idText = value.id.description
        self.version = value.version
        self.statusIfKnown = value.status
        self.title = value.title
        self.requester = value.requester
        self.channel = value.channel
        self.channelInfo = value.channelInfo
        self.createdAtMs = value.createdAt.rawValue
        self.updatedAtMs = value.updatedAt.rawValue
        if let item = value.assignee { self.assignee = item.rawValue }
        self.queue = value.queue.rawValue
        self.team = value.team.rawValue
        self.priority = value.priority
        self.tags = value.tags
        self.fields = value.fields
        for item in value.links { self.links.append(.init(item)) }
        self.escalation = value.escalation
        self.queuedAtMs = value.queuedAt.rawValue
        if let item = value.parkedReason { self.parkedReason = item }
        if let item = value.resolvedAt { self.resolvedAtMs = item.rawValue }
        self.isRejected = value.isRejected
        self.number = value.number
        if let item = value.lastMessage { self.lastMessage = .init(item) }
        self.isUnverified = value.isUnverified
        if let item = value.nextTimerAt { self.nextTimerAtMs = item.rawValue }
        if let item = value.closedAt { self.closedAtMs = item.rawValue }
        if let item = value.archivedAt { self.archivedAtMs = item.rawValue }
        self.reopenCount = value.reopenCount
        if let item = value.firstResponseAt { self.firstResponseAtMs = item.rawValue }
        self.entryCount = value.entryCount
        self.satisfactionRating = value.satisfactionRating
        self.cc = value.cc
        for item in value.alerts { self.alerts.append(.init(item)) }
        self.senders = value.senders
        self.review = value.review
        self.isSample = value.isSample
        self.spam = value.spam
        self.visitor = value.visitor
        if let item = value.chat { self.chat = .init(item) }
        for item in value.mentions { self.mentions.append(.init(item)) }
        self.externalID = value.externalID
    }
}

extension Mention {
    package init(_ value: MentionRecord) {
        self.init()
        self.name = value.name.rawValue
        self.author = value.author.rawValue
        self.entry = value.entry
        self.createdAtMs = value.createdAt.rawValue
    }
}

extension LiveChat {
    init(_ value: LiveChatRecord) {
        self.init()
        self.widget = value.widget
        self.seenThrough = value.seenThrough
    }
}

extension PhoneCall {
    package init(_ value: PhoneCallRecord) {
        self.init()
        self.id = value.id
        self.isOutbound = value.isOutbound
        self.startedAtMs = value.startedAt.rawValue
        if let item = value.answeredAt { self.answeredAtMs = item.rawValue }
        if let item = value.endedAt { self.endedAtMs = item.rawValue }
        if let item = value.agent { self.agent = item.rawValue }
        self.answeringNumber = value.answeringNumber
        self.hasVoicemail = value.hasVoicemail
    }
}

extension LastMessage {
    package init(_ value: LastMessageRecord) {
        self.init()
        self.text = value.text
        self.from = value.from.rawValue
        self.fromCustomer = value.fromCustomer
        self.createdAtMs = value.createdAt.rawValue
    }
}

extension SupervisorAlert {
    package init(_ value: SupervisorAlertRecord) {
        self.init()
        self.reason = value.reason
        self.sinceMs = value.since.rawValue
    }
}

extension Receipt {
    package init(_ value: CaseReceipt) {
        self.init()
        self.idText = value.id.description
        self.version = value.version
        self.statusIfKnown = value.status
        if let item = value.assignee { self.assignee = item.rawValue }
        self.createdAtMs = value.createdAt.rawValue
        self.notMentioned = value.notMentioned
        self.number = value.number
        self.unchanged = value.unchanged
    }
}

extension Mailbox {
    package init(_ value: MailboxRecord) {
        self.init()
        self.email = value.email
        self.imap = value.imap
        self.smtp = value.smtp
        self.user = value.user
        self.provider = value.provider
        self.connectedAtMs = value.connectedAt.rawValue
        self.error = value.error
        self.plusAddressing = value.plusAddressing
        self.smtpUser = value.smtpUser
        self.usesRelay = value.usesRelay
    }
}

extension BackupStatus {
    package init(_ value: BackupRecord) {
        self.init()
        self.problems = value.problems
        self.drillRequestedAtMs = value.drillRequestedAt.rawValue
        self.drill = value.drill
        self.verifiedAtMs = value.verifiedAt.rawValue
    }
}
