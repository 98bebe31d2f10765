import Primitives

/// A string key that is compared and ordered by its UTF-8 bytes, which equals Unicode scalar order.
///
/// `String`'s `==` uses canonical equivalence, which could merge two different rows of the store
/// into one entry. Its Unicode tables also depend on the runtime's version.
package struct TextKey: Hashable, Comparable, Sendable {
    package let text: String

    package init(_ text: String) { self.text = text }

    package static func == (left: TextKey, right: TextKey) -> Bool {
        left.text.hasSameBytes(as: right.text)
    }

    package static func < (left: TextKey, right: TextKey) -> Bool {
        left.text.utf8.lexicographicallyPrecedes(right.text.utf8)
    }

    package func hash(into hasher: inout Hasher) { text.hashBytes(into: &hasher) }
}

/// A dictionary that never exposes its nondeterministic order. It offers only lookups and access in
/// key order.
package struct Table<Key: Hashable & Comparable & Sendable, Value: Sendable>: Sendable {
    private var rows: [Key: Value] = [:]

    package init() {}

    package var count: Int { rows.count }

    package subscript(key: Key) -> Value? {
        get { rows[key] }
        set { rows[key] = newValue }
    }

    /// All values, sorted by key. An idle coordinator asks many empty tables at each tick.
    package var sorted: [Value] {
        rows.isEmpty ? [] : rows.sorted { $0.key < $1.key }.map(\.value)
    }

    /// Returns the values that satisfy the condition, sorted by key.
    package func sorted(where condition: (Value) -> Bool) -> [Value] {
        if rows.isEmpty { return [] }
        return rows.filter { condition($0.value) }.sorted { $0.key < $1.key }.map(\.value)
    }

    package var sortedKeys: [Key] { rows.isEmpty ? [] : rows.keys.sorted() }

    /// Returns the first value in key order that satisfies the condition.
    package func first(where condition: (Value) -> Bool) -> Value? {
        var best: (key: Key, value: Value)?
        for row in rows where condition(row.value) {
            if let found = best, found.key < row.key { continue }
            best = (row.key, row.value)
        }
        return best?.value
    }

    /// Counts the values that satisfy the condition.
    package func count(where condition: (Value) -> Bool) -> Int {
        rows.values.reduce(0) { $0 + (condition($1) ? 1 : 0) }
    }
}

extension Table: Equatable where Value: Equatable {}

extension Array where Element == String {
    /// The strings sorted by Unicode scalars, without duplicates.
    package var sortedOnce: [String] {
        var result: [String] = []
        for key in map(TextKey.init).sorted() where result.last.map(TextKey.init) != key {
            result.append(key.text)
        }
        return result
    }
}
