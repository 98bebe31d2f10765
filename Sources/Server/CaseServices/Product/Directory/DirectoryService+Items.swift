import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// A directory item that clients see as a message of the API, in lists and in the audit log.
protocol PublishedItem: DirectoryItem {
    associatedtype Message: CallMessage
    var message: Message { get }
    /// Unique within the kind. Lists are ordered by its bytes. The default is the name.
    var sortKey: String { get }
}

extension PublishedItem {
    var sortKey: String { name }

    /// The `sortKey` of a kind that is listed by position, and then by name.
    func sortKey(at position: UInt32) -> String { "\(UInt64(position) + 10_000_000_000) \(name)" }
}

/// Registers the calls that put, remove and list a kind of item.
extension DirectoryService {
    /// Serves a Put whose message `convert` turns into the item that is stored.
    func put<Request: PutRequest & KeyedRequest, Item: DirectoryItem>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, DirectoryReceipt>,
        _ convert: @escaping @Sendable (Request.Item) throws(WireError) -> Item
    ) {
        context.change(&router, method) { request, _ throws(WireError) in
            let item = try convert(try request.requiredItem())
            let command = SystemCommand.put(item, renaming: request.renameFrom)
            return SystemChange(command: command, answer: DirectoryReceipt.init)
        }
    }

    func remove(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<NameRequest, DirectoryReceipt>,
        _ subject: AuditEventRecord.Subject
    ) {
        remove(&router, method) { SystemCommand.remove(subject, $0) }
    }

    func remove(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<NameRequest, DirectoryReceipt>,
        command: @escaping @Sendable (_ name: String) -> SystemCommand
    ) {
        context.change(&router, method) { request, _ throws(WireError) in
            let name = try named(request.name, "name")
            return SystemChange(command: command(name), answer: DirectoryReceipt.init)
        }
    }

    func list<Item: PublishedItem, Response: DirectoryPage>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<ListDirectoryRequest, Response>,
        _ type: Item.Type,
        into entries: any WritableKeyPath<Response, [Item.Message]> & Sendable,
        onlyForManagers: Bool = false
    ) {
        list(&router, method, onlyForManagers: onlyForManagers) { state, page, _ in
            page.items(Item.self, of: state, into: entries)
        }
    }

    /// Serves a list. Everybody who works on cases may read it, in order to choose where to transfer
    /// one. With `onlyForManagers`, only admins and supervisors may.
    func list<Response: DirectoryPage>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<ListDirectoryRequest, Response>,
        onlyForManagers: Bool = false,
        build: @escaping @Sendable (SystemState, ItemPage, Actor) -> Response
    ) {
        context.lookUp(&router, method) { request, actor throws(WireError) in
            guard isManager(actor) || !onlyForManagers && actor.role.readsCases else {
                throw WireError.forbidden(actor.role, needs: "an admin or a supervisor")
            }
            let page = try ItemPage(method.path, request)
            return { state in build(state, page, actor) }
        }
    }

    func isManager(_ actor: Actor) -> Bool { actor.role == .supervisor || context.isAdmin(actor) }
}

extension PutRequest {
    /// Returns the item, or throws if the request has none.
    func requiredItem() throws(WireError) -> Item {
        guard item != Item() else { throw .invalid(Self.itemField, "is required") }
        return item
    }

    /// The precondition that the directory must meet for this request, if any.
    var precondition: SystemCondition? {
        if createOnly { return .isNew }
        return directoryVersion == 0 ? nil : .directoryVersion(directoryVersion)
    }

    /// Checks `rename_from` for a kind whose command can't carry it, and which keeps its names.
    func checkRename(to new: some DirectoryItem, in state: SystemState) throws(WireError) {
        guard renameFrom.isEmpty || !createOnly else {
            throw .invalid("rename_from", "can't go with create_only")
        }
        do throws(SystemRefusal) {
            try state.renamed(from: renameFrom, to: new)
        } catch { throw WireError(error) }
    }
}

extension KeyedRequest {
    /// The precondition of a Put. Nil for other requests.
    var condition: SystemCondition? { (self as? any PutRequest)?.precondition }
}
