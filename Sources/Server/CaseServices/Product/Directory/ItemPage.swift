import CaseAPI
import CaseDirectory
import Primitives

/// The part of a directory list that a request asks for.
///
/// A token holds the last item's sort key, so a change between two pages neither repeats nor skips
/// the items that have not moved.
struct ItemPage: Sendable {
    /// The most items of a page.
    static let sizeMax: UInt32 = 500

    private let paging: Paging
    /// The name of the only wanted item. Empty for all.
    private let wanted: String

    /// - Throws: `invalid` if the size is too large, or the token is not from the method `path`.
    init(_ path: String, _ request: ListDirectoryRequest) throws(WireError) {
        paging = try Paging(
            path,
            size: request.pageSize,
            token: request.pageToken,
            max: Int(Self.sizeMax)
        )
        wanted = request.name
    }

    /// The first page of a method's list, as large as it can be.
    init(firstOf path: String) throws(WireError) {
        var request = ListDirectoryRequest()
        request.pageSize = Self.sizeMax
        try self.init(path, request)
    }

    /// Builds the response from a whole list in any order. `key` defaults to `name`. `includes`
    /// is asked only until the page is full, so it may be slow.
    func cut<Item, Entry: CallMessage, Response: DirectoryPage>(
        _ items: [Item],
        of state: SystemState,
        into entries: WritableKeyPath<Response, [Entry]>,
        name: (Item) -> String,
        key: ((Item) -> String)? = nil,
        includes: (Item) -> Bool = { _ in true },
        render: (Item) -> Entry
    ) -> Response {
        var rest: [(key: String, index: Int)] = []
        for (index, item) in items.enumerated() {
            guard wanted.isEmpty || wanted.hasSameBytes(as: name(item)) else { continue }
            let sortKey = key?(item) ?? name(item)
            if paging.after?.precedesByBytes(sortKey) != false { rest.append((sortKey, index)) }
        }
        rest.sort { $0.key.precedesByBytes($1.key) }
        var budget = PageBudget(itemsMax: paging.size)
        var response = Response()
        response.directoryVersion = state.directoryVersion
        var last = ""
        for row in rest where includes(items[row.index]) {
            let entry = render(items[row.index])
            guard budget.take(entry.encodedBytes.count) else {
                response.nextPageToken = paging.token(after: last)
                break
            }
            response[keyPath: entries].append(entry)
            last = row.key
        }
        return response
    }

    func items<Item: PublishedItem, Response: DirectoryPage>(
        _ type: Item.Type,
        of state: SystemState,
        into entries: WritableKeyPath<Response, [Item.Message]>
    ) -> Response {
        cut(
            state.all(type),
            of: state,
            into: entries,
            name: { $0.name },
            key: { $0.sortKey },
            render: { $0.message }
        )
    }
}
