/// An IPv4 or IPv6 address. IPv4 is held in its IPv6 form (`::ffff:1.2.3.4`), so both spellings
/// are equal.
///
/// The C library's parser is not used, because replicas must agree on the settings that they accept.
package struct HostAddress: Hashable, Sendable, CustomStringConvertible {
    /// The length of the longest spelling, in bytes.
    private static let textBytesMax = 45
    private static let version4Prefix: UInt128 = 0xFFFF << 32

    fileprivate let bits: UInt128

    /// Takes 4 or 16 bytes in network order. Returns nil for another count.
    package init?(bytes: some Collection<UInt8>) {
        guard bytes.count == 4 || bytes.count == 16 else { return nil }
        let number = bytes.reduce(UInt128(0)) { $0 << 8 | UInt128($1) }
        bits = bytes.count == 4 ? Self.version4Prefix | number : number
    }

    /// Reads `192.0.2.1` or `2001:db8::1`, without brackets or a port.
    package init?(_ text: some StringProtocol) {
        guard text.utf8.count <= Self.textBytesMax else { return nil }
        let text = Array(text.utf8)[...]
        guard let bytes = Self.version4(text) ?? Self.version6(text) else { return nil }
        self.init(bytes: bytes)
    }

    private init(bits: UInt128) { self.bits = bits }

    fileprivate var isVersion4: Bool { bits >> 32 == Self.version4Prefix >> 32 }

    package var description: String {
        isVersion4
            ? [24, 16, 8, 0].map { String(bits >> $0 & 0xFF) }.joined(separator: ".")
            : (0..<8).map { String(bits >> (112 - 16 * $0) & 0xFFFF, radix: 16) }
                .joined(separator: ":")
    }

    /// The name under which limits count this address. An IPv6 subscriber has a whole /64.
    package var quotaName: String {
        isVersion4 ? description : "\(HostAddress(bits: (bits >> 64) << 64))/64"
    }

    private static func version4(_ text: ArraySlice<UInt8>) -> [UInt8]? {
        let parts = text.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        let bytes = parts.compactMap {
            number($0, radix: 10, digitsMax: 3).flatMap(UInt8.init(exactly:))
        }
        return parts.count == 4 && bytes.count == 4 ? bytes : nil
    }

    private static func version6(_ text: ArraySlice<UInt8>) -> [UInt8]? {
        let colon = UInt8(ascii: ":")
        guard
            let gap = text.indices.dropLast().first(where: {
                text[$0] == colon && text[$0 + 1] == colon
            })
        else { return groups(text).flatMap { $0.count == 16 ? $0 : nil } }
        guard !text[..<gap].contains(UInt8(ascii: ".")), let head = groups(text[..<gap]),
            let tail = groups(text[(gap + 2)...]), head.count + tail.count < 16
        else { return nil }
        return head + [UInt8](repeating: 0, count: 16 - head.count - tail.count) + tail
    }

    /// Reads groups of hexadecimal digits between colons. The last may be an IPv4 address.
    private static func groups(_ text: ArraySlice<UInt8>) -> [UInt8]? {
        guard !text.isEmpty else { return [] }
        var bytes: [UInt8] = []
        for part in text.split(separator: UInt8(ascii: ":"), omittingEmptySubsequences: false) {
            if let group = number(part, radix: 16, digitsMax: 4) {
                bytes += [UInt8(group >> 8), UInt8(group & 0xFF)]
            } else if part.endIndex == text.endIndex, let last = version4(part) {
                bytes += last
            } else {
                return nil
            }
        }
        return bytes
    }

    fileprivate static func number(_ text: ArraySlice<UInt8>, radix: Int, digitsMax: Int) -> Int? {
        // `Int` would also accept a sign.
        guard text.count <= digitsMax, text.allSatisfy({ $0 >= UInt8(ascii: "0") }) else {
            return nil
        }
        return Int(String(decoding: text, as: UTF8.self), radix: radix)
    }
}

/// A range of addresses, such as `10.0.0.0/8`.
package struct AddressRange: Hashable, Sendable {
    private let start: HostAddress
    /// The number of trailing bits in which the addresses of the range differ.
    private let hostBits: Int

    /// Reads one address, or an address with the length of its prefix.
    package init?(_ text: String) {
        let parts = Array(text.utf8).split(
            separator: UInt8(ascii: "/"),
            maxSplits: 1,
            omittingEmptySubsequences: false
        )
        guard let start = HostAddress(String(decoding: parts[0], as: UTF8.self)) else { return nil }
        let width = parts[0].contains(UInt8(ascii: ":")) ? 128 : 32
        let length =
            parts.count == 1 ? width : HostAddress.number(parts[1], radix: 10, digitsMax: 3)
        guard let length, length <= width else { return nil }
        (self.start, hostBits) = (start, width - length)
    }

    package func contains(_ address: HostAddress) -> Bool {
        address.bits >> hostBits == start.bits >> hostBits
    }
}

extension HostAddress {
    /// The most proxies in a row that are followed.
    private static let proxiesMax = 16

    /// Finds a request's sender. Each trusted proxy is believed about the hop before
    /// it, so addresses that the sender wrote into a header are never reached.
    /// - Parameters:
    ///   - peer: the other end of the connection.
    ///   - earlier: the hops before `peer`, nearest first, as `X-Forwarded-For` spells them.
    ///   - proxies: the trusted proxies.
    /// - Returns: the nearest hop that is not a trusted proxy.
    package static func sender(
        peer: HostAddress,
        earlier: some Sequence<some StringProtocol>,
        proxies: [AddressRange]
    ) -> HostAddress {
        var sender = peer
        for text in earlier.prefix(proxiesMax) {
            guard proxies.contains(where: { $0.contains(sender) }),
                let hop = HostAddress(withPort: text)
            else { break }
            sender = hop
        }
        return sender
    }

    /// Reads an address that may have a port, as `192.0.2.1:80` or `[2001:db8::1]:80`.
    package init?(withPort text: some StringProtocol) {
        let bytes = text.utf8.prefix(2 * Self.textBytesMax).filter { $0 != UInt8(ascii: " ") }
        let host =
            if bytes.first == UInt8(ascii: "[") {
                bytes.dropFirst().prefix { $0 != UInt8(ascii: "]") }
            } else if bytes.count(where: { $0 == UInt8(ascii: ":") }) == 1 {
                bytes.prefix { $0 != UInt8(ascii: ":") }
            } else {
                bytes[...]
            }
        self.init(String(decoding: host, as: UTF8.self))
    }
}
