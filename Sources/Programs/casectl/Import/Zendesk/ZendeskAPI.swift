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
        var all: [JSONValue] = []
        var pages = Pages(self, path, key: key ?? path, query: query)
        while let items = try await pages.next() {
            all += items
            guard pages.bytes <= Self.listBytesMax, all.count <= Self.listItemsMax else {
                throw Failure(.badInput, "\(path): the list is too long")
            }
        }
        var seen: Set<UInt64?> = []
        return all.filter { seen.insert($0.id).inserted }
    }

    /// Reads a list page by page.
    ///
    /// A path under `incremental/` is an export: it has the archived tickets too, and after `cursor`
    /// only the records that have changed since. Of a link to the next page, only the query is used.
    struct Pages {
        /// The position after the last page.
        private(set) var cursor: String?
        /// The size of all pages so far.
        private(set) var bytes = 0
        private let api: ZendeskAPI
        private let path, key, query: String
        private let isExport: Bool
        private var size: Int
        private var link: String?
        private var previous: Set<UInt64> = []
        private var (requests, stale, hasEnded) = (0, 0, false)

        init(
            _ api: ZendeskAPI,
            _ path: String,
            key: String,
            query: String = "",
            after cursor: String? = nil
        ) {
            (self.api, self.path, self.key, self.query) = (api, path, key, query)
            self.cursor = cursor
            isExport = path.hasPrefix("incremental/")
            size = isExport ? 1_000 : 100
        }

        /// Returns the records of the next page, or nil after the last.
        mutating func next() async throws(Failure) -> [JSONValue]? {
            while !hasEnded {
                guard requests < pagesMax, stale <= stalePagesMax else {
                    throw Failure(.unavailable, "\(path): the list of pages does not end")
                }
                requests += 1
                let (page, count): (JSONValue, Int)
                do { (page, count) = try await api.read("\(path).json?\(link ?? ownQuery)") } catch
                {
                    guard error.status == .badInput, size > 1, link == nil else { throw error }
                    size /= 2
                    continue
                }
                bytes += count
                return try take(page)
            }
            return nil
        }

        private var ownQuery: String {
            let after = cursor.map { Curl.query(["": $0]).dropFirst() }
            let position =
                isExport
                ? ["per_page=\(size)", after.map { "cursor=\($0)" } ?? "start_time=0"]
                : ["page%5Bsize%5D=\(size)", after.map { "page%5Bafter%5D=\($0)" } ?? ""]
            return (position + [query]).filter { !$0.isEmpty }.joined(separator: "&")
        }

        private mutating func take(_ page: JSONValue) throws(Failure) -> [JSONValue] {
            guard case .array(let items) = page[key] else {
                throw Failure(.unavailable, "\(path): the response has no \(key)")
            }
            cursor = (isExport ? page : page["meta"])["after_cursor"].filled ?? cursor
            link = page["next_page"].filled.map { String($0.drop { $0 != "?" }.dropFirst()) }
            let hasMore = page["end_of_stream"] == .bool(false) || page["meta"]["has_more"].isTrue
            if hasMore { link = nil } else { hasEnded = link == nil || isExport }
            let ids = Set(items.compactMap(\.id))
            (stale, previous) = (ids.isSubset(of: previous) ? stale + 1 : 0, ids)
            return items
        }
    }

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
