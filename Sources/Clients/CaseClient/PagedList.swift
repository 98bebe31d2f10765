import CaseAPI
import Primitives

/// The items of a paged list. Each page is read when the iteration reaches it.
///
/// Each page is linearizable, but the whole list is no snapshot: an item that is added or removed
/// during the iteration may be missing.
public struct PagedList<Item: Sendable>: AsyncSequence, Sendable {
    /// A page's items, and the token of the next page.
    private struct Page: Sendable {
        var items: ArraySlice<Item>
        var nextToken: String
    }

    private let firstToken: String
    private let read: @Sendable (_ token: String) async -> Result<Page, CaseClientError>

    init<Request: PagedRequest, Response: PagedResponse>(
        _ client: CaseClient,
        _ method: ProtocolMethod<Request, Response>,
        _ first: Request,
        _ options: CaseCallOptions,
        items: @escaping @Sendable (Response) -> [Item]
    ) {
        firstToken = first.pageToken
        read = { token in
            var request = first
            request.pageToken = token
            do throws(CaseClientError) {
                let page = try await client.read(method, request, options)
                return .success(Page(items: items(page)[...], nextToken: page.nextPageToken))
            } catch {
                return .failure(error)
            }
        }
    }

    /// Returns the items of all pages, or only the first `limit`.
    public func collect(limit: Int = .max) async throws(CaseClientError) -> [Item] {
        var all: [Item] = []
        var iterator = makeAsyncIterator()
        while all.count < limit, let item = try await iterator.next(isolation: #isolation) {
            all.append(item)
        }
        return all
    }

    /// Starts at the request's page token, or at the beginning if it has none.
    public func makeAsyncIterator() -> Iterator { Iterator(self) }

    /// Iterates over the items, and reads pages as needed.
    public struct Iterator: AsyncIteratorProtocol {
        private let list: PagedList<Item>
        private var page: Page
        private var isLast = false

        init(_ list: PagedList<Item>) {
            self.list = list
            page = Page(items: [], nextToken: list.firstToken)
        }

        /// The next item; nil at the end.
        public mutating func next(
            isolation actor: isolated (any Actor)? = #isolation
        ) async throws(CaseClientError) -> Item? {
            while page.items.isEmpty, !isLast {
                let token = page.nextToken
                page = try await list.read(token).get()
                // A token that does not advance would make the loop endless.
                isLast = page.nextToken.isEmpty || page.nextToken == token
            }
            return page.items.popFirst()
        }
    }
}
