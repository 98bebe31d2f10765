/// A hash of all events in order. Two runs with the same seed must produce the same hash.
///
/// Uses FNV-1a over 64-bit words, which is fast and good enough to distinguish runs.
struct Trace {
    private(set) var hash: UInt64 = 0xCBF2_9CE4_8422_2325

    mutating func note(_ words: UInt64...) {
        for word in words {
            hash ^= word
            hash &*= 0x0000_0100_0000_01B3
            hash ^= hash >> 29
        }
    }
}
