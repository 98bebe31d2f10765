import Glibc
import HTTP2Transport
import NIOCore
import RPC

/// A port on which nobody listens, and which the kernel gives to nobody who asks for any free one.
///
/// Its socket is bound with `SO_REUSEADDR` and never listens, so the node's listener can bind the
/// port beside it, and an early client is refused instead of being accepted and dropped.
struct ReservedPort {
    let port: Int
    private let descriptor: Int32

    /// Reserves `port` of `host`, or any free port if it is 0.
    /// - Throws: `unavailable` instead of a configuration error, because the process that holds
    ///   the port may be about to exit.
    init(_ host: String, _ port: Int) throws(RPCStatus) {
        do {
            let address = try SocketAddress.makeAddressResolvingHost(host, port: port)
            let type = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
            let descriptor = try Self.checked(socket(Int32(address.protocol.rawValue), type, 0))
            do {
                self.port = try Self.bind(descriptor, to: address)
            } catch {
                close(descriptor)
                throw error
            }
            self.descriptor = descriptor
        } catch {
            throw RPCStatus(
                .unavailable,
                "can't listen on \(host):\(port): \(TransportError.systemWords(error))"
            )
        }
    }

    func release() { close(descriptor) }

    /// Binds the socket, and returns its port.
    private static func bind(_ descriptor: Int32, to address: SocketAddress) throws -> Int {
        var isOn: Int32 = 1
        let size = socklen_t(MemoryLayout<Int32>.size)
        try checked(setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &isOn, size))
        try checked(address.withSockAddr { Glibc.bind(descriptor, $0, socklen_t($1)) })
        // An IPv4 address has its port at the same place.
        var bound = sockaddr_in6()
        var length = socklen_t(MemoryLayout<sockaddr_in6>.size)
        try withUnsafeMutablePointer(to: &bound) { pointer in
            try pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                _ = try checked(getsockname(descriptor, $0, &length))
            }
        }
        return Int(in_port_t(bigEndian: bound.sin6_port))
    }

    @discardableResult
    private static func checked(_ result: Int32) throws -> Int32 {
        guard result >= 0 else { throw IOError(errnoCode: errno, reason: "reserving a port") }
        return result
    }
}
