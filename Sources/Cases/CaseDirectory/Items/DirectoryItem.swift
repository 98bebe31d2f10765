import CaseAPI
import CaseModel
import Primitives

/// A named entry that people put, remove and list, such as a team or a saved reply.
///
/// A conformance gives a kind its limit, permissions, preconditions, storage and audit log.
/// `.github/CONTRIBUTING.md` lists the steps to add one.
package protocol DirectoryItem: Equatable, Sendable {
    static var kind: DirectoryKind { get }
    static var table: WritableKeyPath<SystemState, Table<TextKey, Self>> { get }
    /// Unique within the kind, byte for byte.
    var name: String { get }
    var record: SystemRecord { get }
    /// The item as the audit log keeps it. The log outlives the item, so it must not hold even
    /// encrypted secrets. The default is the item itself.
    var withoutSecrets: Self { get }

    /// Checks the item, and puts it into canonical form. Runs in apply, so it must be deterministic.
    mutating func validate(in state: SystemState) throws(SystemRefusal)
    /// Names something that refers to the item and so prevents its removal, such as "queue sales".
    /// The default is nil.
    func referrer(in state: SystemState) -> String?
}

extension DirectoryItem {
    package var withoutSecrets: Self { self }
    package func referrer(in state: SystemState) -> String? { nil }
}

/// The constants of one kind of ``DirectoryItem``.
package struct DirectoryKind: Sendable {
    /// Identifies the kind in the audit log and in the keys of stored rows.
    let subject: DirectoryChangeRecord.Subject
    /// The field that a refusal names if an item is missing or in use.
    let nameField: String
    /// The field that a refusal names if there would be more than `countMax` items.
    package let plural: String
    let countMax: Int
    /// The roles that may put and remove items. `.admin` includes staff with the admin permission.
    var editors: [Role] = [.admin]
    /// Whether a change raises the directory's version, by which clients notice it.
    var isVersioned = true
}

/// A command that puts or removes an item.
enum DirectoryEdit {
    case put(any DirectoryItem)
    case remove(any DirectoryItem.Type, String)

    init?(_ command: SystemCommand) {
        switch command {
        case .putTeam(let team): self = .put(team)
        case .removeTeam(let id): self = .remove(TeamRecord.self, id.rawValue)
        case .putQueue(let queue): self = .put(queue)
        case .removeQueue(let id): self = .remove(WorkQueue.self, id.rawValue)
        case .putPrincipal(let entry): self = .put(entry)
        case .removePrincipal(let id): self = .remove(DirectoryEntry.self, id.rawValue)
        case .putMailbox(let mailbox, _): self = .put(mailbox)
        case .removeMailbox(let address): self = .remove(MailboxRecord.self, address)
        case .putProvider(let provider): self = .put(provider)
        case .putReply(let reply): self = .put(reply)
        case .putWidget(let widget): self = .put(widget)
        case .removeWidget(let name): self = .remove(WidgetRecord.self, name)
        case .putWebhook(let webhook): self = .put(webhook)
        case .removeWebhook(let name): self = .remove(WebhookRecord.self, name)
        case .putTrigger(let trigger): self = .put(trigger)
        case .removeTrigger(let name): self = .remove(Trigger.self, name)
        case .blockSender(let sender): self = .put(sender)
        case .unblockSender(let name): self = .remove(BlockedSenderRecord.self, name)
        case .putField(let field): self = .put(field)
        case .removeField(let name): self = .remove(CustomFieldRecord.self, name)
        case .putArticle(let article): self = .put(article)
        case .removeArticle(let name): self = .remove(ArticleRecord.self, name)
        case .putLogo(let logo): self = .put(logo)
        case .removeLogo: self = .remove(LogoRecord.self, LogoRecord.onlyName)
        default: return nil
        }
    }

    var target: (type: any DirectoryItem.Type, name: String) {
        switch self {
        case .put(let item): (type(of: item), item.name)
        case .remove(let type, let name): (type, name)
        }
    }
}

extension SystemRecord {
    /// The item that this row holds. Nil for other rows.
    package var item: (any DirectoryItem)? {
        switch self {
        case .team(let team): team
        case .queue(let queue): queue
        case .principal(let entry): entry
        case .mailbox(let mailbox): mailbox
        case .provider(let provider): provider
        case .reply(let reply): reply
        case .widget(let widget): widget
        case .webhook(let webhook): webhook
        case .trigger(let trigger): trigger
        case .blockedSender(let sender): sender
        case .field(let field): field
        case .view(let view): view
        case .article(let article): article
        case .logo(let logo): logo
        default: nil
        }
    }

    /// The item of a row that a `switch` has no other case for.
    var requiredItem: any DirectoryItem {
        guard let item else { preconditionFailure("a kind of row has no case and is not an item") }
        return item
    }
}

extension SystemState {
    /// Returns all items of a kind, sorted by name.
    package func all<Item: DirectoryItem>(_: Item.Type) -> [Item] {
        self[keyPath: Item.table].sorted
    }

    package func item<Item: DirectoryItem>(_: Item.Type, named name: String) -> Item? {
        self[keyPath: Item.table][TextKey(name)]
    }

    /// Performs a command that puts or removes an item. Returns the item's name.
    mutating func edit(_ command: SystemCommand) throws(SystemRefusal) -> String {
        switch DirectoryEdit(command) {
        case nil: preconditionFailure("a command has no case in `perform` and is not an edit")
        case .put(let item): try put(item)
        case .remove(let type, let name): try remove(type, named: name)
        }
    }

    mutating func put<Item: DirectoryItem>(_ item: Item) throws(SystemRefusal) -> String {
        var item = item
        try item.validate(in: self)
        try checkCapacity(for: item)
        if self.item(Item.self, named: item.name) != item {
            store(item.record)
            if Item.kind.isVersioned { meta.directoryVersion += 1 }
        }
        return item.name
    }

    mutating func remove<Item: DirectoryItem>(
        _: Item.Type,
        named name: String
    ) throws(SystemRefusal) -> String {
        let field = Item.kind.nameField
        guard let item = item(Item.self, named: name) else {
            throw .notFound(field: field, id: name)
        }
        if let user = item.referrer(in: self) { throw .inUse(field: field, id: name, by: user) }
        erase(item.record)
        if Item.kind.isVersioned { meta.directoryVersion += 1 }
        return name
    }

    func checkCapacity<Item: DirectoryItem>(for item: Item) throws(SystemRefusal) {
        let table = self[keyPath: Item.table]
        guard table[TextKey(item.name)] == nil else { return }
        try Validation.count(table.count + 1, max: Item.kind.countMax, field: Item.kind.plural)
    }

    mutating func setRow<Item: DirectoryItem>(of item: Item, isPresent: Bool) {
        self[keyPath: Item.table][TextKey(item.name)] = isPresent ? item : nil
    }
}
