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
}

/// Registers the calls that put, remove and list a kind of item.
extension DirectoryService {
    /// Serves a call whose request has the item in `field`.
    func put<Request: KeyedRequest, Message: CallMessage & Equatable>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, DirectoryReceipt>,
        _ field: String,
        _ message: any KeyPath<Request, Message> & Sendable,
        _ command: @escaping @Sendable (Message) throws(WireError) -> SystemCommand
    ) {
        context.change(&router, method) { request, _ throws(WireError) in
            let message = request[keyPath: message]
            guard message != Message() else { throw .invalid(field, "is required") }
            return SystemChange(command: try command(message), answer: DirectoryReceipt.init)
        }
    }

    func remove(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<NameRequest, DirectoryReceipt>,
        _ command: @escaping @Sendable (_ name: String) -> SystemCommand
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
        into entries: any WritableKeyPath<Response, [Item.Message]> & Sendable
    ) {
        list(&router, method) { state, page, _ in page.items(type, of: state, into: entries) }
    }

    func list<Response: DirectoryPage>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<ListDirectoryRequest, Response>,
        _ build: @escaping @Sendable (SystemState, Page, _ isManager: Bool) -> Response
    ) {
        // All staff may list the directory, in order to choose where to transfer a case. Only
        // admins and supervisors may see tokens and other people's addresses.
        let isForStaff = method.path != DirectoryMethods.listTokens.path
        context.lookUp(&router, method) { request, actor throws(WireError) in
            let isManager = context.isAdmin(actor) || actor.role == .supervisor
            guard isManager || isForStaff && actor.role.readsCases else {
                throw WireError.forbidden(actor.role, needs: "an admin or a supervisor")
            }
            let page = try Page(after: request.after, size: request.pageSize)
            return { state in
                var response = build(state, page, isManager)
                response.directoryVersion = state.directoryVersion
                return response
            }
        }
    }

    /// The pagination parameters of a directory list.
    struct Page: Sendable {
        let after: String
        let size: Int

        init(after: String, size: UInt32) throws(WireError) {
            guard size <= DirectoryService.pageSizeMax else {
                throw WireError.invalid(
                    "page_size",
                    "must be at most \(DirectoryService.pageSizeMax)"
                )
            }
            self.after = after
            self.size = size == 0 ? DirectoryService.pageSizeDefault : Int(size)
        }

        /// Builds a response with this page's items, converted by `render`. Sets `more` if further
        /// items follow.
        func cut<Item, Entry: CallMessage, Response: DirectoryPage>(
            _ items: [Item],
            into entries: WritableKeyPath<Response, [Entry]>,
            name: (Item) -> String,
            _ render: (Item) -> Entry
        ) -> Response {
            let rest =
                after.isEmpty
                ? items[...]
                : items.drop { !after.utf8.lexicographicallyPrecedes(name($0).utf8) }
            var budget = PageBudget(itemsMax: size)
            var response = Response()
            for item in rest {
                let entry = render(item)
                guard budget.take(entry.encodedBytes.count) else {
                    response.more = true
                    break
                }
                response[keyPath: entries].append(entry)
            }
            return response
        }

        func items<Item: PublishedItem, Response: DirectoryPage>(
            _ type: Item.Type,
            of state: SystemState,
            into entries: WritableKeyPath<Response, [Item.Message]>
        ) -> Response {
            cut(state.all(type), into: entries, name: \.name) { $0.message }
        }
    }
}
