// Bytewise string comparison for replicated state. `String` equality depends on Unicode tables,
// which can differ between builds.

extension String {
    /// Whether this string sorts before `other` by UTF-8 bytes, which equals Unicode scalar order.
    package func precedesByBytes(_ other: String) -> Bool {
        utf8.lexicographicallyPrecedes(other.utf8)
    }

    /// Returns true if both strings have the same UTF-8 bytes.
    public func hasSameBytes(as other: String) -> Bool {
        guard utf8.count == other.utf8.count else { return false }
        // Prefer contiguous storage. An iterator is slower because it checks the string's
        // representation for every byte.
        let isEqual = utf8.withContiguousStorageIfAvailable { left in
            other.utf8.withContiguousStorageIfAvailable { right in
                UnsafeRawBufferPointer(left).hasSameBytes(as: UnsafeRawBufferPointer(right))
            }
        }
        return isEqual.flatMap { $0 } ?? utf8.elementsEqual(other.utf8)
    }

    /// Hashes the UTF-8 bytes and a terminator. The hash is consistent with `hasSameBytes`.
    public func hashBytes(into hasher: inout Hasher) {
        let done: Void? = utf8.withContiguousStorageIfAvailable { bytes in
            hasher.combine(bytes: UnsafeRawBufferPointer(bytes))
        }
        if done == nil { for byte in utf8 { hasher.combine(byte) } }
        hasher.combine(UInt8(0xFF))
    }
}

extension UnsafeRawBufferPointer {
    /// Compares eight bytes at a time for speed, because each command compares dozens of short
    /// strings.
    func hasSameBytes(as other: UnsafeRawBufferPointer) -> Bool {
        guard count == other.count else { return false }
        var cursor = 0
        while cursor + 8 <= count {
            let left = loadUnaligned(fromByteOffset: cursor, as: UInt64.self)
            guard left == other.loadUnaligned(fromByteOffset: cursor, as: UInt64.self) else {
                return false
            }
            cursor += 8
        }
        while cursor < count {
            guard self[cursor] == other[cursor] else { return false }
            cursor += 1
        }
        return true
    }
}

extension String? {
    /// True if both are nil, or have the same bytes.
    public func hasSameBytes(as other: String?) -> Bool {
        guard let self, let other else { return self == nil && other == nil }
        return self.hasSameBytes(as: other)
    }
}

extension [String] {
    /// True if the texts have the same bytes, in the same order.
    public func hasSameBytes(as other: [String]) -> Bool {
        elementsEqual(other) { $0.hasSameBytes(as: $1) }
    }
}
