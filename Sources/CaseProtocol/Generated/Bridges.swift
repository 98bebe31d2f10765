// Written by Protocol/generate from casecluster/node. Do not edit.

import CaseModel
import ClusterPrimitives
import CoordinatorCore

extension PBCaseStatus: SharedEnumeration {
    package init(_ value: CaseStatus) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBRole: SharedEnumeration {
    package init(_ value: Role) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBPriority: SharedEnumeration {
    package init(_ value: Priority) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBChannel: SharedEnumeration {
    package init(_ value: Channel) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBLinkKind: SharedEnumeration {
    package init(_ value: LinkKind) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBSenderKind: SharedEnumeration {
    package init(_ value: SenderKind) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBHelpReason: SharedEnumeration {
    package init(_ value: HelpReason) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBNamedValue {
    package init(_ value: NamedValue) {
        self.init()
        self.name = value.name
        self.value = value.value
    }
}

extension PBRequester {
    package init(_ value: Requester) {
        self.init()
        self.principal = value.principal.rawValue
        self.name = value.name
        self.address = value.address
        self.phone = value.phone
    }
}

extension PBEscalation {
    package init(_ value: Escalation) {
        self.init()
        self.by = value.by.rawValue
        self.reason = value.reason
        self.target = .init(value.target)
    }
}

extension PBEscalationTarget {
    package init(_ value: EscalationTarget) {
        self.init()
        switch value {
        case .queue(let value1): self.queue = value1.rawValue
        case .team(let value2): self.team = value2.rawValue
        case .supervisor: self.supervisor = true
        }
    }
}

extension PBSurvey {
    package init(_ value: Survey) {
        self.init()
        self.rating = .init(value.rating)
        self.text = value.text
    }
}

extension PBSender {
    package init(_ value: Sender) {
        self.init()
        self.address = value.address
        self.kind = .init(value.kind)
    }
}

extension PBReview {
    package init(_ value: Review) {
        self.init()
        self.mark = value.mark
        self.remarks = value.remarks
    }
}

extension PBAttachment {
    package init(_ value: Attachment) {
        self.init()
        self.fileName = value.fileName
        self.mediaType = value.mediaType
        self.byteCount = value.byteCount
        self.sha256 = .init(value.sha256.bytes)
    }
}

extension PBCase {
    init(_ value: CaseRecord) {
        self.init()
        self.id = value.id.description
        self.version = value.version
        self.status = .init(value.status)
        self.title = value.title
        self.requester = .init(value.requester)
        self.channel = .init(value.channel)
        for item in value.channelInfo { self.channelInfo.append(.init(item)) }
        self.createdAt = value.createdAt.rawValue
        self.updatedAt = value.updatedAt.rawValue
        if let item = value.owner { self.owner = item.rawValue }
        self.queue = value.queue.rawValue
        self.team = value.team.rawValue
        self.priority = .init(value.priority)
        for item in value.tags { self.tags.append(item) }
        for item in value.fields { self.fields.append(.init(item)) }
        for item in value.links { self.links.append(.init(item)) }
        if let item = value.escalation { self.escalation = .init(item) }
        self.queuedAt = value.queuedAt.rawValue
        if let item = value.parkedReason { self.parkedReason = item }
        if let item = value.resolvedAt { self.resolvedAt = item.rawValue }
        if let item = value.lastMessage { self.lastMessage = .init(item) }
        if let item = value.dueAt { self.dueAt = item.rawValue }
        if let item = value.closedAt { self.closedAt = item.rawValue }
        if let item = value.archivedAt { self.archivedAt = item.rawValue }
        self.reopenCount = value.reopenCount
        if let item = value.firstResponseAt { self.firstResponseAt = item.rawValue }
        self.entryCount = value.entryCount
        if let item = value.survey { self.survey = .init(item) }
        for item in value.copies { self.copies.append(item) }
        for item in value.helpCalls { self.helpCalls.append(.init(item)) }
        for item in value.senders { self.senders.append(.init(item)) }
        if let item = value.review { self.review = .init(item) }
    }
}

extension PBLastMessage {
    package init(_ value: LastMessage) {
        self.init()
        self.text = value.text
        self.from = value.from.rawValue
        self.at = value.at.rawValue
    }
}

extension PBHelpCall {
    package init(_ value: HelpCall) {
        self.init()
        self.reason = .init(value.reason)
        self.since = value.since.rawValue
    }
}

extension PBReceipt {
    package init(_ value: CaseReceipt) {
        self.init()
        self.version = value.version
        self.status = .init(value.status)
        if let item = value.owner { self.owner = item.rawValue }
        self.at = value.at.rawValue
    }
}

extension PBBackupTarget {
    package init(_ value: BackupTarget) {
        self.init()
        self.location = value.location
        self.endpoint = value.endpoint
        self.region = value.region
        self.accessKey = value.accessKey
    }
}

extension PBBackupDrill {
    package init(_ value: BackupDrill) {
        self.init()
        self.startedAt = value.startedAt.rawValue
        self.finishedAt = value.finishedAt.rawValue
        self.shards = value.shards
        self.cases = value.cases
        self.problem = value.problem
        self.foundDamage = value.foundDamage
    }
}

extension PBBackupProblem {
    package init(_ value: BackupProblem) {
        self.init()
        self.node = value.node.rawValue
        self.reason = value.reason
    }
}

extension PBPresence: SharedEnumeration {
    package init(_ value: Presence) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBObstacle: SharedEnumeration {
    package init(_ value: Obstacle) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBTokenKind: SharedEnumeration {
    package init(_ value: TokenKind) { self = Self(rawValue: Int(value.rawValue)) ?? .unspecified }
}

extension PBMailbox {
    package init(_ value: Mailbox) {
        self.init()
        self.address = value.address
        self.imap = value.imap
        self.smtp = value.smtp
        self.user = value.user
        self.provider = value.provider
        self.connectedAt = value.connectedAt.rawValue
        self.problem = value.problem
        self.takesTags = value.takesTags
    }
}

extension PBMailProvider {
    package init(_ value: MailProvider) {
        self.init()
        self.name = value.name
        self.authorizeURL = value.authorizeURL
        self.tokenURL = value.tokenURL
        self.scopes = value.scopes
        self.imap = value.imap
        self.smtp = value.smtp
        self.clientID = value.clientID
    }
}

extension PBBackupStatus {
    package init(_ value: BackupRecord) {
        self.init()
        for item in value.problems { self.problems.append(.init(item)) }
        self.drillRequestedAt = value.drillRequestedAt.rawValue
        self.drill = .init(value.drill)
        self.verifiedAt = value.verifiedAt.rawValue
    }
}
