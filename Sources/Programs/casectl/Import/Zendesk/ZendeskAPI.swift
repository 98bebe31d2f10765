import Curl

/// Reads the records and lists of a Zendesk account.
struct ZendeskAPI {
    /// The limit of one response. A longer page is asked for again, with half as many records.
    static let pageBytesMax = 8 << 20
    /// The limit of a list that is held in memory, such as a ticket's comments.
    static let listBytesMax = 32 << 20
    private static let listItemsMax = 10_000
    private static let pagesMax = 100_000
    /// The pages in a row that may bring no new record.
    private static let stalePagesMax = 10

    let downloader: Downloader

    /// Returns the JSON at `path`, which is below `/api/v2/` and has its query.
    /// - Throws: like `Downloader.get`. Here, `badInput` means that the response is too large.
    func get(_ path: String) async throws(Failure) -> JSONValue { try await read(path).value }

    /// Returns all records of a list. They are under `key`, which by default is `path`.
    func list(_ path: String, key: String? = nil, query: String = "") async throws -> [JSONValue] {
        var (all, total): ([JSONValue], Int) = ([], 0)
        try await pages(path, key: key ?? path, query: query) { items, _, bytes in
            (all, total) = (all + items, total + bytes)
            guard total <= Self.listBytesMax, all.count <= Self.listItemsMax else {
                throw Failure(.badInput, "\(path): the list is too long")
            }
        }
        var seen: Set<UInt64?> = []
        return all.filter { seen.insert($0.id).inserted }
    }

    /// Passes on each page's records, the cursor after them, and the page's size in bytes.
    ///
    /// A path under `incremental/` is an export: it has the archived tickets too, and after `cursor`
    /// only the records that have changed since. Of a link to the next page, only the query is used.
    func pages(
        _ path: String,
        key: String,
        query: String = "",
        after cursor: String? = nil,
        _ body: ([JSONValue], _ cursor: String?, _ bytes: Int) throws -> Void
    ) async throws {
        let isExport = path.hasPrefix("incremental/")
        var (cursor, size, stale) = (cursor, isExport ? 1_000 : 100, 0)
        var (link, previous): (Substring?, Set<UInt64>) = (nil, [])
        for _ in 0..<Self.pagesMax where stale <= Self.stalePagesMax {
            let position =
                isExport
                ? ["per_page=\(size)", cursor.map { "cursor=\(escaped($0))" } ?? "start_time=0"]
                : ["page%5Bsize%5D=\(size)", cursor.map { "page%5Bafter%5D=\(escaped($0))" } ?? ""]
            let own = (position + [query]).filter { !$0.isEmpty }.joined(separator: "&")
            let (page, bytes): (JSONValue, Int)
            do { (page, bytes) = try await read("\(path).json?\(link ?? own[...])") } catch {
                guard error.status == .badInput, size > 1, link == nil else { throw error }
                size /= 2
                continue
            }
            guard case .array(let items) = page[key] else {
                throw Failure(.unavailable, "\(path): the response has no \(key)")
            }
            cursor = (isExport ? page : page["meta"])["after_cursor"].filled ?? cursor
            try body(items, cursor, bytes)
            link = page["next_page"].filled?.drop { $0 != "?" }.dropFirst()
            let hasMore = page["end_of_stream"] == .bool(false) || page["meta"]["has_more"].isTrue
            if hasMore { link = nil } else if link == nil || isExport { return }
            let ids = Set(items.compactMap(\.id))
            (stale, previous) = (ids.isSubset(of: previous) ? stale + 1 : 0, ids)
        }
        throw Failure(.unavailable, "\(path): the list of pages does not end")
    }

    private func escaped(_ text: String) -> Substring { Curl.query(["": text]).dropFirst() }

    private func read(_ path: String) async throws(Failure) -> (value: JSONValue, bytes: Int) {
        let name = path.prefix { $0 != "?" }
        let bytes: [UInt8]
        do {
            let address = "\(downloader.origin)/api/v2/\(path)"
            bytes = try await downloader.get(address, bytesMax: Self.pageBytesMax)
        } catch {
            if error.status == .usage { throw error }
            throw Failure(error.status, "\(name): \(error)")
        }
        do { return (try JSONValue(parsing: bytes), bytes.count) } catch {
            let isLarge = error.problem.hasPrefix("has more than")
            throw Failure(isLarge ? .badInput : .unavailable, "\(name): \(error.problem)")
        }
    }
}

extension JSONValue {
    /// A whole number that is not negative.
    var unsigned: UInt64? { string.flatMap { UInt64($0) } }
    var id: UInt64? { self["id"].unsigned }
    /// A text that is not blank, without the white space around it.
    var filled: String? { string.map(\.trimmed).flatMap { $0.isEmpty ? nil : $0 } }
    /// False also for a value that is missing, or of another type.
    var isTrue: Bool { self == .bool(true) }
}
