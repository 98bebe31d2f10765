// Written by Protocol/generate from system_state.proto. Do not edit.

import CaseAPI

/// One table for each kind of ``DirectoryItem``.
struct ItemTables: Sendable, Equatable {
    var team = Table<TextKey, TeamRecord>()
    var queue = Table<TextKey, WorkQueue>()
    var principal = Table<TextKey, DirectoryEntry>()
    var reply = Table<TextKey, SavedReply>()
    var mailbox = Table<TextKey, MailboxRecord>()
    var provider = Table<TextKey, MailProviderRecord>()
    var widget = Table<TextKey, WidgetRecord>()
    var blockedSender = Table<TextKey, BlockedSender>()
    var field = Table<TextKey, CustomField>()
    var webhook = Table<TextKey, WebhookRecord>()
    var view = Table<TextKey, ViewRecord>()
    var trigger = Table<TextKey, Trigger>()
    var article = Table<TextKey, ArticleRecord>()
    var logo = Table<TextKey, LogoRecord>()
}

extension SystemState {
    var teamTable: Table<TextKey, TeamRecord> { tables.team }
    var queueTable: Table<TextKey, WorkQueue> { tables.queue }
    var principalTable: Table<TextKey, DirectoryEntry> { tables.principal }
    var replyTable: Table<TextKey, SavedReply> { tables.reply }
    var mailboxTable: Table<TextKey, MailboxRecord> { tables.mailbox }
    var providerTable: Table<TextKey, MailProviderRecord> { tables.provider }
    var widgetTable: Table<TextKey, WidgetRecord> { tables.widget }
    var blockedSenderTable: Table<TextKey, BlockedSender> { tables.blockedSender }
    var fieldTable: Table<TextKey, CustomField> { tables.field }
    var webhookTable: Table<TextKey, WebhookRecord> { tables.webhook }
    var viewTable: Table<TextKey, ViewRecord> { tables.view }
    var triggerTable: Table<TextKey, Trigger> { tables.trigger }
    var articleTable: Table<TextKey, ArticleRecord> { tables.article }
    var logoTable: Table<TextKey, LogoRecord> { tables.logo }
}

extension TeamRecord {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, TeamRecord>> { \.tables.team }
    package var record: SystemRecord { .team(self) }
}

extension WorkQueue {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, WorkQueue>> { \.tables.queue }
    package var record: SystemRecord { .queue(self) }
}

extension DirectoryEntry {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, DirectoryEntry>> { \.tables.principal }
    package var record: SystemRecord { .principal(self) }
}

extension SavedReply {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, SavedReply>> { \.tables.reply }
    package var record: SystemRecord { .reply(self) }
}

extension MailboxRecord {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, MailboxRecord>> { \.tables.mailbox }
    package var record: SystemRecord { .mailbox(self) }
}

extension MailProviderRecord {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, MailProviderRecord>> { \.tables.provider }
    package var record: SystemRecord { .provider(self) }
}

extension WidgetRecord {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, WidgetRecord>> { \.tables.widget }
    package var record: SystemRecord { .widget(self) }
}

extension BlockedSender {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, BlockedSender>> { \.tables.blockedSender }
    package var record: SystemRecord { .blockedSender(self) }
}

extension CustomField {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, CustomField>> { \.tables.field }
    package var record: SystemRecord { .field(self) }
}

extension WebhookRecord {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, WebhookRecord>> { \.tables.webhook }
    package var record: SystemRecord { .webhook(self) }
}

extension ViewRecord {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, ViewRecord>> { \.tables.view }
    package var record: SystemRecord { .view(self) }
}

extension Trigger {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, Trigger>> { \.tables.trigger }
    package var record: SystemRecord { .trigger(self) }
}

extension ArticleRecord {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, ArticleRecord>> { \.tables.article }
    package var record: SystemRecord { .article(self) }
}

extension LogoRecord {
    package static var table: WritableKeyPath<SystemState, Table<TextKey, LogoRecord>> { \.tables.logo }
    package var record: SystemRecord { .logo(self) }
}

extension SystemRecord {
    /// The item that this row holds. Nil for other rows.
    package var item: (any DirectoryItem)? {
        switch self {
        case .team(let item): item
        case .queue(let item): item
        case .principal(let item): item
        case .reply(let item): item
        case .mailbox(let item): item
        case .provider(let item): item
        case .widget(let item): item
        case .blockedSender(let item): item
        case .field(let item): item
        case .webhook(let item): item
        case .view(let item): item
        case .trigger(let item): item
        case .article(let item): item
        case .logo(let item): item
        default: nil
        }
    }
}

extension DirectoryChangeRecord.Subject {
    /// The subject's kind of item. Nil for other subjects.
    package var itemType: (any DirectoryItem.Type)? {
        switch self {
        case .team: TeamRecord.self
        case .queue: WorkQueue.self
        case .principal: DirectoryEntry.self
        case .reply: SavedReply.self
        case .mailbox: MailboxRecord.self
        case .provider: MailProviderRecord.self
        case .widget: WidgetRecord.self
        case .blockedSender: BlockedSender.self
        case .field: CustomField.self
        case .webhook: WebhookRecord.self
        case .view: ViewRecord.self
        case .trigger: Trigger.self
        case .article: ArticleRecord.self
        case .logo: LogoRecord.self
        default: nil
        }
    }
}
