import Glibc
import Synchronization

/// The ports to choose from. They are below the kernel's ephemeral range (32,768 and up), where an
/// outgoing connection could take a free port before the test binds it.
private let candidates = 12_000..<32_000

/// The ports already returned. A process never returns the same port twice.
private let handedOut = Mutex<Set<Int>>([])

/// Returns a free loopback port. It is below the ephemeral range, so the kernel will not give it to
/// an outgoing connection.
package func freePort() -> Int {
    for _ in candidates {
        let port = Int.random(in: candidates)
        // A node derives its ports for peers, admission and operations from its client port.
        let all = [port, port + 10, port + 20, port + 90]
        let areNew = handedOut.withLock { handedOut in
            guard handedOut.isDisjoint(with: all) else { return false }
            handedOut.formUnion(all)
            return true
        }
        if areNew, all.allSatisfy(isFree) { return port }
    }
    preconditionFailure("no port of loopback is free")
}

private func isFree(_ port: Int) -> Bool {
    let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
    defer { close(descriptor) }
    // A process that another test is just starting has a copy of this socket for a moment. With
    // this option the copy does not keep the port from its server.
    var isOn: Int32 = 1
    setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &isOn, socklen_t(MemoryLayout<Int32>.size))
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_addr.s_addr = inet_addr("127.0.0.1")
    address.sin_port = in_port_t(port).bigEndian
    let length = socklen_t(MemoryLayout<sockaddr_in>.size)
    return withUnsafePointer(to: &address) { pointer in
        pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
            bind(descriptor, $0, length) == 0
        }
    }
}
