import Primitives

/// Stores command results by idempotency key, and keeps them in expiry order (by time, then
/// digest).
///
/// Command timestamps never decrease, so nearly every result is appended at the end.
struct IdempotencyCache: Sendable {
    private var byDigest: [SHA256Digest: RememberedResult] = [:]
    /// The results in expiry order, sorted by (at, digest). Elements before `head` count as
    /// removed.
    private var order: [SortKey] = []
    private var head = 0
    /// The number of results of each `RememberedResult.holder` that has any.
    private var held: [UInt64: Int] = [:]

    private struct SortKey: Hashable, Sendable {
        var at: Timestamp
        var digest: SHA256Digest

        func precedes(_ other: SortKey) -> Bool {
            at != other.at
                ? at < other.at
                : digest.bytes.lexicographicallyPrecedes(other.digest.bytes)
        }
    }

    /// The number of removed elements that may stay at the front of `order` before the array is
    /// compacted. Compacting rarely makes removal amortised O(1).
    private static let slack = 1_024

    init() {}

    var count: Int { byDigest.count }

    subscript(digest: SHA256Digest) -> RememberedResult? { byDigest[digest] }

    /// Whether the holder may add a result. A full table refuses only those who have at least an
    /// equal share of `limit`, so one caller can't lock the others out.
    func hasCapacity(for holder: UInt64, limit: Int) -> Bool {
        guard count >= limit, let own = held[holder] else { return true }
        return own < limit / held.count
    }

    /// The result that expires first.
    var oldest: RememberedResult? {
        head < order.count ? byDigest[order[head].digest] : nil
    }

    mutating func insert(_ result: RememberedResult) {
        remove(result.digest)
        byDigest[result.digest] = result
        held[result.holder, default: 0] += 1
        let key = SortKey(at: result.at, digest: result.digest)
        order.insert(key, at: position(of: key))
        assert(order.count - head == byDigest.count)
    }

    mutating func remove(_ digest: SHA256Digest) {
        guard let known = byDigest.removeValue(forKey: digest) else { return }
        held[known.holder] = held[known.holder].flatMap { $0 > 1 ? $0 - 1 : nil }
        let position = position(of: SortKey(at: known.at, digest: digest))
        assert(order[position].digest == digest)
        if position == head {
            head += 1
            if head > Self.slack, head * 2 > order.count {
                order.removeFirst(head)
                head = 0
            }
        } else {
            order.remove(at: position)
        }
    }

    /// Returns the index of the first element that is not ordered before `key`.
    private func position(of key: SortKey) -> Int {
        var low = head
        var high = order.count
        while low < high {
            let middle = low + (high - low) / 2
            if order[middle].precedes(key) { low = middle + 1 } else { high = middle }
        }
        return low
    }
}

extension IdempotencyCache: Equatable {
    static func == (left: IdempotencyCache, right: IdempotencyCache) -> Bool {
        left.byDigest == right.byDigest
            && left.order[left.head...].elementsEqual(right.order[right.head...])
    }
}
