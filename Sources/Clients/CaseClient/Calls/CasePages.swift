import CaseAPI
import Primitives

/// All cases that match a query. Pages are fetched on demand.
///
/// Each page is linearizable per shard, but the list is not a cluster-wide snapshot. Cases that
/// change during the iteration keep their position in the sort order.
public struct CaseListing: AsyncSequence, Sendable {
    let client: CaseClient
    let query: ListRequest
    let options: CaseCallOptions

    /// Starts at the query's page token, or at the beginning if it has none.
    public func makeAsyncIterator() -> Iterator { Iterator(client, query, options) }

    /// Iterates over the cases and fetches pages as needed.
    public struct Iterator: AsyncIteratorProtocol {
        private let client: CaseClient
        private let options: CaseCallOptions
        private var query: ListRequest
        private var rows: ArraySlice<Case> = []
        private var isLast = false

        init(_ client: CaseClient, _ query: ListRequest, _ options: CaseCallOptions) {
            self.client = client
            self.query = query
            self.options = options
        }

        /// The next case; nil at the end.
        public mutating func next(
            isolation actor: isolated (any Actor)? = #isolation
        ) async throws(CaseClientError) -> Case? {
            while rows.isEmpty, !isLast {
                let page = try await client.cases.list(query, options: options)
                rows = page.cases[...]
                // Also stop if the token did not advance, to avoid an infinite loop.
                isLast = page.nextPageToken.isEmpty || page.nextPageToken == query.pageToken
                query.pageToken = page.nextPageToken
            }
            return rows.popFirst()
        }
    }
}

/// A case's complete history. Pages are fetched on demand.
public struct CaseHistory: AsyncSequence, Sendable {
    let client: CaseClient
    let caseID: CaseID
    let after: UInt64
    let wholeTexts: Bool
    let options: CaseCallOptions

    /// Starts after the requested entry number.
    public func makeAsyncIterator() -> Iterator { Iterator(self) }

    /// Iterates over the entries and fetches pages as needed.
    public struct Iterator: AsyncIteratorProtocol {
        private let history: CaseHistory
        private var after: UInt64
        private var rows: ArraySlice<CaseEntry> = []
        private var isLast = false

        /// The page size to request, which is the server's maximum.
        private static let pageRows: UInt32 = 500

        init(_ history: CaseHistory) {
            self.history = history
            after = history.after
        }

        /// The next entry; nil at the end.
        public mutating func next(
            isolation actor: isolated (any Actor)? = #isolation
        ) async throws(CaseClientError) -> CaseEntry? {
            while rows.isEmpty, !isLast {
                let page = try await history.client.cases.history(
                    history.caseID,
                    after: after,
                    pageSize: Self.pageRows,
                    wholeTexts: history.wholeTexts,
                    options: history.options
                )
                rows = page.entries[...]
                let last = page.entries.last?.number ?? after
                isLast = page.nextPageToken.isEmpty || last <= after
                after = last
            }
            return rows.popFirst()
        }
    }
}

extension CaseClient.Cases {
    /// All cases that a query finds.
    public func all(
        _ query: ListRequest = ListRequest(),
        options: CaseCallOptions = CaseCallOptions()
    ) -> CaseListing {
        CaseListing(client: client, query: query, options: options)
    }

    /// Returns the case's entries after `number`. See `history` for the meaning of `wholeTexts`.
    public func entries(
        of caseID: CaseID,
        after number: UInt64 = 0,
        wholeTexts: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) -> CaseHistory {
        CaseHistory(
            client: client,
            caseID: caseID,
            after: number,
            wholeTexts: wholeTexts,
            options: options
        )
    }
}
