import NIOCore
import NIOPosix

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// Resolves one connection's target host through `HostLookups`, without blocking other lookups.
///
/// `@unchecked Sendable`: `question` is accessed only on the event loop, where NIO makes every
/// call.
final class HostResolver: Resolver, @unchecked Sendable {
    private let v4: EventLoopPromise<[SocketAddress]>
    private let v6: EventLoopPromise<[SocketAddress]>
    private let lookups: HostLookups
    private var question: (id: UInt64, host: String, port: Int)?

    init(loop: any EventLoop, lookups: HostLookups = .shared) {
        v4 = loop.makePromise()
        v6 = loop.makePromise()
        self.lookups = lookups
    }

    /// Returns the IPv4 addresses without starting a lookup. NIO always calls `initiateAAAAQuery`
    /// too, and that lookup finds both IPv4 and IPv6 addresses.
    func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        v4.futureResult
    }

    func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        let (v4, v6) = (v4, v6)
        let id = lookups.ask(host, port: port) { result in
            v6.completeWith(result.map(\.v6))
            v4.completeWith(result.map(\.v4))
        }
        question = (id, host, port)
        return v6.futureResult
    }

    func cancelQueries() {
        guard let question else { return }
        lookups.cancel(question.id, question.host, port: question.port)
        // This has no effect if the promises are already completed.
        v6.fail(TransportError.closed)
        v4.fail(TransportError.closed)
    }
}

/// Resolves a host with `getaddrinfo`. An IP address resolves to itself.
func systemLookup(
    _ host: String,
    _ port: Int
) -> Result<HostLookups.Addresses, any Error> {
    var hints = addrinfo()
    #if canImport(Glibc)
    hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
    #else
    hints.ai_socktype = SOCK_STREAM
    #endif
    hints.ai_protocol = Int32(IPPROTO_TCP)
    var first: UnsafeMutablePointer<addrinfo>?
    let code = getaddrinfo(host, String(port), &hints, &first)
    guard code == 0 else {
        let words = gai_strerror(code).map { String(cString: $0) } ?? "error \(code)"
        return .failure(TransportError.unreachable("\(host): \(words)"))
    }
    defer { freeaddrinfo(first) }
    var found = HostLookups.Addresses()
    var next = first
    while let info = next {
        if let address = info.pointee.ai_addr {
            switch info.pointee.ai_family {
            case AF_INET:
                address.withMemoryRebound(to: sockaddr_in.self, capacity: 1) {
                    found.v4.append(SocketAddress($0.pointee, host: host))
                }
            case AF_INET6:
                address.withMemoryRebound(to: sockaddr_in6.self, capacity: 1) {
                    found.v6.append(SocketAddress($0.pointee, host: host))
                }
            default: break
            }
        }
        next = info.pointee.ai_next
    }
    return .success(found)
}
