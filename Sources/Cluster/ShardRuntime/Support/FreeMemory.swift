import Glibc

/// Returns freed memory to the operating system immediately. Otherwise jemalloc keeps it for ten
/// seconds, which adds 90 MB during file transfers. Does nothing in a program without jemalloc.
package func releaseFreeMemory() {
    typealias Control =
        @convention(c) (UnsafePointer<CChar>, OpaquePointer?, OpaquePointer?, OpaquePointer?, Int)
        -> Int32
    guard let symbol = dlsym(nil, "mallctl") else { return }
    // Arena 4096 means all arenas (MALLCTL_ARENAS_ALL).
    _ = unsafeBitCast(symbol, to: Control.self)("arena.4096.purge", nil, nil, nil, 0)
}
