import CaseAPI
import Primitives

/// A list request's `page_size` and `page_token`, once they are checked.
///
/// A token names its list, so that one list refuses another's. It grants no right, and is not
/// encrypted: a position must tell the caller nothing that the page did not.
struct Paging: Sendable {
    /// The most items of the page, at least 1.
    let size: Int
    /// The position of the previous page's last item. Nil for the first page.
    let after: String?
    private let prefix: [UInt8]

    /// - Throws: `invalid` if `size` is above `max`, or `token` is not from the list `list`.
    init(
        _ list: String,
        size: UInt32,
        token: String,
        default usual: Int = 100,
        max: Int = 500
    ) throws(WireError) {
        guard size <= max else { throw .invalid("page_size", "must be at most \(max)") }
        self.size = size == 0 ? usual : Int(size)
        let prefix = Array("\(list):".utf8)
        self.prefix = prefix
        guard !token.isEmpty else {
            after = nil
            return
        }
        guard let bytes = PageToken.decode(token), bytes.starts(with: prefix) else {
            throw Self.badToken
        }
        after = String(decoding: bytes.dropFirst(prefix.count), as: UTF8.self)
    }

    static var badToken: WireError { .invalid("page_token", "is not from this list") }

    /// Returns the token of the page that follows the item at `position`.
    func token(after position: String) -> String {
        PageToken.encode(prefix + Array(position.utf8))
    }

    /// The same for a position that consists of numbers.
    func token(afterNumbers numbers: UInt64...) -> String {
        token(after: numbers.map { String($0) }.joined(separator: " "))
    }

    /// Reads a position of `count` numbers, each of which fits an `Int64`. Nil for the first page.
    func numbers(_ count: Int) throws(WireError) -> [UInt64]? {
        guard let after else { return nil }
        let parts = after.split(separator: " ", maxSplits: count)
        let numbers = parts.compactMap { UInt64($0) }.filter { $0 <= Int64.max }
        guard parts.count == count, numbers.count == count else { throw Self.badToken }
        return numbers
    }

    /// The number of items on the previous pages of a list that `slice` pages.
    func offset() throws(WireError) -> Int {
        let offset = try numbers(1)?[0] ?? 0
        guard offset <= Int32.max else { throw Self.badToken }
        return Int(offset)
    }

    /// Cuts the page out of a ranking or another short list that is computed anew for each page.
    func slice<Item>(_ all: [Item]) throws(WireError) -> (items: [Item], nextToken: String) {
        let start = try offset()
        let end = start + size
        let items = Array(all.dropFirst(start).prefix(size))
        return (items, end < all.count ? token(afterNumbers: UInt64(end)) : "")
    }
}
