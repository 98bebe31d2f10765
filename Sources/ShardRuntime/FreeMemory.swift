import Glibc

/// Returns freed memory to the system now. jemalloc keeps it for ten seconds, which costs 90 MB while files stream through a node.
/// Does nothing in a program without jemalloc.
package func releaseFreeMemory() {
    typealias Control =
        @convention(c) (UnsafePointer<CChar>, OpaquePointer?, OpaquePointer?, OpaquePointer?, Int)
        -> Int32
    guard let symbol = dlsym(nil, "mallctl") else { return }
    // Arena 4096 means all arenas (MALLCTL_ARENAS_ALL).
    _ = unsafeBitCast(symbol, to: Control.self)("arena.4096.purge", nil, nil, nil, 0)
}
