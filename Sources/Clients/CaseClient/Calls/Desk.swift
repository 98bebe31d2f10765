import CaseAPI

extension CaseClient.Cases {
    /// Reads the data for one page of the agents' web UI. For staff.
    ///
    /// This usually takes one RPC. If a part exceeds the message size limit or 500 items, further
    /// RPCs fetch the rest.
    public func desk(
        _ query: DeskRequest,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> DeskResponse {
        var page = try await client.read(CasesMethods.desk, query, options)
        let isCut = page.queues == nil
        for filter in query.lists where isCut {
            page.lists.append(try await list(filter, options: options))
        }
        if page.queues?.nextPageToken.isEmpty != true {
            let all = try await client.directory.queues(options: options)
            page.queues = .with { $0.queues = all }
        }
        if isCut && query.users || !page.users.nextPageToken.isEmpty {
            page.users.users = try await client.directory.users(options: options)
        }
        guard let record = page.opened else { return page }
        if isCut && !query.isUpdate || !page.replies.nextPageToken.isEmpty {
            page.replies.savedReplies = try await client.directory.savedReplies(options: options)
        }
        if isCut || !page.history.nextPageToken.isEmpty {
            let older = record.entryCount - min(record.entryCount, query.entries)
            let after = page.history.entries.last?.number ?? max(older, query.afterEntry)
            for try await entry in entries(of: record.id, after: after, options: options) {
                page.history.entries.append(entry)
            }
        }
        if isCut {
            let filter = ListRequest.with {
                ($0.requester, $0.pageSize) = (
                    record.requester.identity.rawValue, query.customersCases
                )
            }
            page.customersCases = try await list(filter, options: options)
        }
        return page
    }
}
