/// The network address of a server.
package struct RPCTarget: Sendable, Hashable, CustomStringConvertible {
    /// A host name or an IP address.
    package let host: String
    /// A TCP port.
    package let port: Int
    /// The name that the server's certificate must contain. Nil means `host`.
    package let serverName: String?

    package init(host: String, port: Int, serverName: String? = nil) {
        self.host = host
        self.port = port
        self.serverName = serverName
    }

    /// Whether the host is `localhost` or a loopback address. No DNS lookup is made.
    package var isLoopback: Bool {
        if host == "localhost" || host == "::1" { return true }
        let parts = host.split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 4 && parts[0] == "127" && parts.allSatisfy { UInt8($0) != nil }
    }

    /// Whether the host is a wildcard address, which is valid for listening but not for connecting.
    package var isEverywhere: Bool { ["0.0.0.0", "::", "0", "*"].contains(host) }

    /// Whether the host is a loopback address or a name such as `localhost`. Other machines cannot
    /// reach a server at such a host.
    package var isEachMachinesOwn: Bool {
        isLoopback || host.hasPrefix("localhost") || host.hasSuffix(".localhost")
            || host.hasPrefix("ip6-lo")
    }

    /// Parses `host:port` or `[address]:port`. Returns nil for anything else.
    package init?(_ text: String) {
        guard let colon = text.lastIndex(of: ":"),
            let port = UInt16(text[text.index(after: colon)...]), port > 0
        else { return nil }
        var host = text[..<colon]
        if host.hasPrefix("["), host.hasSuffix("]") {
            host = host.dropFirst().dropLast()
        } else if host.contains(":") {
            return nil
        }
        guard !host.isEmpty else { return nil }
        self.init(host: String(host), port: Int(port))
    }

    /// The target in the format that `init(_:)` parses.
    package var description: String {
        host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
    }
}
