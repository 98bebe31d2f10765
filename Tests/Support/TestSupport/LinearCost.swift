import Glibc

/// Compares the processor time for two sizes of an input. Eight times the input costs a linear parser
/// eight times as much, and a quadratic one 64 times.
package func isLinear<Input>(
    bytes: Int = 3_000,
    _ make: (Int) -> Input,
    _ read: (Input) -> Void
) -> Bool {
    func cost(_ input: Input) -> Double {
        var (start, end) = (timespec(), timespec())
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &start)
        read(input)
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &end)
        return Double(end.tv_sec - start.tv_sec) * 1e9 + Double(end.tv_nsec - start.tv_nsec)
    }
    let (small, large) = (make(bytes), make(8 * bytes))
    // The first reading fills tables and caches. A disturbed measurement is only ever too high.
    let base = min(cost(small), cost(small))
    return (0..<3).contains { _ in cost(large) < 24 * base }
}

/// Repeats `unit` to a length of about `bytes`.
package func repeated(_ unit: String, _ bytes: Int) -> String {
    String(repeating: unit, count: bytes / unit.utf8.count)
}
