import CaseAPI
import CaseModel
import Primitives

/// A named entry that people put, remove and list, such as a team or a saved reply.
///
/// A conformance gives a kind its limit, permissions, preconditions, storage and audit log.
/// `table` and `record` are generated. `.github/CONTRIBUTING.md` lists the steps to add one.
package protocol DirectoryItem: Equatable, Sendable {
    static var directoryKind: DirectoryKind { get }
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

/// An item whose name is held only within the directory, so that one command can change it
/// everywhere. A name that cases hold lies in every shard and in their audit chains, and must stay.
package protocol RenamableItem: DirectoryItem {
    var name: String { get set }

    /// Returns the rows that refer to this item, as they must be once it has `newName`. The default
    /// is none.
    func references(renamedTo newName: String, in state: SystemState) -> [SystemRecord]
}

extension RenamableItem {
    package func references(renamedTo newName: String, in state: SystemState) -> [SystemRecord] {
        []
    }
}

/// The constants of one kind of ``DirectoryItem``.
package struct DirectoryKind: Sendable {
    /// Identifies the kind in commands, in the audit log and in the keys of stored rows.
    package let subject: AuditEventRecord.Subject
    /// The field that a refusal names if there would be more than `countMax` items.
    package let plural: String
    let countMax: Int
    /// The roles that may put and remove items. `.admin` includes staff with the admin permission.
    package var editors: [Role] = [.admin]
    /// Whether a change raises the directory's version, by which clients notice it.
    var isVersioned = true
    /// False if the audit log keeps too little of a removed item to bring it back.
    package var isRestorable = true
    /// Tells a caller why an item that is no ``RenamableItem`` keeps its name, and what to do.
    var fixedNameReason = "cases refer to it: change display_name instead"
}

extension SystemCommand {
    /// Adds or replaces an item. With `oldName`, the item must exist under that name.
    package static func put(_ item: some DirectoryItem, renaming oldName: String = "") -> Self {
        .putItem(item.record, renameFrom: oldName)
    }

    package static func remove(_ subject: AuditEventRecord.Subject, _ name: String) -> Self {
        .removeItem(subject, name)
    }

    package static func remove(_ team: TeamID) -> Self { .removeItem(.team, team.rawValue) }
    package static func remove(_ queue: QueueID) -> Self { .removeItem(.queue, queue.rawValue) }
    package static var removeLogo: Self { .removeItem(.logo, LogoRecord.onlyName) }

    /// The kind and the name of the item that the command puts or removes. Nil for other commands.
    var target: (type: any DirectoryItem.Type, name: String)? {
        switch self {
        case .putUser(let entry): return (UserRecord.self, entry.name)
        case .removeUser(let id): return (UserRecord.self, id.rawValue)
        case .putMailbox(let mailbox, _): return (MailboxRecord.self, mailbox.name)
        case .putItem(let row, _):
            guard let item = row.item else { return nil }
            return (type(of: item), item.name)
        case .removeItem(let subject, let name):
            guard let type = subject.itemType else { return nil }
            return (type, name)
        default: return nil
        }
    }

    /// The present name of the item that the command puts. Empty if it states none.
    var oldName: String {
        switch self {
        case .putItem(_, let name), .putView(_, let name): name
        default: ""
        }
    }
}

extension SystemRecord {
    /// The item of a row that a `switch` has no other case for.
    var requiredItem: any DirectoryItem {
        guard let item else { preconditionFailure("a kind of row has no case and is not an item") }
        return item
    }
}
